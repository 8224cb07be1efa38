import type { Sim } from '../sim/sim.ts';
import type { VolumeMount } from '../trace-events.ts';
import type { ClusterView } from '../view/cluster.ts';
import { taskOfContainer } from '../view/text/names.ts';
import { hasData, usersOf, type VolumeView } from '../view/reducers/volumes.ts';

/**
 * Emits a `volume.empty` trace event when a task starts with an empty volume while its data is in another volume.
 * Engines can't detect this, because they only see their own volumes.
 * @param view must be subscribed to the trace before this function is called
 */
export function watchForDataLeftBehind(sim: Sim, view: ClusterView): void {
	sim.trace.listen((event) => {
		if (event.type !== 'container' || !event.mounts) return;
		const { where, taskId } = event;
		const task = taskOfContainer(event);
		// Skip tasks of global services, which are expected to have separate data on each node.
		if (!/\.\d+$/.test(task)) return;
		for (const mount of event.mounts) {
			const own = view.machine(where).volumes.get(mount.name);
			if (own && (hasData(own.content) || own.kind === 'shared')) continue;
			const kind = own?.kind ?? 'anonymous';
			const found = dataOf(task, mount, kind === 'anonymous', view);
			if (!found) continue;
			const left = { where: found.where, content: found.volume.content };
			// Defer the event until all other listeners have handled the container event.
			sim.after(0, () => {
				const seq = sim.trace.emit({ type: 'volume.empty', where, name: mount.name, kind, task, left });
				sim.trace.latest.set(`${taskId} volume`, seq);
			});
		}
	});
}

/** Finds the volume that holds a task's previous data. If there are several, returns the most recently changed one. */
function dataOf(
	task: string,
	{ name, target }: VolumeMount,
	isAnonymous: boolean,
	view: ClusterView
): { where: string; volume: VolumeView } | undefined {
	const found = [...view.machines.values()].flatMap((machine) =>
		[...machine.volumes.values()]
			.filter((volume) => {
				if (!hasData(volume.content) || volume.kind === 'shared') return false;
				const wasItsOwn = volume.user?.task === task && volume.user.target === target;
				// A volume with the same name only counts if no other replica is using it.
				return wasItsOwn || (!isAnonymous && volume.name === name && usersOf(machine, name).length === 0);
			})
			.map((volume) => ({ where: machine.name, volume }))
	);
	return found.sort((a, b) => b.volume.seq - a.volume.seq)[0];
}
