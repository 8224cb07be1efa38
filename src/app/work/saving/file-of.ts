import type { Branched } from '../../simulation/session/branched.ts';
import { fileVersionOf } from '../../simulation/session/file-version.ts';

/**
 * The text of a recording file. Older versions can read it if it has nothing that's new to them. This isn't a late part, because it's
 * needed when files can't be loaded.
 */
export function fileOf({ recording, branches }: Branched): string {
	return JSON.stringify({ ...recording, version: fileVersionOf({ recording, branches }), branches });
}
