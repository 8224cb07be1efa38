import type { BranchedRecording } from '../../simulation/session/branched-recording.ts';
import { fileVersionOf } from '../../simulation/session/file-version.ts';

/**
 * Serialises a recording file, using the lowest possible format version. This module isn't lazy, because saving must
 * work even when modules fail to load.
 */
export function serializeRecording({ recording, branches }: BranchedRecording): string {
	return JSON.stringify({ ...recording, version: fileVersionOf({ recording, branches }), branches });
}
