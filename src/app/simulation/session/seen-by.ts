import type { ClusterView } from '../../../core/view/cluster.ts';

/** Whose view of the cluster the diagrams show. */
export type SeenBy =
	/** What is so, whether anybody in the cluster knows it or not. */
	| { kind: 'swarm' }
	/** What one manager believes. */
	| { kind: 'manager'; machine: string };

/** The manager whose view was chosen, as long as it is one. */
export function viewerOf(chosen: SeenBy | undefined, cluster: ClusterView): string | undefined {
	return chosen?.kind === 'manager' && cluster.managers().includes(chosen.machine) ? chosen.machine : undefined;
}
