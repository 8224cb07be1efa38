import { expect, test } from 'vitest';
import { numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { World } from '../../../../src/common/eager-world.ts';

test("a terminal reports that it's being read while telnet waits for input, but not after telnet exits", () => {
	const world = new World({
		version: 1,
		seed: 1,
		era: '28.2',
		cluster: { machines: numberedMachines(1, 0), formed: true, network: '10.0.0.' },
		lesson: '',
		inputs: [],
		end: 0
	});
	const terminal = world.terminal('mgr1');
	const type = (line: string, seconds: number): void => {
		terminal.input(`${line}\r`);
		world.sim.runUntil(world.sim.now + seconds * 1000);
	};
	type('docker service create -d --name redis -p 6379:6379 redis', 20);
	expect(terminal.isRead()).toBe(false);
	type('telnet localhost 6379', 1);
	expect(terminal.isRead()).toBe(true);
	type('quit', 1);
	expect(terminal.isRead()).toBe(false);
});
