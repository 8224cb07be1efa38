// Tests the swarm's invariants in unusual situations.
import { expect, test } from 'vitest';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { InvariantChecker } from './invariants.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';

function smallWorld(managers: number): { world: World; watch: InvariantChecker; run: (line: string) => void } {
	const cluster = { machines: numberedMachines(managers, 0), formed: true, network: DEFAULT_NETWORK };
	const world = new World({
		version: RECORDING_VERSION,
		seed: 5,
		era: '28.2',
		cluster,
		lesson: '',
		inputs: [],
		end: 0
	});
	const run = (line: string): void => {
		world.run('mgr1', line, () => {});
		world.sim.runUntil(world.sim.now + 5000);
	};
	return { world, watch: new InvariantChecker(world), run };
}

test.each([1, 3])('invariants hold when one of %i managers leaves and creates its own swarm', (managers) => {
	const { watch, run } = smallWorld(managers);
	const before = watch.leaders;
	run('docker swarm leave --force; docker swarm init');
	run('docker service create --detach nginx');
	expect(watch.violations).toEqual([]);
	expect(watch.leaders).toBeGreaterThan(before);
});

test('a node that leaves while its daemon is still starting stays out of the swarm', () => {
	const { world, run } = smallWorld(1);
	const isUp = (): boolean => world.view.machines.get('mgr1')?.daemon === 'up';
	world.fault('stop mgr1');
	for (let ms = 0; ms < 20_000 && isUp(); ms += 10) world.sim.runUntil(world.sim.now + 10);
	world.fault('start mgr1');
	for (let ms = 0; ms < 2000 && !isUp(); ms += 10) world.sim.runUntil(world.sim.now + 10);
	run('docker swarm leave --force');
	expect(world.view.machines.get('mgr1')).toMatchObject({ daemon: 'up', swarm: 'inactive' });
	run('docker swarm init');
});

test('once the only manager resumes after a pause, its workers stay Ready', () => {
	const cluster = { machines: numberedMachines(1, 2), formed: true, network: DEFAULT_NETWORK };
	const world = new World({
		version: RECORDING_VERSION,
		seed: 5,
		era: '28.2',
		cluster,
		lesson: '',
		inputs: [],
		end: 0
	});
	const { sim } = world;
	sim.runUntil(2000);
	world.fault('pause mgr1');
	sim.runUntil(18_000);
	world.fault('resume mgr1');
	sim.runUntil(25_000);
	const settled = sim.trace.retained.length;
	sim.runUntil(120_000);
	expect(sim.trace.retained.slice(settled).filter(({ type }) => type === 'node.state')).toEqual([]);
	expect([...world.view.bestStore()!.nodes.values()].map(({ state }) => state)).toEqual(['ready', 'ready', 'ready']);
});
