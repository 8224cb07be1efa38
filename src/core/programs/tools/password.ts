import { SALT_LETTERS } from '../../formats/password-hash.ts';
import type { Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import { LineReader } from '../common/input.ts';

/** Prints a prompt and reads a line from stdin. Returns undefined at the end of the input. */
export function* promptLine(sys: Sys, prompt: string): Process<string | undefined> {
	yield* sys.stderr.write(prompt);
	const lines = readers.get(sys) ?? new LineReader(sys.stdin);
	readers.set(sys, lines);
	return (yield* lines.next())?.replace(/\r?\n$/, '');
}

/** Each process reuses one reader, because a single chunk from a pipe can hold the answers to several prompts. */
const readers = new WeakMap<Sys, LineReader>();

export function* promptPassword(sys: Sys, prompt: string): Process<string> {
	const restore = sys.terminal(0)?.setNoEcho();
	try {
		const password = yield* promptLine(sys, prompt);
		if (restore) yield* sys.stderr.write('\n');
		return password ?? '';
	} finally {
		restore?.();
	}
}

export function randomSalt({ machine }: Sys, length: number): string {
	return Array.from({ length }, () => SALT_LETTERS[machine.rng.int(SALT_LETTERS.length)]).join('');
}
