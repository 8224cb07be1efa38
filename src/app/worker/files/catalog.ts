import type { Recording } from '../../../core/world/recording.ts';

/**
 * What the build (nodejs/worker-files) tells the worker about its files. Each function and each value of the worker has a
 * number. They're counted through the files in order, and within a file, the functions come first.
 */
export interface Catalog {
	/** The first file is the worker's own script, and has none. The last ones are extracts. */
	names: readonly string[];
	/** For each file that isn't an extract. */
	counts: readonly (readonly [functions: number, values: number])[];
	/** An extract has copies of what one lesson needs of several files. For each of them, these files. */
	sources: readonly (readonly number[])[];
	/** By the ID of a lesson, or by `sandboxKind`. */
	needs: Readonly<Record<string, Needs>>;
}

/** Indexes of files. */
export type Needs = readonly [forFirstCommand: readonly number[], forTheRest: readonly number[]];

/** The global through which the files reach the loader. */
export const LOADER = 'swarmlabFiles';

/** The global with the address of the worker's script, if that isn't the worker's own location. */
export const SCRIPT = 'swarmlabScript';

/** What the names of extracts begin with. The ID of their lesson follows. */
export const EXTRACT = 'sim-extract';

/** The key in `needs` for experiments, which have a worker of their own. */
export const EXPERIMENTING = ':experiments';

const FIRST = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz$_';
/** Keywords and the minifier's names have a small letter in this place. */
const SECOND = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ$';

/** The name of the global that holds the function or value with this number. */
export function globalName(number: number): string {
	const column = Math.floor(number / FIRST.length);
	return FIRST[number % FIRST.length]! + SECOND[column % SECOND.length]! + (Math.floor(column / SECOND.length) || '');
}

/** Sandboxes of one kind need much the same. So do lessons that the build didn't know. */
export function sandboxKind({ era, client = era, cluster }: Recording): string {
	if (cluster.classic !== undefined) return ':classic';
	return client.startsWith('1.') ? ':old' : ':new';
}

export function needsOf({ needs }: Catalog, recording: Recording): Needs {
	return needs[Object.hasOwn(needs, recording.lesson) ? recording.lesson : sandboxKind(recording)]!;
}

/** Whether its machines only have to boot. The worker's own script is enough for that. */
export const isBare = ({ cluster }: Recording): boolean => !cluster.formed && cluster.classic === undefined;
