import { BRANCHED_VERSION, versionOf } from '../../../core/world/recording-version.ts';
import type { Branched } from './branched.ts';

/** The oldest version of recording files and links that has everything in a session. */
export function fileVersionOf({ recording, branches }: Branched): number {
	const inputs = [recording, ...(branches?.others ?? [])].flatMap((branch) => branch.inputs);
	return Math.max(versionOf({ ...recording, inputs }), branches ? BRANCHED_VERSION : 0);
}
