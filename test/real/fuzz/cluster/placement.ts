import type { SwarmNode, Task } from '../../../../src/core/swarm/objects.ts';
import { isAfter, isAtMost, isBefore } from '../../../../src/core/swarm/task-state.ts';
import type { CreateRule } from './rule.ts';
import { nameOfTask } from './task-rules.ts';

/** Evaluates constraints independently of the scheduler. Supports `node.role`, `node.hostname` and `node.labels.…`. */
function brokenConstraint(node: SwarmNode, constraints: readonly string[] = []): string | undefined {
	return constraints.find((constraint) => {
		const [, key = '', operator, value] = /^(\S+?)\s*(==|!=)\s*(\S+)$/.exec(constraint) ?? [];
		const own =
			key === 'node.role'
				? node.role.toLowerCase()
				: key === 'node.hostname'
					? node.description?.hostname
					: node.spec.annotations.labels?.[key.replace('node.labels.', '')];
		return (own === value) !== (operator === '==');
	});
}

/** The scheduler avoids a node after this many task failures. */
const MAX_FAILURES = 5;

/** Checks that each task goes to an eligible node with the fewest tasks of its service, and that constraints hold at the end. */
export const placementIsRight: CreateRule = ({ agreed, findings }) => {
	const { task: tasks, node: nodes, service: services } = agreed.tables;
	/** Task failure counts by service and node. */
	const failures = new Map<string, number>();
	const countOn = (node: SwarmNode, { serviceId, id }: Task): number => {
		let count = 0;
		for (const task of tasks.values())
			if (
				task.nodeId === node.id &&
				task.serviceId === serviceId &&
				task.id !== id &&
				isAtMost(task.desiredState, 'COMPLETE') &&
				isAtMost(task.status.state, 'RUNNING')
			)
				count++;
		return count;
	};
	const isOpen = (node: SwarmNode): boolean => node.status.state === 'READY' && node.spec.availability === 'ACTIVE';
	const checkSpread = (task: Task, chosen: SwarmNode): void => {
		const others = [...nodes.values()].filter(
			(node) => isOpen(node) && brokenConstraint(node, task.spec.placement?.constraints) === undefined
		);
		if (others.some((node) => (failures.get(`${task.serviceId} ${node.id}`) ?? 0) >= MAX_FAILURES)) return;
		const count = countOn(chosen, task);
		const better = others.find((node) => countOn(node, task) < count);
		findings.check(
			'a new task goes to a node with the fewest',
			!better,
			() =>
				`${nameOfTask(task)} went to ${chosen.description?.hostname}, which has ${count} tasks of its service, and not to ${better!.description?.hostname}, which has fewer`
		);
	};
	agreed.onCommit((changes) => {
		const assigned: Task[] = [];
		for (const { kind, old, object } of changes) {
			if (kind !== 'task' || !object) continue;
			const { state } = object.status;
			if ((state === 'FAILED' || state === 'REJECTED') && old?.status.state !== state) {
				const key = `${object.serviceId} ${object.nodeId}`;
				failures.set(key, (failures.get(key) ?? 0) + 1);
			}
			if (state === 'ASSIGNED' && old && isBefore(old.status.state, 'ASSIGNED')) assigned.push(object);
		}
		for (const task of assigned) {
			const node = nodes.get(task.nodeId ?? '');
			const constraint = node && brokenConstraint(node, task.spec.placement?.constraints);
			findings.check(
				'tasks go to nodes that their constraints allow',
				node !== undefined && constraint === undefined && isOpen(node),
				() =>
					`${nameOfTask(task)} went to ${node?.description?.hostname ?? 'no node'}, which ${constraint === undefined ? 'takes no new tasks' : `isn't ${constraint}`}`
			);
			// Only check for even spreading if a replicated task was scheduled by itself. Batches are only roughly balanced.
			const isAlone = assigned.filter(({ serviceId }) => serviceId === task.serviceId).length === 1;
			if (node && isAlone && task.slot > 0 && !task.jobIteration) checkSpread(task, node);
		}
	});
	return {
		end() {
			for (const task of tasks.values()) {
				const node = nodes.get(task.nodeId ?? '');
				if (!node || task.status.state !== 'RUNNING' || isAfter(task.desiredState, 'RUNNING')) continue;
				// Constraints aren't enforced on a paused node.
				if (node.spec.availability !== 'ACTIVE') continue;
				// A task's constraints can be older than its service's, so it only fails the check if it violates both sets.
				const service = services.get(task.serviceId ?? '');
				const constraint =
					brokenConstraint(node, task.spec.placement?.constraints) &&
					brokenConstraint(node, (service?.spec.task ?? task.spec).placement?.constraints);
				findings.check(
					'running tasks are where their constraints allow',
					constraint === undefined,
					() => `${nameOfTask(task)} is running on ${node.description?.hostname}, which isn't ${constraint}`
				);
			}
		}
	};
};
