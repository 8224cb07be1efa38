import { lastChangeOf } from '../causes.ts';
import type { LeaderContext } from '../component.ts';
import { constraintsOf, nodeMatches } from '../constraint.ts';
import type { Service, SwarmNode, Task } from '../objects.ts';
import { consume, hasResource } from '../scheduler/generic-resources.ts';
import { isAfter, isAtLeast, isBefore } from '../task-state.ts';
import { describeTasks } from './task.ts';

/**
 * Starts the constraint enforcer, which rejects tasks whose node no longer meets their constraints or reservations. The
 * orchestrator then replaces them.
 *
 * Source: swarmkit manager/orchestrator/constraintenforcer/constraint_enforcer.go.
 */
export function startConstraintEnforcer(context: LeaderContext): void {
	const { store, scope, sim } = context;
	const nodes = new Set<string>();
	let isScheduled = false;

	const enforce = (nodeId: string): void => {
		store.batch('constraints', (tx) => {
			const node = tx.get('node', nodeId);
			if (!node) return;
			const rejected = violators(node, tx.tasksOfNode(nodeId), (id) => tx.get('service', id));
			const { trace } = sim;
			for (const task of rejected) {
				trace.cause = Math.max(lastChangeOf(trace, nodeId), lastChangeOf(trace, task.serviceId, 'template'));
				tx.update('task', {
					...task,
					// Only change the observed state. The orchestrator owns the desired state.
					status: {
						...task.status,
						state: 'REJECTED',
						message: 'task rejected by constraint enforcer',
						err: 'assigned node no longer meets constraints',
						timestamp: sim.timestamp()
					}
				});
			}
			return `reject ${describeTasks(rejected)}`;
		});
	};

	scope.onEnd(
		store.watch((changes) => {
			for (const change of changes) if (change.kind === 'node' && change.op === 'update') nodes.add(change.id);
			if (nodes.size === 0 || isScheduled) return;
			isScheduled = true;
			// Defer the work until the current commit has finished.
			scope.after(0, () => {
				isScheduled = false;
				for (const id of nodes) enforce(id);
				nodes.clear();
			});
		})
	);
	for (const node of store.all('node')) enforce(node.id);
}

/**
 * Returns the tasks that violate their constraints or exceed the node's resources. Uses the service's current
 * constraints, because a task that an update left running still has the old ones.
 */
export function violators(
	node: SwarmNode,
	tasks: readonly Task[],
	serviceById: (id: string) => Service | undefined
): Task[] {
	// Skip drained nodes, which the orchestrators handle, and paused nodes, which keep their tasks.
	if (node.spec.availability !== 'ACTIVE') return [];
	let { nanoCpus = 0, memoryBytes = 0, generic = [] } = node.description?.resources ?? {};
	const rejected: Task[] = [];
	for (const task of tasks) {
		if (isBefore(task.desiredState, 'ASSIGNED') || isAfter(task.desiredState, 'COMPLETE')) continue;
		if (isAtLeast(task.status.state, 'COMPLETE')) continue;
		const service = serviceById(task.serviceId ?? '');
		const { placement } = service ? service.spec.task : task.spec;
		if (!nodeMatches(constraintsOf(placement?.constraints), node)) {
			rejected.push(task);
			continue;
		}
		const reserved = task.spec.resources?.reservations;
		if ((reserved?.memoryBytes ?? 0) > memoryBytes || (reserved?.nanoCpus ?? 0) > nanoCpus) {
			rejected.push(task);
			continue;
		}
		memoryBytes -= reserved?.memoryBytes ?? 0;
		nanoCpus -= reserved?.nanoCpus ?? 0;
		const assigned = task.assignedGenericResources ?? [];
		if (!assigned.every((resource) => hasResource(resource, generic))) {
			rejected.push(task);
			// Reject only one task for generic resources. The next pass accounts for the resources it frees.
			break;
		}
		generic = consume(generic, assigned);
	}
	return rejected;
}
