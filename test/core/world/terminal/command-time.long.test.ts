// Tests that a docker command takes long enough for the next command to see its effects, as on a real swarm. The tests
// create a service with a published port, which the allocator modifies a few milliseconds later. A second command that
// reads the service too early fails with "update out of sequence".
import { expect, test } from 'vitest';
import { numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';

const SEEDS = [1, 2, 3, 4, 5];

function swarm(seed: number): World {
	const cluster = { machines: numberedMachines(3, 2), formed: true, network: '10.0.0.' };
	return new World({ version: RECORDING_VERSION, seed, era: '28.2', cluster, lesson: '', inputs: [], end: 0 });
}

/** Runs a command line without a terminal. @returns its output */
function run(world: World, command: string): string {
	let output: string | undefined;
	world.run('mgr1', command, ({ stdout, stderr }) => (output = stdout + stderr));
	const limit = world.sim.now + 60_000;
	while (output === undefined && world.sim.now < limit) world.sim.step();
	return output ?? 'still running after a minute';
}

/** Pastes text into the terminal. @returns what the terminal shows */
function paste(world: World, text: string): string {
	let screen = '';
	world.terminal('mgr1').onOutput((part) => (screen += part));
	world.terminal('mgr1').input(text.replaceAll('\n', '\r'));
	world.sim.runUntil(world.sim.now + 5000);
	return screen.replace(/\x1b\[[?\d;]*[a-zA-Z]|\r/g, '');
}

const CREATE = 'docker service create -d --name web -p 8080:80 nginx';
const SCALE = 'docker service scale -d web=3';

const WAYS: [way: string, play: (world: World) => string][] = [
	['a pasted block', (world) => paste(world, `${CREATE}\n${SCALE}\n`)],
	['a script', (world) => run(world, `printf '%s\\n' '${CREATE}' '${SCALE}' > up.sh; sh up.sh`)],
	['a chain with &&', (world) => run(world, `${CREATE} && ${SCALE}`)],
	['a line with semicolons', (world) => run(world, `${CREATE}; ${SCALE}`)],
	['a for loop', (world) => run(world, `for line in '${CREATE}' '${SCALE}'; do $line; done`)],
	['a pipe', (world) => run(world, `${CREATE} | xargs -I ID docker service scale -d ID=3`)],
	['a command in another', (world) => run(world, `docker service scale -d $(${CREATE})=3`)]
];

test.each(WAYS)('%s: a service can be scaled right after it was created', (_, play) => {
	for (const seed of SEEDS) {
		const world = swarm(seed);
		const printed = play(world);
		expect(printed, `seed ${seed}`).toMatch(/\S+ scaled to 3\n/);
		expect(printed, `seed ${seed}`).not.toContain('out of sequence');
		expect(run(world, "docker service ls --format '{{.Name}} {{.Replicas}}'"), `seed ${seed}`).toMatch(/^web \d\/3\n$/);
	}
});

test('the next command sees the tasks of a service and the driver of a network', () => {
	for (const seed of SEEDS) {
		const world = swarm(seed);
		const printed = run(
			world,
			'docker network create -d overlay shop && docker network ls && docker service create -d --name web nginx && docker service ps web'
		);
		expect(printed, `seed ${seed}`).toMatch(/ shop +overlay +swarm\n/);
		// The scheduler waits for 50 ms before it assigns new tasks.
		expect(printed, `seed ${seed}`).toMatch(/ web\.1 +nginx:latest .* Running +(Pending|Assigned|Accepted|Preparing)/);
	}
});

test('a command that has nothing to wait for takes about 50 ms', () => {
	const world = swarm(1);
	for (const command of ['docker version', 'docker node ls', 'docker service ls', 'docker ps', 'docker --help']) {
		const begun = world.sim.now;
		run(world, command);
		expect(world.sim.now - begun, command).toBeGreaterThanOrEqual(45);
		expect(world.sim.now - begun, command).toBeLessThan(60);
	}
});
