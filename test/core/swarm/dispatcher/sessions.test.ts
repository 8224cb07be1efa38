import { expect, test } from 'vitest';
import { v28_2 } from '../../../../src/core/era/v28.2.ts';
import { createRng } from '../../../../src/core/sim/rng.ts';
import { Sim } from '../../../../src/core/sim/sim.ts';
import { Dispatcher } from '../../../../src/core/swarm/dispatcher/dispatcher.ts';
import { applyAtOnce, MemoryStore } from '../../../../src/core/swarm/store/store.ts';
import { SwarmError } from '../../../../src/core/swarm/swarm.ts';
import { toNode, toTask } from '../../../real/vectors/swarm/normalise.ts';

/** Sets up a leader with two workers, and collects the errors that end their sessions. */
function setup(): { sim: Sim; dispatcher: Dispatcher; register: () => void; sessionIds: string[]; errors: string[] } {
	const sim = new Sim(1, 0);
	const store = new MemoryStore(sim);
	store.setProposer(applyAtOnce(store));
	store.update('before', (tx) => {
		for (const id of ['wrk1', 'wrk2']) tx.create('node', toNode({ id, description: { hostname: id } }));
		tx.create('task', toTask({ id: 'theirs', nodeId: 'wrk2', status: { state: 'RUNNING' } }));
	});
	const sessionIds: string[] = [];
	const errors: string[] = [];
	const scope = sim.root.child('leader');
	const dispatcher = new Dispatcher(
		{ sim, scope, store, rng: createRng(1), era: v28_2, where: 'mgr1' },
		{
			nodeId: 'mgr1',
			managers: () => [],
			onSession() {},
			isConnected: () => true,
			unreachableCause: () => 0,
			reachableCause: () => 0,
			*push(_via, _to, push) {
				if (push.type === 'session') sessionIds.push(push.sessionId);
			}
		}
	);
	const { description } = store.get('node', 'wrk1')!;
	const request = {
		nodeId: 'wrk1',
		machine: 'wrk1',
		addr: '10.0.0.2',
		description: description!,
		via: 'mgr1',
		attempt: 1
	};
	const session = function* (): Generator<never, number> {
		try {
			yield* dispatcher.session({ op: 'session', ...request }) as Generator<never, never>;
		} catch (error) {
			if (!(error instanceof SwarmError)) throw error;
			errors.push(error.text);
		}
		return 0;
	};
	const register = (): void => {
		sim.root.spawn(session(), { name: 'session' });
		sim.runUntil(sim.now + 200);
	};
	return { sim, dispatcher, register, sessionIds, errors };
}

test('a node may register three times within eight seconds', () => {
	const { sim, register, sessionIds, errors } = setup();
	for (let i = 0; i < 4; i++) register();
	expect(sessionIds).toHaveLength(3);
	expect(errors.at(-1)).toContain('node wrk1 exceeded rate limit count of registrations');
	sim.runUntil(sim.now + 8000);
	register();
	expect(sessionIds).toHaveLength(4);
});

test("a node can't report on the tasks of another", () => {
	const { dispatcher, register, sessionIds } = setup();
	register();
	const updates = [{ taskId: 'theirs', status: { state: 'FAILED' as const, timestamp: '' }, cause: 0 }];
	const report = { op: 'status' as const, nodeId: 'wrk1', sessionId: sessionIds[0]!, updates };
	expect(() => dispatcher.report(report)).toThrow('cannot update a task not assigned this node');
	expect(() => dispatcher.report({ ...report, sessionId: 'old' })).toThrow('session invalid');
});
