import type { Input } from '../../../core/world/recording.ts';

/** Returns true if a machine's shell was at its prompt for the whole time from `from` to `to`. */
export type IsAtPrompt = (machine: string, from: number, to: number) => boolean;

/** Matches text without control characters. */
const IS_TEXT = /^[^\x00-\x1f\x7f]*$/;
const BACKSPACE = '\x7f';

/**
 * Merges keystrokes at a shell prompt into whole lines, to make links shorter. Each line gets the time of its last key.
 * Consecutive resizes are merged too. Input to running programs is unchanged, because its timing can matter.
 */
export function mergeKeystrokes(inputs: readonly Input[], isAtPrompt: IsAtPrompt): Input[] {
	const result: (Input | undefined)[] = [];
	/** For each machine, the index in `result` of the last key or resize input that can still be merged. */
	const keys = new Map<string, number>();
	const sizes = new Map<string, number>();
	const take = (indexes: Map<string, number>, machine: string, t: number): Input | undefined => {
		const index = indexes.get(machine);
		const before = index === undefined ? undefined : result[index];
		if (!before || !isAtPrompt(machine, before.t, t)) return undefined;
		result[index!] = undefined;
		return before;
	};
	for (const input of inputs) {
		if (input.type === 'size') {
			take(sizes, input.machine, input.t);
			keys.delete(input.machine);
			sizes.set(input.machine, result.push(input) - 1);
		} else if (input.type === 'key' && (IS_TEXT.test(input.data) || input.data === BACKSPACE)) {
			const before = take(keys, input.machine, input.t);
			const data = (before?.type === 'key' ? before.data : '') + input.data;
			sizes.delete(input.machine);
			keys.set(input.machine, result.push({ ...input, data }) - 1);
		} else {
			// Any other input, such as Enter, Tab or a fault, ends the merging.
			keys.clear();
			sizes.clear();
			result.push(input);
		}
	}
	return result.filter((input) => input !== undefined);
}
