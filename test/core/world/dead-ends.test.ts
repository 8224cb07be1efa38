import { expect, test } from 'vitest';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { adviceAbout } from '../../../src/core/world/dead-ends.ts';
import { RECORDING_VERSION, type Recording } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/core/world/whole-world.ts';

/** What people type, what a real machine answers, and what we suggest. */
const TYPED: [line: string, real: string, advice: string][] = [
	[
		'docker compose up -d',
		"docker: unknown command: docker compose\r\n\r\nRun 'docker --help' for more information",
		'docker stack deploy'
	],
	['docker-compose up', 'bash: docker-compose: command not found', 'docker stack deploy'],
	['kubectl get pods', 'bash: kubectl: command not found', 'docker node ls'],
	['vim stack.yml', 'bash: vim: command not found', 'nano FILE'],
	['sudo vi stack.yml', 'sudo: vi: command not found', 'nano FILE'],
	['help', 'These shell commands are defined internally.', 'docker --help'],
	['less x', 'bash: less: command not found', 'cat FILE']
];

const recording: Recording = {
	version: RECORDING_VERSION,
	seed: 1,
	era: '28.2',
	cluster: { machines: numberedMachines(1, 0), formed: true, network: DEFAULT_NETWORK },
	lesson: '',
	inputs: [],
	end: 0
};

test('a dead end has the real message, and then one dim line', () => {
	const world = new World(recording);
	let printed = '';
	const terminal = world.terminal('mgr1');
	terminal.onOutput((text) => (printed += text));
	const type = (line: string): string => {
		printed = '';
		terminal.input(`${line}\r`);
		world.sim.runUntil(world.sim.now + 2000);
		return printed;
	};
	world.sim.runUntil(5000);
	for (const [line, real, advice] of TYPED) {
		const out = type(line);
		expect(out).toContain(real);
		const dim = [...out.matchAll(/\x1b\[2m([^\x1b]*)\x1b\[22m\r\n/g)].map(([, text]) => text);
		expect(dim, line).toEqual([expect.stringContaining(advice)]);
		expect(out.indexOf(dim[0]!)).toBeGreaterThan(out.indexOf(real));
	}
	expect(type('nope; docker node ls; kubectl 2> /dev/null')).not.toContain('\x1b[2m');
	console.log(`${TYPED.length} dead ends`);
});

test('docker 1.12 has no stacks to suggest', () => {
	expect(adviceAbout(['docker-compose', 'up'], 127, false)).toContain('docker service create');
});
