import { describe, expect, it } from 'vitest';
import { SECOND, type UpdateConfig } from '../../../../src/core/swarm/objects.ts';
import { TestSwarm } from './test-swarm.ts';

const NODES = ['a', 'b', 'c'];
const CONFIG: UpdateConfig = { parallelism: 1, failureAction: 'PAUSE', order: 'STOP_FIRST' };

function updated(swarm: TestSwarm, image: string, config: Partial<UpdateConfig> = {}): void {
	swarm.updateService('web', (spec) => ({
		...spec,
		task: { ...spec.task, container: { image } },
		update: { ...CONFIG, ...config }
	}));
}

/** Returns the seconds until the update reaches `state`, with a precision of 50 ms. */
function secondsUntil(swarm: TestSwarm, state: string, limit = 300): number {
	const from = swarm.sim.now;
	while (swarm.service('web').updateStatus?.state !== state && swarm.sim.now - from < limit * 1_000) swarm.run(50);
	return (swarm.sim.now - from) / 1_000;
}

function swarmWith(replicas: number, seed = 1): TestSwarm {
	const swarm = new TestSwarm(NODES, seed);
	swarm.createService('web', replicas);
	swarm.run(1_000);
	return swarm;
}

describe('a rolling update', () => {
	it('replaces slot after slot, in random order, and ends one monitor period after the last', () => {
		const orders = new Set<string>();
		for (let seed = 1; seed <= 10; seed++) {
			const swarm = swarmWith(6, seed);
			updated(swarm, 'web:2');
			swarm.run(10);
			expect(swarm.service('web').updateStatus).toMatchObject({ state: 'UPDATING', message: 'update in progress' });
			let fewest = 6;
			while (swarm.running('web').some((task) => task.spec.container!.image === 'web:1')) {
				swarm.run(50);
				fewest = Math.min(fewest, swarm.running('web').length);
			}
			expect(fewest).toBe(5);
			while (swarm.running('web').length < 6) swarm.run(50);
			expect(secondsUntil(swarm, 'COMPLETED')).toBeCloseTo(5, 0);
			expect(swarm.service('web').updateStatus!.message).toBe('update completed');
			const created = swarm.tasks('web').slice(6);
			expect(created.length).toBe(6);
			orders.add(created.map(({ slot }) => slot).join());
		}
		expect(orders.size).toBeGreaterThan(5);
	});

	// After its last task starts, an update takes delay + monitor (5 s) to complete. If delay >= monitor, it takes 2 * delay
	// + 1 s instead. A real swarm did the same (test/real/recordings).
	it.each([
		[0, 5],
		[2, 7],
		[8, 17],
		[20, 41]
	])('with a delay of %i s is completed %i s after its last task runs', (delay, after) => {
		const swarm = swarmWith(1);
		updated(swarm, 'web:2', { delay: delay * SECOND });
		swarm.run(500);
		while (swarm.running('web').length < 1) swarm.run(50);
		expect(Math.abs(secondsUntil(swarm, 'COMPLETED') - after)).toBeLessThanOrEqual(0.1);
	});

	it('with start-first never has fewer tasks than asked for', () => {
		const swarm = swarmWith(3);
		updated(swarm, 'web:2', { order: 'START_FIRST' });
		while (swarm.running('web').some((task) => task.spec.container!.image === 'web:1')) {
			swarm.run(10);
			expect(swarm.running('web').length).toBeGreaterThanOrEqual(3);
		}
		swarm.run(2_000);
		expect(swarm.running('web').length).toBe(3);
	});

	it('leaves tasks alone when only labels or replicas change', () => {
		const swarm = swarmWith(3);
		const before = swarm.tasks('web');
		swarm.updateService('web', (spec) => ({ ...spec, annotations: { name: 'web', labels: { tier: 'front' } } }));
		swarm.run(10_000);
		expect(swarm.tasks('web')).toEqual(before);
		expect(swarm.service('web').updateStatus).toBeUndefined();
	});

	it('pauses at the first task that cannot start, and the others keep the old image', () => {
		const swarm = swarmWith(4);
		swarm.missingImages.add('web:2');
		updated(swarm, 'web:2');
		swarm.run(2_000);
		const failed = swarm.tasks('web').find(({ status }) => status.state === 'REJECTED')!;
		expect(swarm.service('web').updateStatus).toMatchObject({
			state: 'PAUSED',
			message: `update paused due to failure or early termination of task ${failed.id}`
		});
		swarm.run(30_000);
		expect(swarm.running('web').map((task) => task.spec.container!.image)).toEqual(['web:1', 'web:1', 'web:1']);
		expect(
			new Set(
				swarm
					.tasks('web')
					.filter(({ status }) => status.state === 'REJECTED')
					.map(({ slot }) => slot)
			).size
		).toBe(1);
	});

	it('rolls back automatically if the failure action is "rollback"', () => {
		const swarm = swarmWith(4);
		swarm.missingImages.add('web:2');
		updated(swarm, 'web:2', { failureAction: 'ROLLBACK' });
		expect(secondsUntil(swarm, 'ROLLBACK_COMPLETED')).toBeLessThan(20);
		expect(swarm.service('web').updateStatus!.message).toBe('rollback completed');
		expect(swarm.service('web').previousSpec).toBeUndefined();
		expect(swarm.running('web').map((task) => task.spec.container!.image)).toEqual(Array(4).fill('web:1'));
	});

	it.each([15, 30])(
		'rolls back after its last task has failed, with a monitor of 15 s and a delay of %i s',
		(delay) => {
			const swarm = swarmWith(1);
			swarm.missingImages.add('web:2');
			updated(swarm, 'web:2', { failureAction: 'ROLLBACK', monitor: 15 * SECOND, delay: delay * SECOND });
			expect(Math.abs(secondsUntil(swarm, 'ROLLBACK_STARTED') - delay)).toBeLessThan(2);
		}
	);

	// A real Docker 20.10 behaves the same way.
	it('pauses a failing rollback whose own failure action is "rollback", and then reports it as completed', () => {
		const swarm = swarmWith(3);
		swarm.updateService('web', (spec) => ({
			...spec,
			rollback: { ...CONFIG, failureAction: 'ROLLBACK', delay: 2 * SECOND }
		}));
		swarm.run(1_000);
		swarm.missingImages.add('web:1').add('web:2');
		updated(swarm, 'web:2', { failureAction: 'ROLLBACK', parallelism: 0, delay: SECOND });
		expect(secondsUntil(swarm, 'ROLLBACK_PAUSED')).toBeLessThan(10);
		expect(secondsUntil(swarm, 'COMPLETED')).toBeCloseTo(7, 0);
	});

	it('continues after failures if the failure action is "continue"', () => {
		const swarm = swarmWith(2);
		swarm.missingImages.add('web:2');
		updated(swarm, 'web:2', { failureAction: 'CONTINUE' });
		expect(secondsUntil(swarm, 'COMPLETED')).toBeLessThan(20);
		expect(swarm.running('web')).toEqual([]);
	});

	it('pauses when three of five tasks have failed, with a maximum failure ratio of 0.5', () => {
		const swarm = swarmWith(5);
		swarm.missingImages.add('web:2');
		updated(swarm, 'web:2', { maxFailureRatio: 0.5 });
		expect(secondsUntil(swarm, 'PAUSED')).toBeLessThan(10);
		expect(swarm.running('web').length).toBe(2);
	});

	it('waits for ever for a task that no node can take', () => {
		const swarm = swarmWith(3);
		swarm.updateService('web', (spec) => ({
			...spec,
			task: { container: { image: 'web:2' }, placement: { constraints: ['node.labels.disk==ssd'] } }
		}));
		swarm.run(600_000);
		expect(swarm.service('web').updateStatus!.state).toBe('UPDATING');
		expect(swarm.running('web').length).toBe(2);
	});

	it('goes straight to the newest image when another update supersedes it', () => {
		const swarm = swarmWith(4);
		updated(swarm, 'web:2');
		swarm.run(2_000);
		updated(swarm, 'web:3');
		secondsUntil(swarm, 'COMPLETED');
		expect(swarm.running('web').map((task) => task.spec.container!.image)).toEqual(Array(4).fill('web:3'));
		expect(swarm.tasks('web').filter((task) => task.spec.container!.image === 'web:2').length).toBeLessThan(4);
	});

	it('continues under a new leader', () => {
		const swarm = swarmWith(4);
		updated(swarm, 'web:2');
		swarm.run(2_000);
		swarm.changeLeader();
		expect(secondsUntil(swarm, 'COMPLETED')).toBeLessThan(30);
		expect(swarm.running('web').map((task) => task.spec.container!.image)).toEqual(Array(4).fill('web:2'));
	});
});

