// This file is separate from recording.ts so that the page can use the version numbers without loading the parser.
import { isFileInput } from './file-inputs.ts';
import type { Recording } from './recording.ts';

/** Base version of the recording file format. */
export const RECORDING_VERSION = 1;
/** Format version that adds `branches`. `readRecording` ignores the branches and reads the rest as version 1. */
export const BRANCHED_VERSION = 2;
/** Format version that adds initial files and file inputs. It may also contain `branches`. */
export const FILES_VERSION = 3;
/** Format version that adds a post's stand-in registries, and the machines that a series adds. */
export const POST_VERSION = 4;
/** Format version that adds the browser's kept connections. */
export const CONNECTIONS_VERSION = 5;
/** Format version that adds the time that stand-ins take to start. */
export const START_TIME_VERSION = 6;
/** Format version that adds puzzles. It's the newest. */
export const PUZZLE_VERSION = 7;

/**
 * Returns the oldest format version that can represent a recording, so that older Swarmlab versions can open it if
 * possible.
 */
export function versionOf({ cluster, inputs }: Pick<Recording, 'cluster' | 'inputs'>): Recording['version'] {
	if (inputs.some(({ type }) => type === 'puzzle')) return PUZZLE_VERSION;
	if (cluster.standInStartMs !== undefined) return START_TIME_VERSION;
	if (inputs.some((input) => input.type === 'browse' && input.connection)) return CONNECTIONS_VERSION;
	if (cluster.standInRegistries ?? cluster.machines.some(({ added }) => added)) return POST_VERSION;
	return cluster.files?.length || inputs.some(isFileInput) ? FILES_VERSION : RECORDING_VERSION;
}

/**
 * Image patterns that could never be pulled up to Swarmlab 0.3.0. Used as the default for recordings and lessons
 * without their own list.
 */
export const MISSING_UP_TO_0_3_0: readonly string[] = ['nosuch*', 'hypriot/*', 'nigelpoulton/*'];

/** Swarmlab's version. It has to equal `version` in package.json. */
export const SWARMLAB_VERSION = '1.23.0';
