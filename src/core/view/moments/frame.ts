import type { ClusterView } from '../cluster.ts';
import { applyEarlierDecisions } from './decision.ts';
import type { Moment } from './story.ts';

/** Turns a copy of the cluster at a moment's time into what its still shows. */
export function frameOf(cluster: ClusterView, { pending, isDecision, tasks }: Moment): ClusterView {
	if (pending) cluster.apply(pending);
	if (isDecision) applyEarlierDecisions(cluster, tasks?.[0]);
	// The moment has its own arrows for the messages that matter.
	cluster.messages = [];
	cluster.version++;
	return cluster;
}
