import type { ClusterView } from '../../../core/view/cluster.ts';
import type { IsQuiet } from './fewer-saves.ts';
import type { IsAtPrompt } from './typed-lines.ts';

/** Where a machine's shell waited for commands: whenever it didn't run one. */
export function promptsOf({ commands }: Pick<ClusterView, 'commands'>): IsAtPrompt {
	return (machine, from, to) =>
		!commands.some(
			(command) =>
				command.machine === machine && command.at <= to && (command.code === undefined || command.endedAt >= from)
		);
}

/** When nobody can have read a file: no command was running on its machine, and nothing was traced anywhere. */
export function quietTimesOf(cluster: Pick<ClusterView, 'commands'>, events: readonly { t: number }[]): IsQuiet {
	const isAtPrompt = promptsOf(cluster);
	return (machine, from, to) => isAtPrompt(machine, from, to) && !events.some(({ t }) => t >= from && t <= to);
}
