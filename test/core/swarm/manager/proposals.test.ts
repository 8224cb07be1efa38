import { expect, test } from 'vitest';
import type { Raft } from '../../../../src/core/raft/raft.ts';
import { Sim } from '../../../../src/core/sim/sim.ts';
import { RaftProposals } from '../../../../src/core/swarm/manager/raft/raft-proposals.ts';
import type { Transaction } from '../../../../src/core/swarm/store/store.ts';

test('a transaction of more than 1.5 MiB is refused', () => {
	const proposed: unknown[] = [];
	const proposals = new RaftProposals({
		where: 'mgr1',
		scope: new Sim(1, 0).root,
		raft: { propose: (data: unknown) => proposed.push(data) } as unknown as Raft,
		canPropose: () => true,
		onProposed() {}
	});
	const errors: (string | undefined)[] = [];
	for (const size of [1_500_000, 1_600_000]) {
		const object = { id: 'c', spec: { annotations: { name: 'c' }, data: 'x'.repeat(size) } };
		const transaction = { label: '', changes: [{ op: 'create', kind: 'config', id: 'c', object }] };
		proposals.propose(transaction as unknown as Transaction, (error) => errors.push(error?.message));
	}
	expect(proposed).toHaveLength(1);
	expect(errors).toEqual(["raft: raft message is too large and can't be sent"]);
});
