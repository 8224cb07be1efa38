import type { ClusterView } from '../../../core/view/cluster.ts';

/** Whose view of the cluster the diagrams show. */
export type Viewpoint =
	/** The actual state of the cluster, even if no manager has observed it yet. */
	| { kind: 'swarm' }
	/** The state of the cluster according to one manager. */
	| { kind: 'manager'; machine: string };

/** Returns the machine whose viewpoint is selected, provided that it's still a manager. */
export function viewerOf(chosen: Viewpoint | undefined, cluster: ClusterView): string | undefined {
	return chosen?.kind === 'manager' && cluster.managers().includes(chosen.machine) ? chosen.machine : undefined;
}
