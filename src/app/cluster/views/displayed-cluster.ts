import type { ClusterView } from '../../../core/view/cluster.ts';

/** The cluster state that a diagram displays, with counters that signal changes. */
export interface DisplayedCluster {
	cluster: ClusterView;
	version: number;
	/** Increases with each heartbeat. It's separate from `version`, because only some diagrams show heartbeats. */
	beats: number;
}
