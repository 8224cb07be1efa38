import { isFileInput, isSameLocation, type FileAction } from '../../../core/world/file-inputs.ts';
import type { Input } from '../../../core/world/recording.ts';

/** Returns true if nothing can have read a file on `machine` between the virtual times `from` and `to`. */
export type IsQuiet = (machine: string, from: number, to: number) => boolean;

type Save = Input & FileAction;

/**
 * Merges the editor's autosaves, to make links shorter. Consecutive saves with no other activity between them all get
 * the time of the last one, and adjacent edits are combined.
 */
export function mergeSaves(inputs: readonly Input[], isQuiet: IsQuiet): Input[] {
	const result: Input[] = [];
	let run: Save[] = [];
	const endRun = (): void => {
		for (const save of run) result.push({ ...save, t: run.at(-1)!.t });
		run = [];
	};
	for (const input of inputs) {
		if (!isFileInput(input)) {
			endRun();
			result.push(input);
			continue;
		}
		const last = run.at(-1);
		if (last && !(isSameLocation(last, input) && isQuiet(input.machine, last.t, input.t))) endRun();
		const both = run.length > 0 && joined(last!, input);
		if (both) run.pop();
		run.push(both || input);
	}
	endRun();
	return result;
}

/** Combines two saves into one, or returns undefined if they change separate parts of the file. */
function joined(first: Save, second: Save): Save | undefined {
	if (second.type === 'file') return second;
	const { at, remove, insert } = second;
	// A file that arrives whole counts as brought, and a typed one mustn't look like that (`core/cleaning/saves.ts`).
	if (first.type === 'file') return undefined;
	// `from` and `to` are relative to the start of the first edit's inserted text.
	const from = at - first.at;
	const to = from + remove;
	if (to < 0 || from > first.insert.length) return undefined;
	return {
		...second,
		at: Math.min(first.at, at),
		remove: first.remove + Math.max(0, -from) + Math.max(0, to - first.insert.length),
		insert: first.insert.slice(0, Math.max(0, from)) + insert + first.insert.slice(to)
	};
}
