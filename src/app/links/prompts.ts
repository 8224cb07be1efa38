import type { ClusterView } from '../../core/view/cluster.ts';
import type { IsAtPrompt } from './typed-lines.ts';

/** Where a machine's shell waited for commands: whenever it didn't run one. */
export function promptsOf({ commands }: Pick<ClusterView, 'commands'>): IsAtPrompt {
	return (machine, from, to) =>
		!commands.some(
			(command) =>
				command.machine === machine && command.at <= to && (command.code === undefined || command.endedAt >= from)
		);
}
