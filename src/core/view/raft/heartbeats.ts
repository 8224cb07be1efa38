import type { ClusterView } from '../cluster.ts';

/** The heartbeats that the leader has received from one node. Times are in virtual ms. */
export interface HeartbeatLane {
	machine: string;
	received: number[];
	/** Due times of the heartbeats that were missed since the last one arrived. */
	missed: number[];
	/** When the leader marked the node Down, if it's still down. */
	downAt: number | undefined;
}

/** Allowance for network latency before a heartbeat counts as missed. */
const GRACE_MS = 250;

export function heartbeatLanes(view: ClusterView, now: number): HeartbeatLane[] {
	return [...view.machines.values()].flatMap(({ name: machine, nodeId }) => {
		const node = view.bestStore()?.nodes.get(nodeId);
		const beats = view.rollouts?.lastHeartbeats.get(nodeId);
		if (!node || !beats) return [];
		const { t, dueMs } = beats.at(-1)!;
		const downAt = node.state === 'down' ? view.nodeStateAt.get(nodeId) : undefined;
		const missed = [1, 2, 3].map((nth) => t + nth * dueMs).filter((due) => due <= (downAt ?? now - GRACE_MS));
		return { machine, received: beats.map((beat) => beat.t), missed, downAt };
	});
}
