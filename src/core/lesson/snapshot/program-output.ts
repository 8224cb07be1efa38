// The output of each program. It's kept out of `ProgramFacts`, because it isn't available on real machines.
import type { ProgramFacts } from './programs.ts';

const outputs = new WeakMap<ProgramFacts, string>();

export function saveOutput(program: ProgramFacts, output: string): void {
	outputs.set(program, output);
}

/**
 * Returns true if a line of the program's output contains the text, or if the output is unknown. In the text, `*` is a
 * wildcard and `|` separates alternatives.
 */
export function hasPrinted(program: ProgramFacts, text: string): boolean {
	const lines = outputs.get(program)?.split('\n');
	if (!lines) return true;
	const alternatives = text.split('|').map((one) => one.split('*'));
	return lines.some((line) => line.trim() !== '' && alternatives.some((parts) => containsInOrder(line, parts)));
}

function containsInOrder(line: string, parts: readonly string[]): boolean {
	let from = 0;
	return parts.every((part) => {
		const at = line.indexOf(part, from);
		from = at + part.length;
		return at >= 0;
	});
}
