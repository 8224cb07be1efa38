import type { CommandView } from '../../../core/view/cluster.ts';

/** The maximum number of recent commands that the phone's history and chips use. */
const KEPT = 100;

/**
 * Returns the command lines that the learner has run on `machine`, or on all machines, oldest first and each only once.
 * @param fromButtons the lines that the diagram's buttons have typed
 */
export function ownCommands(
	commands: readonly Pick<CommandView, 'machine' | 'line' | 'isHistory'>[],
	fromButtons: ReadonlySet<string>,
	machine?: string
): string[] {
	const lines = commands
		.filter((one) => !one.isHistory && !fromButtons.has(one.line) && (machine ?? one.machine) === one.machine)
		.map(({ line }) => line.trim());
	return [...new Set(lines.reverse())].slice(0, KEPT).reverse();
}

/** Returns the line before or after `shown` in the history. After the newest comes an empty line. */
export function neighbourOf(history: readonly string[], shown: string, step: -1 | 1): string {
	const at = history.indexOf(shown);
	if (at < 0) return step < 0 ? (history.at(-1) ?? shown) : shown;
	return history[Math.max(0, at + step)] ?? '';
}
