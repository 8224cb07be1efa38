import type { ClusterView } from '../../../core/view/cluster.ts';
import type { UpdateLevel } from '../../simulation/session/facts.svelte.ts';

/** Returns the cluster state to draw, and subscribes the caller to the events of `level`. */
export type DisplayedCluster = (level: UpdateLevel) => ClusterView;
