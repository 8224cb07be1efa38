// Read-only access to the managers' objects, of which the trace only has summaries.
import type { ReadTx } from '../swarm/store/store.ts';
import type { World } from './world.ts';

export type { FileReference, Resources, ServiceSpec, UpdateConfig } from '../swarm/objects.ts';
export type { ReadTx };

/** Returns the store that `view.bestStore()` summarises, or undefined if its manager isn't running. */
export function storeOf({ view, machines }: World): ReadTx | undefined {
	const best = view.bestStore();
	const machine = machines.find(({ hostname, isOn }) => isOn && best && view.stores.get(hostname) === best);
	return machine?.engine.swarm?.localStore();
}
