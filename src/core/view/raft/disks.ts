import type { ClusterView } from '../cluster.ts';
import type { MachineMark } from '../machine-mark.ts';

/** What a machine's disk has of the swarm, and so gives away if somebody takes it. */
export interface Disk {
	machine: string;
	/** 'open' has Raft's log beside its key, and 'locked' needs the unlock key. A worker has no log. */
	kind: 'open' | 'locked' | 'worker';
	/** The names of the secrets that can be read from it. */
	secrets: string[];
}

/** Goes by each manager's own copy of the store, because one that has missed a change still has its old disk. */
export function disksOf(view: ClusterView, managers: readonly MachineMark[], workers: readonly MachineMark[]): Disk[] {
	const ofManager = ({ machine, condition }: MachineMark): Disk | [] => {
		const store = view.stores.get(machine);
		if (condition === 'locked' || store?.swarm?.autolock) return { machine, kind: 'locked', secrets: [] };
		return store?.swarm ? { machine, kind: 'open', secrets: [...store.secrets.values()].sort() } : [];
	};
	return [
		...managers.flatMap(ofManager),
		...workers.map(({ machine }): Disk => ({ machine, kind: 'worker', secrets: [] }))
	];
}
