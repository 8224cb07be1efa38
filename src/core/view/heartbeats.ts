import type { ClusterView } from './cluster.ts';

/** A node's heartbeats as the leader gets them. Times are virtual milliseconds. */
export interface HeartbeatLane {
	machine: string;
	received: number[];
	/** When the ones were due that haven't come since the last. */
	missed: number[];
	/** When the leader marked the node Down, if it's still down. */
	downAt: number | undefined;
}

/** A heartbeat needs a moment to arrive. */
const LATE_MS = 250;

export function heartbeatLanes(view: ClusterView, now: number): HeartbeatLane[] {
	return [...view.machines.values()].flatMap(({ name: machine, nodeId }) => {
		const node = view.bestStore()?.nodes.get(nodeId);
		const beats = view.rollouts?.lastHeartbeats.get(nodeId);
		if (!node || !beats) return [];
		const { t, dueMs } = beats.at(-1)!;
		const downAt = node.state === 'down' ? view.nodeStateAt.get(nodeId) : undefined;
		const missed = [1, 2, 3].map((nth) => t + nth * dueMs).filter((due) => due <= (downAt ?? now - LATE_MS));
		return { machine, received: beats.map((beat) => beat.t), missed, downAt };
	});
}
