import { looseShape } from '../../../src/cli/script.ts';
import type { ClusterShape } from '../../../src/core/world/cluster-shape.ts';

const shape = looseShape(['mgr1', 'wrk1', 'wrk2']);

/** The machines on which the data path is recorded and replayed. The link to wrk2 only carries 1400 bytes. */
export const RECORDED_CLUSTER: ClusterShape = {
	...shape,
	machines: shape.machines.map((machine) => (machine.name === 'wrk2' ? { ...machine, mtu: 1400 } : machine))
};
