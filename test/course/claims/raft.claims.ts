// Checks that every worker in the Raft diagram belongs to the managers' swarm, according to its own engine.
import { raftView } from '../../../src/core/view/raft/raft.ts';
import type { Claims } from './claims.ts';

export const claims: Claims = (world, compare) => () => {
	const { managers, workers } = raftView(world.view, () => 'worker');
	if (managers.length === 0) return;
	for (const { hostname, isOn, engine } of world.machines) {
		// Skip daemons that are shutting down: their swarm node has stopped, but they're still members.
		const local = isOn && !engine['daemon']?.isShuttingDown ? engine.swarm?.local() : undefined;
		if (!local || local.localNodeState === 'locked' || managers.some(({ machine }) => machine === hostname)) continue;
		const node = world.view.bestStore()?.nodes.get(local.nodeId);
		// After a restart, a member is pending until it reconnects. A node that never joined has no hostname in the node list.
		const isBack = local.localNodeState === 'pending' && node?.hostname === hostname;
		const isMember = isBack || (local.localNodeState === 'active' && node !== undefined);
		const isShown = workers.some(({ mark }) => mark.machine === hostname);
		compare('memberships', `${hostname} is a worker`, isShown, isMember);
	}
};
