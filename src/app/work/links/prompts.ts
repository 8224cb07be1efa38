import type { ClusterView } from '../../../core/view/cluster.ts';
import type { IsQuiet } from './merge-saves.ts';
import type { IsAtPrompt } from './merge-keystrokes.ts';

/** Returns a predicate that is true if no command was running on a machine during a time range. */
export function promptsOf({ commands }: Pick<ClusterView, 'commands'>): IsAtPrompt {
	return (machine, from, to) =>
		!commands.some(
			(command) =>
				command.machine === machine && command.at <= to && (command.code === undefined || command.endedAt >= from)
		);
}

/**
 * Returns a predicate that is true if, during a time range, no command ran on a machine and no event occurred anywhere.
 */
export function quietTimesOf(cluster: Pick<ClusterView, 'commands'>, events: readonly { t: number }[]): IsQuiet {
	const isAtPrompt = promptsOf(cluster);
	return (machine, from, to) => isAtPrompt(machine, from, to) && !events.some(({ t }) => t >= from && t <= to);
}
