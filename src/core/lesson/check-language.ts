import { Environment } from '@marcbachmann/cel-js';

/** A compiled expression. It gives undefined if it has no value, for example because a key doesn't exist. */
export type Program = (scope: Readonly<Record<string, unknown>>) => unknown;

/** The names that a check can use: the fields of the snapshot, and `before`, the snapshot from the start of the step. */
const CHECK_NAMES = [
	'time',
	'machines',
	'swarm',
	'nodes',
	'services',
	'networks',
	'secrets',
	'configs',
	'tasks',
	'requests',
	'programs',
	'commands',
	'classic',
	'before'
] as const;

const environment = new Environment({ unlistedVariablesAreDyn: false });
for (const name of CHECK_NAMES) environment.registerVariable(name, 'dyn');

/** @throws Error with a one-line message if there's a mistake in the expression */
export function compileCheck(expression: string): Program {
	let parsed;
	try {
		parsed = environment.parse(expression);
	} catch (error) {
		throw new Error(firstLine(error), { cause: error });
	}
	const types = parsed.check();
	if (!types.valid) throw new Error(firstLine(types.error));
	return (scope) => {
		try {
			return parsed(scope) as unknown;
		} catch (error) {
			if (error instanceof Error && error.name === 'EvaluationError') return undefined;
			throw error;
		}
	};
}

function firstLine(error: unknown): string {
	return (error instanceof Error ? error.message : String(error)).split('\n')[0]!;
}
