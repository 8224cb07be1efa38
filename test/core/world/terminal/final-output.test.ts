import { expect, it } from 'vitest';
import { numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { World } from '../../../../src/common/eager-world.ts';

/** Opens a terminal on a machine whose images are already pulled. Returns a function that types keys and returns the new output. */
function terminal(): (keys: string) => string {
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
	world.terminal('mgr1').onOutput((text) => (printed += text));
	const type = (keys: string): string => {
		printed = '';
		world.terminal('mgr1').input(keys);
		world.sim.runUntil(world.sim.now + 20_000);
		return printed.replace(/\x1b\[[0-9;?]*[A-Za-z]/g, '').replace(/\r+\n|\r/g, (end) => (end === '\r' ? '' : '\n'));
	};
	type('docker pull -q alpine; docker pull -q ubuntu; docker run -d --name web alpine sleep 1000\r');
	return type;
}

// The expected output was checked on a real terminal, with Docker 20.10's client, busybox, dash and bash.
it.each([
	['docker run -it alpine sh', 'exit\r', 'exit\n'],
	['docker run -it alpine sh', 'exit 3\r', 'exit 3\n'],
	['docker run -it alpine sh', '\x04', '\n'],
	['docker exec -it web sh', 'exit\r', 'exit\n'],
	['docker run -it ubuntu bash', 'exit\r', 'exit\nexit\n'],
	['docker run -it ubuntu bash', '\x04', '\nexit\n']
])('after "%s" and %j the next prompt has a line of its own', (command, keys, shown) => {
	const type = terminal();
	expect(type(`${command}\r`)).toMatch(/[#$] $/);
	expect(type(keys)).toBe(`${shown}root@mgr1 $ `);
});

it("all of a container's output is shown, even if it exits right after printing a lot", () => {
	const type = terminal();
	expect(type('docker run -t alpine seq 1 3000\r')).toMatch(/\n2999\n3000\nroot@mgr1 \$ $/);
});

it('a container that ends before its terminal is resized still shows its error', () => {
	const type = terminal();
	type('docker pull -q mariadb:11.4\r');
	expect(type('docker run --rm -it mariadb:11.4 mariadb -h db\r')).toContain("Unknown server host 'db'");
	expect(type('docker run -it alpine cat nope\r')).toContain('No such file');
});
