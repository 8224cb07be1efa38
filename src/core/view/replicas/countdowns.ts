// The waits that the swarm is counting, as deadlines in virtual ms. Only the actual state has the leader's timers.
import type { ClusterView } from '../cluster.ts';
import { conditionOf } from '../machine-mark.ts';

/** Returns true if the leader can still store what its timers lead to, which takes a majority of the managers. */
function canAct(view: ClusterView): boolean {
	const leader = view.leader();
	if (!leader) return false;
	const side = view.partition.find((machines) => machines.includes(leader.machine));
	const reached = leader.voters.filter((name) => conditionOf(view, name) === 'up' && (side?.includes(name) ?? true));
	return reached.length > leader.voters.length / 2;
}

/** Returns when the leader will mark a silent node Down. */
export function downAt(view: ClusterView, nodeId: string): number | undefined {
	const timer = view.rollouts?.heartbeats.get(nodeId);
	return timer && timer.where === view.leader()?.machine && canAct(view) ? timer.until : undefined;
}

/** Returns when an update that is waiting out its delay will move on. */
export function nextBatchAt(view: ClusterView, serviceId: string): number | undefined {
	const waits = view.rollouts?.services.get(serviceId)?.waits ?? [];
	const delay = waits.find(({ kind, to }) => kind === 'delay' && to > view.now);
	return delay && canAct(view) ? delay.to : undefined;
}
