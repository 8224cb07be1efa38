import type { Trace } from '../sim/trace.ts';
import type { Service, Task } from './objects.ts';
import { sameSpec } from './orchestrator/dirty.ts';
import { isInvalidNode } from './orchestrator/task.ts';
import type { Change } from './store/store.ts';
import { isAtMost } from './task-state.ts';

/**
 * Tracks the causes of swarm actions for the trace. Components work in batches, so the event that wakes a component is
 * often unrelated to what it does next. Instead, we record the event that last changed each object, and use it as the
 * cause of actions on that object.
 *
 * All managers share these event numbers, so causes survive a change of leader.
 */

/**
 * An aspect of an object whose last change is tracked separately, so that unrelated updates don't replace it as a
 * cause.
 */
type Aspect =
	/** A service's replica count. */
	| 'size'
	/** A service's task template and endpoint spec. */
	| 'template'
	/** A task's assignment and desired state, which the managers set. */
	| 'order'
	/** A node went down, was drained or was removed. */
	| 'loss'
	/** A node's desired role. */
	| 'role';

/** Records trace event `seq` as the latest change of the object and of each affected aspect. */
export function recordChange({ latest }: Trace, change: Change, seq: number): void {
	const { id } = change;
	latest.set(id, seq);
	if (change.kind === 'node' && (change.op === 'delete' || isInvalidNode(change.object))) latest.set(`${id} loss`, seq);
	if (change.op === 'delete') return;
	if (change.kind === 'node' && change.old && change.old.spec.desiredRole !== change.object.spec.desiredRole)
		latest.set(`${id} role`, seq);
	if (change.kind === 'task' && isManagerChange(change.object, change.old)) latest.set(`${id} order`, seq);
	if (change.kind !== 'service') return;
	const { isResized, isRemade } = compare(change.object, change.old);
	if (isResized) latest.set(`${id} size`, seq);
	if (isRemade) latest.set(`${id} template`, seq);
}

/** Returns the trace event that last changed an object (or the given aspect of it), or 0 if there is none. */
export function lastChangeOf({ latest }: Trace, id: string | undefined, aspect?: Aspect): number {
	return latest.get(aspect ? `${id} ${aspect}` : (id ?? '')) ?? 0;
}

function isManagerChange(task: Task, old: Task | undefined): boolean {
	return !old || task.desiredState !== old.desiredState || isAtMost(task.status.state, 'ASSIGNED');
}

function compare({ spec }: Service, old: Service | undefined): { isResized: boolean; isRemade: boolean } {
	if (!old) return { isResized: true, isRemade: true };
	const isResized =
		!sameSpec(spec.replicated, old.spec.replicated) || !sameSpec(spec.replicatedJob, old.spec.replicatedJob);
	const isRemade = !sameSpec(spec.task, old.spec.task) || !sameSpec(spec.endpoint, old.spec.endpoint);
	return { isResized, isRemade };
}
