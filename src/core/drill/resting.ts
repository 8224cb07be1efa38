import type { Assumption, Finding } from './report.ts';

/** A finding that rests on a guess is never an error. */
export const resting = (found: Finding, guesses: readonly Assumption[]): Finding =>
	guesses.length === 0
		? found
		: { ...found, level: 'warning', restsOn: [...new Set([...(found.restsOn ?? []), ...guesses])] };

/** The made-up variables that a part of the file uses. */
export function madeUpIn(text: string, assumptions: readonly Assumption[]): Assumption[] {
	const used = [...text.matchAll(/\$\{?(\w+)/g)].map(([, name]) => name);
	return assumptions.filter(({ guess, name }) => guess === 'variable' && used.includes(name));
}
