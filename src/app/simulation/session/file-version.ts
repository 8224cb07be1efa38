import { BRANCHED_VERSION, versionOf } from '../../../core/world/recording-version.ts';
import type { BranchedRecording } from './branched-recording.ts';

/** Returns the lowest file format version that can represent the session. */
export function fileVersionOf({ recording, branches }: BranchedRecording): number {
	const inputs = [recording, ...(branches?.others ?? [])].flatMap((branch) => branch.inputs);
	return Math.max(versionOf({ ...recording, inputs }), branches ? BRANCHED_VERSION : 0);
}
