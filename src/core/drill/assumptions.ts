import type { Assumption, Finding } from './report.ts';

/** Attaches assumptions to a finding. If there are any, downgrades the finding to a warning. */
export const withAssumptions = (found: Finding, guesses: readonly Assumption[]): Finding =>
	guesses.length === 0
		? found
		: { ...found, level: 'warning', restsOn: [...new Set([...(found.restsOn ?? []), ...guesses])] };

/** Returns the assumptions for the made-up variables that `text` refers to. */
export function madeUpIn(text: string, assumptions: readonly Assumption[]): Assumption[] {
	const used = [...text.matchAll(/\$\{?(\w+)/g)].map(([, name]) => name);
	return assumptions.filter(({ guess, name }) => guess === 'variable' && used.includes(name));
}
