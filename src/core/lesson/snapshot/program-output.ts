// The output and the variables of each program. They're kept out of `ProgramFacts`, because real machines don't report them.
import type { CommandView } from '../../view/cluster.ts';
import type { ProgramFacts } from './programs.ts';

const outputs = new WeakMap<ProgramFacts | CommandView, string>();
const environments = new WeakMap<ProgramFacts, ReadonlyMap<string, string>>();

/** A command line's output is only its shell's latest error. The rest belongs to its programs. */
export function saveOutput(source: ProgramFacts | CommandView, output: string): void {
	outputs.set(source, output);
}

export const outputOf = (source: ProgramFacts | CommandView): string | undefined => outputs.get(source);

export function saveEnvironment(program: ProgramFacts, variables: ReadonlyMap<string, string>): void {
	environments.set(program, variables);
}

export const environmentOf = (program: ProgramFacts): ReadonlyMap<string, string> | undefined =>
	environments.get(program);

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