describe('a global service', () => {
	it('runs one task on every eligible node, including nodes that join or return', () => {
		const swarm = new TestSwarm(NODES);
		swarm.createService('agent', 'global');
		swarm.run(1_000);
		expect(swarm.profile('agent')).toEqual([1, 1, 1]);
		swarm.updateNode('a', (node) => ({ ...node, spec: { ...node.spec, availability: 'DRAIN' } }));
		swarm.run(3_000);
		expect(swarm.profile('agent')).toEqual([1, 1, 0]);
		swarm.updateNode('a', (node) => ({ ...node, spec: { ...node.spec, availability: 'ACTIVE' } }));
		swarm.run(1_000);
		expect(swarm.profile('agent')).toEqual([1, 1, 1]);
		expect(swarm.events('scheduler.assign')[0]!.task).toMatch(/^agent\.[abc]$/);
	});

	it('reports why a task is pending, without the "no suitable node" prefix', () => {
		const swarm = new TestSwarm(['a']);
		swarm.updateNode('a', (node) => ({ ...node, status: { state: 'UNKNOWN' } }));
		swarm.createService('agent', 'global');
		swarm.run(1_000);
		expect(swarm.tasks('agent').map(({ status }) => [status.state, status.err])).toEqual([
			['PENDING', '1 node not available for new tasks']
		]);
		swarm.updateNode('a', (node) => ({ ...node, status: { state: 'READY' } }));
		swarm.run(1_000);
		expect(swarm.running('agent').length).toBe(1);
	});
});

describe('the same seed', () => {
	const life = (seed: number): string => {
		const swarm = swarmWith(6, seed);
		swarm.updateNode('b', (node) => ({ ...node, spec: { ...node.spec, availability: 'DRAIN' } }));
		swarm.run(3_000);
		updated(swarm, 'web:2', { parallelism: 2, delay: SECOND });
		swarm.run(60_000);
		return swarm.sim.trace.hash() + JSON.stringify(swarm.store.all('task'));
	};

	it("gives an identical history, and a different seed doesn't", () => {
		expect(life(3)).toBe(life(3));
		expect(life(4)).not.toBe(life(3));
	});
});
