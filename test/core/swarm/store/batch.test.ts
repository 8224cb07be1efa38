import { expect, test } from 'vitest';
import type { Task } from '../../../../src/core/swarm/objects.ts';
import {
	applyAtOnce,
	MemoryStore,
	type Proposer,
	type StoreError,
	type Transaction
} from '../../../../src/core/swarm/store/store.ts';

function setup(): { store: MemoryStore; transactions: Transaction[] } {
	const store = new MemoryStore({ timestamp: () => '' });
	const transactions: Transaction[] = [];
	const inner = applyAtOnce(store);
	const proposer: Proposer = {
		propose(transaction, done) {
			transactions.push(transaction);
			inner.propose(transaction, done);
		},
		version: () => inner.version()
	};
	store.setProposer(proposer);
	return { store, transactions };
}

const task = (slot: number): Task =>
	({ id: `task${slot}`, serviceId: 'web', slot, serviceAnnotations: { name: 'web' } }) as Task;

test('a batch is committed in transactions of 200 changes, as in SwarmKit', () => {
	const { store, transactions } = setup();
	let done = 0;
	store.batch(
		'450 tasks',
		(tx) => {
			for (let slot = 1; slot <= 450; slot++) tx.create('task', task(slot));
		},
		() => done++
	);
	console.log(`${transactions.length} transactions for 450 tasks`);
	expect(transactions.map(({ label, changes }) => `${label}: ${changes.length}`)).toEqual([
		'450 tasks 1/3: 200',
		'450 tasks 2/3: 200',
		'450 tasks 3/3: 50'
	]);
	expect(done).toBe(1);
	expect(store.tasksOfService('web')).toHaveLength(450);
	expect(store.tasksOfSlot('web', 7).map(({ id }) => id)).toEqual(['task7']);
});

test("a batch that's interrupted by the loss of the leader keeps its committed transactions", () => {
	const { store, transactions } = setup();
	store.watch(() => store.setProposer(undefined));
	store.batch('300 tasks', (tx) => {
		for (let slot = 1; slot <= 300; slot++) tx.create('task', task(slot));
	});
	expect(transactions.length).toBeLessThanOrEqual(2);
	expect(store.tasksOfService('web').length).toBeGreaterThanOrEqual(200);
	const answers: (StoreError | undefined)[] = [];
	store.update(
		'one more task',
		(tx) => tx.create('task', task(301)),
		(error) => answers.push(error)
	);
	expect(answers.map((error) => error?.kind)).toEqual(['lost leader']);
});
