// Whoever Raft draws as a worker is a member of the managers' swarm, as its own engine has it.
import { raftView } from '../../../src/core/view/raft.ts';
import type { Claims } from './claims.ts';

export const claims: Claims = (world, compare) => () => {
	const { managers, workers } = raftView(world.view, () => 'worker');
	if (managers.length === 0) return;
	for (const { hostname, isOn, engine } of world.machines) {
		const local = isOn ? engine.swarm?.local() : undefined;
		if (!local || local.localNodeState === 'locked' || managers.some(({ machine }) => machine === hostname)) continue;
		const isMember = local.localNodeState === 'active' && world.view.bestStore()?.nodes.has(local.nodeId) === true;
		const isShown = workers.some(({ mark }) => mark.machine === hostname);
		compare('memberships', `${hostname} is a worker`, isShown, isMember);
	}
};
