import type { Input } from '../../../core/world/recording.ts';

/** Says whether a machine's shell was waiting for a command all the time from `from` to `to`. */
export type IsAtPrompt = (machine: string, from: number, to: number) => boolean;

/** What readline adds to the line, and the key that takes it back. */
const IS_TEXT = /^[^\x00-\x1f\x7f]*$/;
const BACKSPACE = '\x7f';

/**
 * The same inputs in a fraction of the room. While a shell waits for a command, only the line matters, not when each of its
 * letters was typed. So the line comes at once, when its last letter was typed. Of several sizes that a terminal had in the
 * meantime, only the last one matters. Programs that read what's typed get everything when it was typed.
 */
export function withWholeLines(inputs: readonly Input[], isAtPrompt: IsAtPrompt): Input[] {
	const result: (Input | undefined)[] = [];
	/** By machine: where its last key and its last size are in `result`, unless something has happened since. */
	const keys = new Map<string, number>();
	const sizes = new Map<string, number>();
	const take = (places: Map<string, number>, machine: string, t: number): Input | undefined => {
		const place = places.get(machine);
		const before = place === undefined ? undefined : result[place];
		if (!before || !isAtPrompt(machine, before.t, t)) return undefined;
		result[place!] = undefined;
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
			// A key such as Enter or Tab, or something that happens to the machines.
			keys.clear();
			sizes.clear();
			result.push(input);
		}
	}
	return result.filter((input) => input !== undefined);
}
