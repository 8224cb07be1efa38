import type { ServiceSummary, TaskSummary } from '../trace-events.ts';
import { groupBy } from './group-by.ts';
import { templateKey } from './versions.ts';

/** A failure stays in view for so long after the swarm has got over it. */
const STAYS_MS = 60_000;

/**
 * The failed tasks of a service that still say something about it. Another version ends them at once, unless it's their
 * rollback. So does a later task that starts in their place on the same node. Otherwise they stay for a minute, and the last
 * one of a slot stays until something runs there.
 */
export function currentFailures(
	service: ServiceSummary,
	tasks: readonly TaskSummary[],
	hasFailed: (task: TaskSummary) => boolean,
	now: number
): TaskSummary[] {
	const failed = new Set(tasks.filter(hasFailed));
	if (failed.size === 0) return [];
	const wanted = templateKey(service);
	const lastOther = tasks
		.filter((task) => templateKey(task) !== wanted)
		.sort((a, b) => a.createdAt - b.createdAt)
		.at(-1);
	const rolledBack = lastOther && service.updateState.startsWith('rollback') ? templateKey(lastOther) : undefined;
	const slotOf = ({ slot, nodeId }: TaskSummary): string => (slot > 0 ? String(slot) : nodeId);
	const slots = groupBy(tasks, slotOf);
	return [...failed].filter((task) => {
		const isRecent = now - task.stateAt <= STAYS_MS;
		if (templateKey(task) !== wanted) return isRecent && templateKey(task) === rolledBack;
		if (lastOther && lastOther.createdAt > task.stateAt) return false;
		const later = slots
			.get(slotOf(task))!
			.filter(
				(other) =>
					other.createdAt > task.createdAt &&
					(failed.has(other) || ['running', 'complete', 'shutdown'].includes(other.state))
			);
		return later.length === 0 || (isRecent && later.every(({ nodeId }) => nodeId !== task.nodeId));
	});
}
