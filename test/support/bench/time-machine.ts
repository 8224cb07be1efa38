import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Driver } from '../../../src/app/simulation/worker/driver.ts';
import { loadWorldFactory } from '../../../src/app/simulation/worker/world-factory.ts';
import { packSession } from '../../../src/app/work/links/link-data.ts';
import { writeLink } from '../../../src/app/work/links/link.ts';
import { DEFAULT_ERA } from '../../../src/core/era/era.ts';
import { createRng } from '../../../src/core/sim/rng.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION, type Input, type Recording } from '../../../src/core/world/recording.ts';
import { median, percentile } from './figures.ts';

/** The cost of rewinding in a busy one-hour session. Times are real milliseconds. */
export interface TimeMachineCost {
	commands: number;
	/** Time to display a random point in the past, including copying its state for the page. */
	look: { median: number; p99: number };
	/** Time to resume the simulation from a random point in the past that hasn't been viewed yet. */
	branch: { median: number; most: number };
	/** The simulation's live heap after one simulated hour, in MB. */
	memory: number;
	/** Length of a link to a moment within the first 15 commands, in characters. */
	link: number;
}

const HOUR_MS = 3_600_000;
const EVERY_MS = 20_000;
const LOOKS = 200;
const BRANCHES = 10;
const COMMANDS = [
	'docker service create -d --name web --replicas 6 -p 8080:80 nginx',
	'docker service scale -d web=10',
	'docker node ls',
	'docker service ps web',
	'docker service update -d --image nginx:alpine web',
	'curl -s http://localhost:8080 > /dev/null',
	'docker service scale -d web=4',
	'docker node update --availability drain wrk1',
	'docker node update --availability active wrk1',
	'docker service rm web'
];

/**
 * Builds a one-hour recording with a command every 20 seconds, a machine failure every ten minutes, and two requests per second.
 */
function busyHour(): Recording {
	const inputs: Input[] = [{ t: 4000, type: 'run', machine: 'mgr2', command: 'visitors 8080', n: 1 }];
	for (let t = 5000, n = 0; t < HOUR_MS; t += EVERY_MS, n++) {
		inputs.push({ t, type: 'key', machine: 'mgr1', data: `${COMMANDS[n % COMMANDS.length]!}\r` });
		if (n % 30 === 29)
			inputs.push(
				{ t: t + 8000, type: 'fault', text: 'power off wrk2' },
				{ t: t + 16_000, type: 'fault', text: 'power on wrk2' }
			);
	}
	return {
		version: RECORDING_VERSION,
		seed: 1,
		era: DEFAULT_ERA,
		cluster: { machines: numberedMachines(3, 3), formed: true, network: DEFAULT_NETWORK },
		lesson: '',
		inputs,
		end: HOUR_MS
	};
}

async function measure(): Promise<TimeMachineCost> {
	const recording = busyHour();
	const pending = new Set<NodeJS.Immediate>();
	const driver = new Driver(loadWorldFactory, {
		clock: () => performance.now(),
		// There's no user input to yield to, so background work runs without its usual delays.
		after(_ms, run) {
			const timer = setImmediate(() => {
				pending.delete(timer);
				run();
			});
			pending.add(timer);
			return () => {
				pending.delete(timer);
				clearImmediate(timer);
			};
		},
		post: () => {}
	});
	/** Waits until the simulation has nothing left to do in the background. */
	const settled = async (): Promise<void> => {
		// Wait for the lazily loaded code that runs the background worlds.
		await new Promise((resolve) => setTimeout(resolve, 100));
		driver.play();
		driver.pause();
		while (pending.size > 0) await new Promise((resolve) => void setImmediate(resolve));
	};
	await driver.start({ recording, playing: false, speed: 1 });
	const machines = ['mgr1'];
	const rng = createRng(1);
	const looks: number[] = [];
	for (let i = 0; i < LOOKS; i++) {
		const at = rng.int(HOUR_MS);
		const begun = performance.now();
		structuredClone(driver.look({ at, machines }));
		looks.push(performance.now() - begun);
	}
	const { hash } = await driver.moment();
	await settled();
	const memory = usedMemory();
	const branches: number[] = [];
	// Branch at the latest time first, because branching discards all history after that time.
	for (const at of Array.from({ length: BRANCHES }, () => HOUR_MS / 2 + rng.int(HOUR_MS / 2)).sort((a, b) => b - a)) {
		const begun = performance.now();
		await driver.branch(at);
		branches.push(performance.now() - begun);
		await settled();
	}
	const fifteen = recording.inputs.filter(({ type }) => type === 'key').slice(0, 15);
	const link = await writeLink(
		packSession(
			{
				recording: { ...recording, inputs: fifteen, end: fifteen.at(-1)!.t + EVERY_MS },
				hash,
				note: '',
				terminals: machines,
				moment: { t: EVERY_MS, seq: 1000 }
			},
			false
		)
	);
	return {
		commands: recording.inputs.filter(({ type }) => type === 'key').length,
		look: { median: median(looks), p99: percentile(looks, 0.99) },
		branch: { median: median(branches), most: Math.max(...branches) },
		memory,
		link: link.length
	};
}

function usedMemory(): number {
	setFlagsFromString('--expose-gc');
	(runInNewContext('gc') as () => void)();
	return process.memoryUsage().heapUsed / 1e6;
}

process.stdout.write(JSON.stringify(await measure()));
process.exit();
