import type { ClusterView } from './cluster.ts';

const isUp = (view: ClusterView, name: string): boolean => {
	const machine = view.machines.get(name);
	return machine?.power === 'on' && !machine.paused && machine.daemon === 'up' && machine.swarm === 'active';
};

/** Returns the running swarm members on each side of the partition. Without a partition, there's a single side. */
export const sidesOf = (view: ClusterView): string[][] =>
	(view.partition.length > 0 ? view.partition : [[...view.machines.keys()]]).map((side) =>
		side.filter((name) => isUp(view, name))
	);

/** Returns the side of the partition on which a majority of the managers is running, if any. */
export function majorityIn(view: ClusterView): string[] | undefined {
	const managers = view.managers();
	return sidesOf(view).find((side) => side.filter((name) => managers.includes(name)).length > managers.length / 2);
}
