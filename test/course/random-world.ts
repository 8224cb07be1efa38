import { createRng, type Rng } from '../../src/core/sim/rng.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../src/core/world/recording.ts';
import { World } from '../../src/common/eager-world.ts';

const STEPS = 9;

/** Runs random commands and faults on a small swarm, some in quick succession. `PRINT=1` prints them. */
export function randomWorld(
	seed: number,
	afterStep: (world: World) => void = () => {},
	atStart: (world: World) => void = () => {}
): { world: World; since: number } {
	const rng = createRng(`causes ${seed}`);
	const managers = [1, 1, 3, 3, 5][rng.int(5)]!;
	const machines = numberedMachines(managers, rng.int(4));
	const cluster = { machines, formed: true, network: DEFAULT_NETWORK };
	const world = new World({ version: RECORDING_VERSION, seed, era: '28.2', cluster, lesson: '', inputs: [], end: 0 });
	const since = world.sim.now;
	atStart(world);
	const names = machines.map(({ name }) => name);
	for (let step = 0; step < STEPS; step++) {
		const isCommand = rng.int(3) > 0;
		const line = isCommand ? randomCommand(names, rng) : randomFault(names, rng);
		const machine = `mgr${1 + rng.int(managers)}`;
		if (process.env['PRINT']) console.log(`${world.sim.now} ms ${isCommand ? `${machine}$` : 'fault'} ${line}`);
		if (isCommand) world.run(machine, line, () => {});
		else world.fault(line);
		// A third of the actions are followed by the next one within 300 ms.
		world.sim.runUntil(world.sim.now + rng.int(rng.int(3) === 0 ? 300 : 12_000));
		afterStep(world);
	}
	world.sim.runUntil(world.sim.now + 20_000);
	afterStep(world);
	return { world, since };
}

function randomCommand(names: readonly string[], rng: Rng): string {
	const service = ['web', 'app', 'jobs'][rng.int(3)]!;
	const node = names[rng.int(names.length)]!;
	const lines = [
		`docker service create -d --name ${service} --replicas ${1 + rng.int(5)} -p ${8000 + rng.int(3)}:80 nginx`,
		`docker service create -d --name ${service} --mode global nginx`,
		`docker service create -d --name ${service} --replicas 2 busybox sh -c "sleep 3; exit 1"`,
		`docker service create -d --name ${service} --mode replicated-job --max-concurrent 1 --replicas 3 busybox sleep 2`,
		`docker service scale -d ${service}=${rng.int(7)}`,
		`docker service scale -d ${service}=${rng.int(7)}`,
		`docker service update -d --image ${['nginx', 'httpd', 'redis', 'nginx:nosuch'][rng.int(4)]!} ${service}`,
		`docker service update -d --force --update-order start-first ${service}`,
		`docker service update -d --constraint-add node.labels.zone==1 ${service}`,
		`docker service rollback -d ${service}`,
		`docker service rm ${service}`,
		`docker node update --availability ${['active', 'pause', 'drain'][rng.int(3)]!} ${node}`,
		`docker node update --label-add zone=${rng.int(2)} ${node}`,
		`docker node promote ${node}`,
		`docker node demote ${node}`,
		`docker node rm --force ${node}`,
		'docker swarm leave --force',
		'docker kill $(docker ps -q | head -1)'
	];
	return lines[rng.int(lines.length)]!;
}

function randomFault(names: readonly string[], rng: Rng): string {
	const [node = '', other = node] = rng.shuffle([...names]);
	const faults = [
		`stop ${node}`,
		`start ${node}`,
		`start ${other}`,
		`kill ${node}`,
		`power off ${node}`,
		`power on ${node}`,
		`pause ${node}`,
		`resume ${node}`,
		`partition ${node} | ${names.filter((name) => name !== node).join(' ') || node}`,
		'heal',
		`drop raft ${5 * rng.int(8)}%`,
		`drop call ${5 * rng.int(6)}%`,
		node === other ? 'heal' : `delay ${node}-${other} ${50 * rng.int(10)}ms`,
		`block ${node} ${[2377, 443][rng.int(2)]!}`,
		`kill task web.${1 + rng.int(3)}`
	];
	return faults[rng.int(faults.length)]!;
}
