import { lastChangeOf } from '../causes.ts';
import type { LeaderContext } from '../component.ts';
import type { Service } from '../objects.ts';
import { isBefore } from '../task-state.ts';

/**
 * Marks a deleted service's tasks for removal. Their nodes shut them down, and then the task reaper deletes them.
 * Source: swarmkit manager/orchestrator/service.go.
 */
export function removeTasksOfService({ store, scope, sim }: LeaderContext, service: Service): void {
	// Defer the work until the current commit has finished.
	scope.after(0, () => {
		sim.trace.cause = lastChangeOf(sim.trace, service.id);
		store.batch(`remove ${service.spec.annotations.name}`, (tx) => {
			for (const task of tx.tasksOfService(service.id)) {
				if (isBefore(task.desiredState, 'REMOVE')) tx.update('task', { ...task, desiredState: 'REMOVE' });
			}
		});
	});
}
