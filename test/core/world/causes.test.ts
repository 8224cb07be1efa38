// Tests that a task's state is attributed to its own container, even if an agent reports several tasks in one message.
import { expect, test } from 'vitest';
import type { TracedEvent } from '../../../src/core/sim/trace.ts';
import { explain } from '../../../src/languages/narration/explain.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';

const formedWorld = (seed: number, managers: number): World =>
	new World({
		version: RECORDING_VERSION,
		seed,
		era: '28.2',
		cluster: { machines: numberedMachines(managers, 0), formed: true, network: DEFAULT_NETWORK },
		lesson: '',
		inputs: [],
		end: 0
	});

test('a running task is attributed to its own container, even if others start at the same moment', () => {
	const world = formedWorld(3, 1);
	world.run('mgr1', 'docker service create -d --name web --replicas 6 nginx', () => {});
	world.sim.runUntil(world.sim.now + 30_000);
	const events = new Map<number, TracedEvent>(world.sim.trace.retained.map((event) => [event.seq, event]));
	let running = 0;
	let told = 0;
	for (const event of world.sim.trace.retained) {
		if (event.type !== 'task.state' || event.task.state !== 'running' || event.was === 'running') continue;
		running++;
		for (let cause = events.get(event.cause); cause; cause = events.get(cause.cause)) {
			if (cause.type !== 'container') continue;
			expect(cause.name, `${event.service} ${event.task.id}`).toContain(event.task.id);
			told++;
			break;
		}
	}
	console.log(`${told} of ${running} tasks have a container as their reason`);
	expect(told).toBe(6);
});

// The demotion is delayed because the new leader can't remove the old one from Raft until it has a connection to the
// third manager. It retries when the old leader's session updates its node in the store. Reproduces `swarmlab fuzz
// cluster --seed 15484`.
test("a leader's delayed demotion is still attributed to the demote command", () => {
	const world = formedWorld(3, 3);
	const leader = world.view.leader()!.machine;
	const [second, third] = ['mgr1', 'mgr2', 'mgr3'].filter((name) => name !== leader);
	world.fault(`delay ${second}-${third} 100ms`);
	world.sim.runUntil(world.sim.now + 5000);
	world.run(third!, `docker node demote ${leader}`, () => {});
	world.sim.runUntil(world.sim.now + 10_000);
	const events = new Map<number, TracedEvent>(world.sim.trace.retained.map((event) => [event.seq, event]));
	const change = world.sim.trace.retained.find((event) => explain(event, 'en') === `${leader} became a worker`);
	let root = change;
	while (root?.cause) root = events.get(root.cause);
	expect(root && explain(root, 'en')).toBe(`You ran docker node demote ${leader} on ${third}`);
});
