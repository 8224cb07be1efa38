import { existsSync, readFileSync } from 'node:fs';
import { DEFAULT_ERA } from '../../../src/core/era/era.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';

/** The cost of simulating a cluster of a given size. Times are CPU seconds. */
export interface ScaleCost {
	nodes: number;
	tasks: number;
	/** Time to start the machines and form the swarm. */
	form: number;
	/** Time from `docker service create` until all tasks are running. */
	start: number;
	/** Virtual seconds from `docker service create` until all tasks are running. */
	startVirtual: number;
	/** Time to simulate an idle minute. */
	minute: number;
	/** Peak memory of the process, in MB. */
	memory: number;
}

const LIMIT_MS = 600_000;
const MANAGERS = 3;

/** Measures one cluster size. Each size runs in its own process (`scale.mjs NODES TASKS`), to isolate its peak memory. */
function scaleCost(nodes: number, tasks: number): ScaleCost {
	const forming = stopwatch();
	const world = new World({
		version: RECORDING_VERSION,
		seed: 1,
		era: DEFAULT_ERA,
		cluster: { machines: numberedMachines(MANAGERS, nodes - MANAGERS), formed: true, network: DEFAULT_NETWORK },
		lesson: '',
		inputs: [],
		end: 0
	});
	const form = forming();
	const { sim } = world;
	const begun = sim.now;
	const starting = stopwatch();
	world.run('mgr1', `docker service create -d --replicas ${tasks} --name big alpine sleep 1000000`, () => undefined);
	while (runningTasks() < tasks) {
		if (sim.now - begun > LIMIT_MS) throw new Error(`only ${runningTasks()} of ${tasks} tasks are running`);
		sim.runUntil(sim.now + 1000);
	}
	const start = starting();
	const startVirtual = (sim.now - begun) / 1000;
	const idling = stopwatch();
	sim.runUntil(sim.now + 60_000);
	return { nodes, tasks, form, start, startVirtual, minute: idling(), memory: peakMemory() };

	function runningTasks(): number {
		const containers = [...world.view.machines.values()].flatMap((machine) => [...machine.containers.values()]);
		return containers.filter(({ state }) => state === 'running').length;
	}
}

/** Returns peak memory in MB. On Linux, `maxRSS` includes the parent's memory, so this reads /proc instead. */
function peakMemory(): number {
	const status = existsSync('/proc/self/status') ? readFileSync('/proc/self/status', 'utf8') : '';
	const peak = /^VmHWM:\s*(\d+) kB/m.exec(status)?.[1];
	return (peak === undefined ? process.resourceUsage().maxRSS : Number(peak)) / 1000;
}

/** @returns a function that gives the CPU seconds used since this call */
function stopwatch(): () => number {
	const before = process.cpuUsage();
	return () => {
		const { user, system } = process.cpuUsage(before);
		return (user + system) / 1e6;
	};
}

const [nodes, tasks] = process.argv.slice(2).map(Number);
process.stdout.write(JSON.stringify(scaleCost(nodes!, tasks!)));
