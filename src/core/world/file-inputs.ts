import { absolutePath } from '../sim/fs/paths.ts';
import type { ClusterShape } from './cluster-shape.ts';
import type { Input, InputAction } from './recording.ts';

export const HOME = '/root';
/** Maximum size of a file that the UI will read, in characters. */
export const MAX_FILE_LENGTH = 1_000_000;

/** A file on a machine. The path is absolute. */
export interface FileLocation {
	machine: string;
	path: string;
}

export type FileAction = Extract<InputAction, { type: 'file' | 'edit' }>;

export const isFileInput = <Action extends InputAction>(input: Action): input is Action & FileAction =>
	input.type === 'file' || input.type === 'edit';

export const isSameLocation = (a: FileLocation, b: FileLocation): boolean =>
	a.machine === b.machine && a.path === b.path;

export const locationKey = ({ machine, path }: FileLocation): string => `${machine}:${path}`;

/** Resolves a path against `folder` and expands a leading `~`. */
export const fullPath = (path: string, folder = HOME): string => absolutePath(folder, path.replace(/^~(?=\/|$)/, HOME));

/** Returns a single replacement that turns `before` into `after`, by trimming their common prefix and suffix. */
export function changeBetween(before: string, after: string): { at: number; remove: number; insert: string } {
	const shorter = Math.min(before.length, after.length);
	let at = 0;
	while (at < shorter && before[at] === after[at]) at++;
	let end = 0;
	while (end < shorter - at && before[before.length - 1 - end] === after[after.length - 1 - end]) end++;
	return { at, remove: before.length - at - end, insert: after.slice(at, after.length - end) };
}

/**
 * Tracks the last text saved to each file from outside the simulation. Edits are applied to this text rather than to
 * the file on disk, so the saved contents depend only on the recorded inputs.
 */
export class SavedFileContents {
	private readonly texts = new Map<string, string>();

	constructor({ files = [] }: ClusterShape) {
		for (const file of files) this.texts.set(locationKey(file), file.text);
	}

	/** Applies a file input and returns the resulting text. */
	apply(input: FileAction): string {
		const before = this.texts.get(locationKey(input)) ?? '';
		const text =
			input.type === 'file'
				? input.text
				: before.slice(0, input.at) + input.insert + before.slice(input.at + input.remove);
		this.texts.set(locationKey(input), text);
		return text;
	}

	/** Returns an input that saves `text`, as an incremental edit if that's shorter. */
	inputFor({ machine, path }: FileLocation, text: string): FileAction {
		const change = changeBetween(this.texts.get(locationKey({ machine, path })) ?? '', text);
		return change.insert === text ? { type: 'file', machine, path, text } : { type: 'edit', machine, path, ...change };
	}
}

/** Replaces each `edit` input with a `file` input that contains the full text. */
export function withWholeFiles(inputs: readonly Input[], cluster: ClusterShape): Exclude<Input, { type: 'edit' }>[] {
	const texts = new SavedFileContents(cluster);
	return inputs.map((input) =>
		isFileInput(input)
			? { t: input.t, type: 'file', machine: input.machine, path: input.path, text: texts.apply(input) }
			: input
	);
}
