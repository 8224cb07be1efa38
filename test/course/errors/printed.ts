// Extracts the commands from the error index's entries.
import type { ErrorEntry } from '../../../src/core/lesson/errors/entry.ts';
import type { Action } from '../../../src/core/lesson/lesson-types.ts';

export const commandsIn = (actions: readonly Action[]): string[] =>
	actions.flatMap((action) => (action.type === 'command' ? action.text : []));

/** Returns the commands that an entry asks readers to run on their own servers. */
export const checksOf = ({ first, cases }: ErrorEntry): string[] => [
	first.text,
	...cases.flatMap(({ checks }) => checks.map(({ command }) => command.text))
];

/** Returns the commands that repair an entry's example. A retry of the failed command doesn't count. */
export const repairOf = ({ example }: ErrorEntry): string[] =>
	example
		? [...commandsIn(example.fix), ...(example.retry.text === example.probe.text ? [] : [example.retry.text])]
		: [];

export const allCommands = (entry: ErrorEntry): string[] => [...checksOf(entry), ...repairOf(entry)];
