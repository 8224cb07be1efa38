import type { ServiceSummary, TaskSummary } from '../../trace-events.ts';
import type { ClusterView } from '../cluster.ts';
import { standingOf } from '../lifetime.ts';
import { digestOn } from '../reducers/images.ts';
import { shortImage, templateKey } from '../versions.ts';

/** How long a task failure stays visible if the service has recovered, and the user doesn't move on. */
const STAYS_MS = 60_000;

/** Returns true if an ended task is only left over from a slot that scaling down has removed. */
export function isGivenUp(task: TaskSummary, { mode, replicas }: ServiceSummary, view: ClusterView): boolean {
	if (mode !== 'replicated') return false;
	if (replicas === 0 || task.desired === 'remove') return true;
	const successor = view.successors.get(task.id);
	if (successor === undefined) return false;
	const { desired } = view.bestStore()?.tasks.get(successor) ?? view.gone.get(successor) ?? {};
	return desired === 'remove';
}

const hasImageNow = ({ err, image, nodeId }: TaskSummary, view: ClusterView): boolean =>
	err.includes('No such image') &&
	!image.includes('@') &&
	digestOn(view.images, view.machineOfNode(nodeId), shortImage(image)) !== undefined;

/**
 * Returns the failed tasks that are still relevant to a service. A failure is dropped when:
 * - a newer version is deployed, unless that's a rollback,
 * - a replacement starts on the same node,
 * - its slot has been removed,
 * - its node has got the image that it lacked,
 * - a replacement has started on another node, and it's over a minute old or the user has moved on, or
 * - it's only reported after its replacement has started, as when a lost node comes back.
 */
export function currentFailures(
	service: ServiceSummary,
	tasks: readonly TaskSummary[],
	hasFailed: (task: TaskSummary) => boolean,
	view: ClusterView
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
	const slots = Map.groupBy(tasks, slotOf);
	return [...failed].filter((task) => {
		if (isGivenUp(task, service, view) || hasImageNow(task, view)) return false;
		const failure = { t: task.stateAt, seq: view.seqOf(`task ${task.id}`) ?? Infinity };
		const holds = view.now - task.stateAt <= STAYS_MS;
		const isRecent = (isProblem: boolean): boolean =>
			standingOf(failure, view, view.now, { holds, isProblem }) !== 'over';
		if (templateKey(task) !== wanted) return isRecent(false) && templateKey(task) === rolledBack;
		if (lastOther && lastOther.createdAt > task.stateAt) return false;
		const later = slots
			.get(slotOf(task))!
			.filter(
				(other) =>
					other.createdAt > task.createdAt &&
					(failed.has(other) || ['running', 'complete', 'shutdown'].includes(other.state))
			);
		if (later.some(({ state, stateAt }) => state !== 'failed' && state !== 'rejected' && stateAt < task.stateAt))
			return false;
		const neverStarts = later.every((other) => failed.has(other) && other.containerId === '');
		return later.length === 0 || (isRecent(neverStarts) && later.every(({ nodeId }) => nodeId !== task.nodeId));
	});
}
