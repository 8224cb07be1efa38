import { isFileInput, isSamePlace, type FileAction } from '../../../core/world/file-inputs.ts';
import type { Input } from '../../../core/world/recording.ts';

/** Says whether nothing happened from `from` to `to` that could have come from reading a file on this machine. */
export type IsQuiet = (machine: string, from: number, to: number) => boolean;

type Save = Input & FileAction;

/**
 * The same inputs in a fraction of the room. The editor saves whenever somebody pauses. As long as nothing else happens, it doesn't
 * matter when, so the saves all come with the last one, and those that touch each other become one.
 */
export function withFewerSaves(inputs: readonly Input[], isQuiet: IsQuiet): Input[] {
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
		if (last && !(isSamePlace(last, input) && isQuiet(input.machine, last.t, input.t))) endRun();
		const both = run.length > 0 && joined(last!, input);
		if (both) run.pop();
		run.push(both || input);
	}
	endRun();
	return result;
}

/** One save that does what two do; undefined if they change different places of the file. */
function joined(first: Save, second: Save): Save | undefined {
	if (second.type === 'file') return second;
	const { t, at, remove, insert } = second;
	if (first.type === 'file')
		return { ...first, t, text: first.text.slice(0, at) + insert + first.text.slice(at + remove) };
	// Both count from the beginning of what the first one has inserted.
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
