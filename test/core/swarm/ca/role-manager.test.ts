import { expect, test } from 'vitest';
import { v28_2 } from '../../../../src/core/era/v28.2.ts';
import { createRng } from '../../../../src/core/sim/rng.ts';
import { Sim } from '../../../../src/core/sim/sim.ts';
import { startRoleManager } from '../../../../src/core/swarm/ca/role-manager.ts';
import type { RaftHost } from '../../../../src/core/swarm/manager/raft/raft-host.ts';
import { applyAtOnce, MemoryStore } from '../../../../src/core/swarm/store/store.ts';
import { toNode } from '../../../real/vectors/swarm/normalise.ts';

test('a demotion that would lose the quorum is retried every five seconds, and the role changes once the member is removed', () => {
	const sim = new Sim(1, 0);
	const store = new MemoryStore(sim);
	store.setProposer(applyAtOnce(store));
	store.update('before', (tx) => {
		tx.create('node', toNode({ id: 'mgr2', role: 'MANAGER', spec: { desiredRole: 'WORKER' } }));
	});
	let isSafe = false;
	let isMember = true;
	const roles: string[] = [];
	const raft = {
		peers: { ofNode: () => (isMember ? { raftId: '2' } : undefined), canRemove: () => isSafe },
		raft: { id: '1' },
		removePeer(_: unknown, done: () => void) {
			roles.push(store.get('node', 'mgr2')!.role);
			isMember = false;
			done();
		}
	} as unknown as RaftHost;
	const scope = sim.root.child('leader');
	startRoleManager({ sim, scope, store, rng: createRng(1), era: v28_2, where: 'mgr1' }, raft);
	sim.runUntil(6000);
	isSafe = true;
	sim.runUntil(9999);
	expect(isMember).toBe(true);
	sim.runUntil(10_001);
	expect(isMember).toBe(false);
	expect([...roles, store.get('node', 'mgr2')!.role]).toEqual(['MANAGER', 'WORKER']);
});
