import type { LeaderContext } from '../component.ts';
import type { Volume } from '../objects.ts';
import { isAfter, isAtLeast } from '../task-state.ts';
import { describeTasks } from './task.ts';

/**
 * Starts the volume enforcer, which rejects tasks that use a drained cluster volume. The orchestrator then replaces
 * them.
 *
 * Source: swarmkit manager/orchestrator/volumeenforcer/volume_enforcer.go.
 */
export function startVolumeEnforcer(context: LeaderContext): void {
	const { store, scope, sim } = context;
	const enforce = (id: string): void => {
		store.update('drain volume', (tx) => {
			const users = tx
				.all('task')
				.filter((task) => task.volumes?.some((volume) => volume.id === id))
				.filter((task) => !isAfter(task.desiredState, 'COMPLETE') && !isAtLeast(task.status.state, 'COMPLETE'));
			for (const task of users) {
				tx.update('task', {
					...task,
					status: {
						...task.status,
						state: 'REJECTED',
						message: 'task rejected by volume enforcer',
						err: 'attached to volume which is being drained',
						timestamp: sim.timestamp()
					}
				});
			}
			return `reject ${describeTasks(users)}`;
		});
	};
	const isDraining = ({ spec }: Volume): boolean => spec.availability === 'DRAIN';
	scope.onEnd(
		store.watch((changes) => {
			for (const change of changes) {
				if (change.kind !== 'volume' || change.op !== 'update' || !isDraining(change.object)) continue;
				// Defer the work until the current commit has finished.
				scope.after(0, () => enforce(change.id));
			}
		})
	);
	for (const volume of store.all('volume')) if (isDraining(volume)) enforce(volume.id);
}
