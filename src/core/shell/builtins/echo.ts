import { unescape } from '../format/escapes.ts';
import type { Builtin } from './table.ts';

/** Returns the text that `echo` prints for these arguments. */
export function echoText(args: readonly string[]): string {
	let newline = true;
	let escapes = false;
	let i = 0;
	for (; i < args.length && /^-[neE]+$/.test(args[i]!); i++) {
		for (const letter of args[i]!.slice(1)) {
			if (letter === 'n') newline = false;
			else escapes = letter === 'e';
		}
	}
	const text = args.slice(i).join(' ');
	if (!escapes) return newline ? `${text}\n` : text;
	const { text: out, stops } = unescape(text);
	return newline && !stops ? `${out}\n` : out;
}

export const echo: Builtin = function* (shell, args) {
	if (!shell.descriptors.has(1)) {
		yield* shell.printError('echo: write error: Bad file descriptor');
		return 1;
	}
	yield* shell.write(1, echoText(args));
	return 0;
};
