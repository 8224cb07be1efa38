import type { Sim } from '../sim/sim.ts';
import type { VolumeMount } from '../trace-events.ts';
import type { ClusterView } from '../view/cluster.ts';
import { taskOfContainer } from '../view/explain/names.ts';
import { hasData, usersOf, type VolumeView } from '../view/fold/volumes.ts';

/**
 * Tells the trace when a task starts on an empty volume while its data is elsewhere. Docker doesn't notice that: no engine
 * knows the volumes of another.
 * @param view it has to hear of each event first
 */
export function watchForDataLeftBehind(sim: Sim, view: ClusterView): void {
	sim.trace.listen((event) => {
		if (event.type !== 'container' || !event.mounts) return;
		const { where, taskId } = event;
		const task = taskOfContainer(event);
		// A global service has a task on each node, and each has data of its own.
		if (!/\.\d+$/.test(task)) return;
		for (const mount of event.mounts) {
			const own = view.machine(where).volumes.get(mount.name);
			if (own && (hasData(own.content) || own.kind === 'shared')) continue;
			const kind = own?.kind ?? 'anonymous';
			const found = dataOf(task, mount, kind === 'anonymous', view);
			if (!found) continue;
			const left = { where: found.where, content: found.volume.content };
			// The other listeners haven't heard of the container yet.
			sim.after(0, () => {
				const seq = sim.trace.emit({ type: 'volume.empty', where, name: mount.name, kind, task, left });
				sim.trace.latest.set(`${taskId} volume`, seq);
			});
		}
	});
}

/** The volume with data that a task would have used if it had stayed where it was; of several, the last one to change. */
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
				// What another replica is using isn't this one's data.
				return wasItsOwn || (!isAnonymous && volume.name === name && usersOf(machine, name).length === 0);
			})
			.map((volume) => ({ where: machine.name, volume }))
	);
	return found.sort((a, b) => b.volume.seq - a.volume.seq)[0];
}
