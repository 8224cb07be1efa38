import { withMachines } from '../core/world/added-machines.ts';
import { addressOf, type MachineShape } from '../core/world/cluster-shape.ts';
import type { Recording } from '../core/world/recording.ts';
import { postRecording } from './play/shape.ts';
import type { PostCluster } from './post-types.ts';
import { grownCluster } from './series.ts';

/** Adds a later page's new machines to a recording, outside the swarm. */
export function grownRecording(recording: Recording, page: PostCluster): Recording {
	const { cluster } = recording;
	const all = postRecording(clusterAfter(recording, page)).cluster;
	const added = all.machines.slice(cluster.machines.length).map((one): MachineShape => {
		const { network = all.network, ...shape } = one;
		return { ...shape, ...(network !== cluster.network && { network }) };
	});
	return withMachines(recording, added);
}

/** Returns a recording's machines with the addresses that they really have, followed by a later page's new ones. */
export function clusterAfter({ cluster }: Recording, page: PostCluster): PostCluster {
	const machines = cluster.machines.map((one) => ({
		name: one.name,
		role: one.role,
		address: addressOf(cluster, one)
	}));
	return grownCluster({ machines, isFormed: cluster.formed }, page);
}
