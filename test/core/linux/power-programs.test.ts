import { expect, test } from 'vitest';
import { numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { World } from '../../../src/common/eager-world.ts';

function start() {
	const world = new World({
		version: 1,
		seed: 1,
		era: '28.2',
		cluster: { machines: numberedMachines(1, 2), formed: true, network: '10.0.0.' },
		lesson: '',
		inputs: [],
		end: 0
	});
	const run = (command: string, machine = 'mgr1'): string => {
		let output: string | undefined;
		world.run(machine, command, ({ stdout, stderr }) => (output = `${stdout}${stderr}`));
		while (output === undefined) world.sim.step();
		return output;
	};
	const pass = (ms: number): void => void world.sim.runUntil(world.sim.now + ms);
	const states = (): string[] => run('docker node ls --format "{{.Hostname}} {{.Status}}"').trim().split('\n');
	return { run, pass, states, world };
}

test.each(['poweroff', 'halt', 'shutdown now', 'shutdown -h 0', 'systemctl poweroff', 'poweroff -f'])(
	'%s turns the machine off, and the swarm notices',
	(command) => {
		const { run, pass, states, world } = start();
		run(command, 'wrk1');
		pass(30_000);
		expect(states()).toEqual(['mgr1 Ready', 'wrk1 Down', 'wrk2 Ready']);
		world.fault('power on wrk1');
		pass(10_000);
		expect(states()).toEqual(['mgr1 Ready', 'wrk1 Ready', 'wrk2 Ready']);
	}
);

test('a machine comes back automatically after a reboot', () => {
	const { run, pass, states } = start();
	run('reboot', 'wrk1');
	pass(25_000);
	expect(states()).toContain('wrk1 Down');
	pass(20_000);
	expect(states()).toContain('wrk1 Ready');
});

test('a shutdown can be scheduled and cancelled', () => {
	const { run, pass, states } = start();
	expect(run('shutdown -r', 'wrk1')).toMatch(
		/^Reboot scheduled for \w{3} [-\d]{10} [:\d]{8} UTC, use 'shutdown -c' to cancel\.\n$/
	);
	run('shutdown -c', 'wrk1');
	pass(90_000);
	expect(states()).toContain('wrk1 Ready');
	run('shutdown +2', 'wrk1');
	pass(100_000);
	expect(states()).toContain('wrk1 Ready');
	pass(60_000);
	expect(states()).toContain('wrk1 Down');
	expect(run('shutdown tomorrow', 'wrk2')).toBe('Failed to parse time specification: tomorrow\n');
});
