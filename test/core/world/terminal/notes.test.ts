import { expect, test } from 'vitest';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { Screen } from '../../shell/screen-model.ts';

const NOTE = "Swarmlab doesn't simulate this, so it has no effect here.";

function terminals(): {
	world: World;
	type(machine: string, keys: string, seconds?: number): void;
	text(machine: string): string;
} {
	const cluster = { machines: numberedMachines(1, 1), formed: true, network: DEFAULT_NETWORK };
	const world = new World({ version: RECORDING_VERSION, seed: 1, era: '29', cluster, lesson: '', inputs: [], end: 0 });
	const screens = new Map(world.machines.map(({ hostname }) => [hostname, new Screen(200)]));
	for (const [name, screen] of screens) {
		world.terminal(name).resize(200, 50);
		world.terminal(name).onOutput((text) => screen.feed(text));
	}
	return {
		world,
		type(machine, keys, seconds = 1) {
			world.terminal(machine).input(keys);
			world.sim.runUntil(world.sim.now + seconds * 1000);
		},
		text: (machine) => screens.get(machine)!.text()
	};
}

test('a note is shown once, above the input line, in the terminal that ran the last command', () => {
	const { world, type, text } = terminals();
	type('wrk1', 'true\r');
	type('wrk1', 'echo ac\x1b[D');
	world.sim.notes.ignored('this');
	world.sim.notes.ignored('this');
	type('wrk1', 'b\r');
	expect(text('wrk1').split('\n').slice(1, 4)).toEqual([NOTE, expect.stringMatching(/\$ echo abc$/), 'abc']);
	expect(text('mgr1')).not.toContain('Swarmlab');
});

test('a note waits until a progress bar has ended', () => {
	const { world, type, text } = terminals();
	type('mgr1', 'docker service create --name web nginx\r', 2);
	world.sim.notes.ignored('this');
	type('mgr1', '', 30);
	expect(text('mgr1').split('\n').slice(-3, -1)).toEqual([
		expect.stringMatching(/^verify: Service \w+ converged$/),
		NOTE
	]);
});

test.each([
	['a command that goes on', 'sleep 100\r'],
	["a container's shell", 'docker run -it alpine\r']
])("a note doesn't wait for the end of %s", (_, command) => {
	const { world, type, text } = terminals();
	type('mgr1', command, 10);
	world.sim.notes.ignored('this');
	type('mgr1', '\r', 2);
	expect(text('mgr1').split('\n')).toContain(NOTE);
});

test("text quoted in a note can't send control sequences to the terminal", () => {
	const { world } = terminals();
	world.sim.notes.ignored(`\x1b[2J${'x'.repeat(1000)}`);
	expect(world.sim.notes.all()).toEqual([expect.stringMatching(/^Swarmlab doesn't simulate {2}\[2Jx{300,400}…$/)]);
});
