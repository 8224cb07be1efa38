// Reports what the scheduler found on each node, and why it chose one. Nothing here affects its decisions.
import type { NodeFinding, SchedulerChoice } from '../../trace-events.ts';
import { labelOf } from '../constraint.ts';
import type { Task } from '../objects.ts';
import { MAX_FAILURES, type NodeInfo } from './nodes.ts';
import type { Pipeline } from './pipeline.ts';

/** @param pipeline the filters, set to `task` or to a task with the same spec */
export function findingOf(info: NodeInfo, task: Task, pipeline: Pipeline, nowMs: number): NodeFinding {
	const failures = info.recentFailures(task, nowMs);
	const labels = (task.spec.placement?.preferences ?? []).flatMap(({ spread: { spreadDescriptor: key } }) => {
		const value = labelOf(info.node, key);
		return value === undefined ? [] : `${key.split('.').slice(2).join('.')}=${value}`;
	});
	const [refusal, ...others] = pipeline.refusalsOf(info);
	return {
		nodeId: info.id,
		refusal,
		...(others.length > 0 && { others }),
		ofService: info.activeTasksOf(task.serviceId),
		inAll: info.activeTasks,
		failures: failures >= MAX_FAILURES ? failures : 0,
		group: labels.join(', ')
	};
}

/**
 * Explains the choice of a node by comparing it with the others, because the scheduler doesn't always choose the
 * emptiest one.
 * @param branch the name of the node's branch of the placement preferences, or ''
 * @returns the choice as data, and in the words that the trace's hash depends on
 */
export function explainChoice(
	own: NodeFinding,
	nodes: readonly NodeFinding[],
	task: Task,
	branch: string
): { choice: SchedulerChoice; why: string } {
	const service = task.serviceAnnotations.name || 'its service';
	const { nodeId, ofService, inAll } = own;
	const possible = nodes.filter((other) => other !== own && !other.refusal && other.group === own.group);
	const others = possible.filter(({ failures }) => failures === 0);
	const level = others.filter((other) => other.ofService === ofService);
	const equal = 1 + level.filter((other) => other.inAll === inAll).length;
	const avoided = possible.length - others.length;
	const also =
		avoided > 0 ? `, ${avoided === 1 ? 'one node' : `${avoided} nodes`} avoided after ${MAX_FAILURES} failures` : '';
	const explained = (kind: SchedulerChoice['kind'], why: string) => ({
		choice: { kind, service, nodeId, equal, nodes },
		why: `${branch && `spread over ${branch}: `}${why}${also}`
	});

	if (possible.length === 0) return explained('only', 'the only node that can take it');
	if (others.some((other) => other.ofService < ofService))
		return explained('turn', `next in turn (${ofService} of ${service}, ${inAll} in all)`);
	const fewest = `fewest tasks of ${service} (${ofService})`;
	if (level.length === 0) return explained('fewest', fewest);
	if (level.some((other) => other.inAll < inAll)) return explained('turn', `${fewest}, next in turn (${inAll} in all)`);
	if (equal === 1) return explained('fewest in all', `${fewest}, fewest in all (${inAll})`);
	return explained('random', `${fewest}, fewest in all (${inAll}), drawn from ${equal} equal nodes`);
}
