import type { ClusterView } from '../../../core/view/cluster.ts';

/** The cluster at the moment that a diagram shows. */
export interface Drawn {
	cluster: ClusterView;
	version: number;
	/** Counts heartbeats, which only some diagrams show. */
	beats: number;
}
