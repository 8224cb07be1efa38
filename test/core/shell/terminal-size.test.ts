import { expect, it } from 'vitest';
import { numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { World } from '../../../src/common/eager-world.ts';

it("stty, tput and $COLUMNS report the terminal's size, even after a resize", () => {
	const world = new World({
		version: 1,
		seed: 7,
		era: '28.2',
		cluster: { machines: numberedMachines(1, 0), formed: true, network: '10.0.0.' },
		lesson: '',
		inputs: [],
		end: 0
	});
	let printed = '';
	const terminal = world.terminal('mgr1');
	terminal.onOutput((text) => (printed += text));
	const run = (line: string): string => {
		printed = '';
		terminal.input(`${line}\r`);
		world.sim.runUntil(world.sim.now + 1000);
		return printed.split('\x1b[?2004l\r')[1]!.split('\x1b')[0]!.replaceAll('\r', '');
	};
	terminal.resize(177, 30);
	expect(run('stty size; tput cols; tput lines; echo $COLUMNS')).toBe('30 177\n177\n30\n177\n');
	terminal.resize(52, 12);
	expect(run('stty size; tput cols')).toBe('12 52\n52\n');
	expect(run('stty size </dev/null')).toBe("stty: 'standard input': Inappropriate ioctl for device\n");
	expect(run('tput nix')).toBe("tput: unknown terminfo capability 'nix'\n");
});
