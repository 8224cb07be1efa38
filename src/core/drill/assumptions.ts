import type { Yaml } from '../docker/compose/yaml/read.ts';
import type { Assumption, DrillFinding } from './report.ts';
import { namesRead } from './stack/names-read.ts';

/** Attaches assumptions to a finding. If there are any, downgrades the finding to a warning. */
export const withAssumptions = (found: DrillFinding, guesses: readonly Assumption[]): DrillFinding =>
	guesses.length === 0
		? found
		: { ...found, level: 'warning', restsOn: [...new Set([...(found.restsOn ?? []), ...guesses])] };

/** Returns the assumptions for the made-up variables that Docker reads to fill in a value. */
export function madeUpIn(value: Yaml, assumptions: readonly Assumption[]): Assumption[] {
	const used = namesRead(value);
	return assumptions.filter(({ guess, name }) => guess === 'variable' && used.includes(name));
}
