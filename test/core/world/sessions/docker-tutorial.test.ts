// Tests that each step of Docker's Swarm tutorial gives the documented result when typed into three machines' terminals.
// Source: docs.docker.com/engine/swarm/swarm-tutorial and /engine/swarm/ingress, December 2026.
import { expect, test } from 'vitest';
import { DEFAULT_NETWORK } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';

const MACHINES = ['manager1', 'worker1', 'worker2'] as const;
type Machine = (typeof MACHINES)[number];
const addressOf = (machine: Machine): string => `${DEFAULT_NETWORK}${MACHINES.indexOf(machine) + 1}`;
/** Time limit per command. Image pulls take the longest. */
const PATIENCE_MS = 120_000;
const PROMPT = /root@\w+ \$ $/;

/** Creates three Docker hosts, with helpers to type into their terminals. */
function createHosts() {
	const world = new World({
		version: RECORDING_VERSION,
		seed: 7,
		era: '28.2',
		cluster: {
			machines: MACHINES.map((name, i) => ({ name, role: i === 0 ? 'manager' : 'worker', host: i + 1 })),
			formed: false,
			network: DEFAULT_NETWORK
		},
		lesson: '',
		inputs: [],
		end: 0
	});
	const { sim } = world;
	const screens = new Map<Machine, string>(MACHINES.map((name) => [name, '']));
	for (const name of MACHINES)
		world.terminal(name).onOutput((text) => void screens.set(name, screens.get(name)! + plain(text)));
	let commands = 0;
	const wait = (ms: number): void => void sim.runUntil(sim.now + ms);
	wait(1000);
	return {
		wait,
		count: () => commands,
		/** Types a command and waits for the next prompt. @returns what was printed in between */
		type(machine: Machine, command: string): string {
			const before = screens.get(machine)!.length;
			commands++;
			world.terminal(machine).input(`${command}\r`);
			const isBack = (): boolean => PROMPT.test(screens.get(machine)!.slice(before + command.length + 1));
			for (const end = sim.now + PATIENCE_MS; !isBack() && sim.now < end;) wait(50);
			expect(isBack(), `${machine} is still running: ${command}`).toBe(true);
			const printed = screens.get(machine)!.slice(before).replace(PROMPT, '');
			return printed.slice(printed.indexOf('\n') + 1).trimEnd();
		}
	};
}

/** Removes cursor movements and colours from terminal output. */
function plain(text: string): string {
	return text.replace(/\x1b\[[\d;?]*[a-zA-Z]/g, '').replaceAll('\r', '');
}

/** Returns the rows of a table that docker prints, without its header. */
function rows(table: string): string[] {
	return table.split('\n').slice(1).filter(Boolean);
}

test('Docker’s own Swarm tutorial works from start to finish', () => {
	const { type, wait, count } = createHosts();

	// Create a swarm
	const created = type('manager1', `docker swarm init --advertise-addr ${addressOf('manager1')}`);
	expect(created).toMatch(/Swarm initialized: current node \(\w{25}\) is now a manager\./);
	const join = /docker swarm join --token SWMTKN-1-\S+ \S+:2377/.exec(created)![0];
	expect(type('manager1', 'docker info')).toMatch(
		/Swarm: active\n\s+NodeID: \w{25}\n\s+Is Manager: true\n(.*\n)*\s+Managers: 1\n\s+Nodes: 1\n/
	);
	const alone = rows(type('manager1', 'docker node ls'));
	expect(alone).toHaveLength(1);
	expect(alone[0]).toMatch(/^\w{25} \*\s+manager1\s+Ready\s+Active\s+Leader/);

	// Add nodes to the swarm
	expect(type('worker1', join)).toContain('This node joined a swarm as a worker.');
	expect(type('manager1', 'docker swarm join-token worker')).toContain(join);
	expect(type('worker2', join)).toContain('This node joined a swarm as a worker.');
	wait(1000);
	const nodes = rows(type('manager1', 'docker node ls'));
	expect(nodes).toHaveLength(3);
	for (const name of ['worker1', 'worker2'])
		expect(nodes.find((row) => row.includes(name))).toMatch(/Ready\s+Active\s+\d/);

	// Deploy a service
	const deployed = type('manager1', 'docker service create --replicas 1 --name helloworld alpine ping docker.com');
	expect(deployed).toMatch(/^\w{25}$/m);
	expect(deployed).toMatch(/verify: Service \w{25} converged/);
	expect(type('manager1', 'docker service ls')).toMatch(/helloworld\s+replicated\s+1\/1\s+alpine:latest/);

	// Inspect the service
	const pretty = type('manager1', 'docker service inspect --pretty helloworld');
	expect(pretty).toMatch(/Name:\s+helloworld\nService Mode:\s+Replicated\n\s+Replicas:\s+1\n/);
	expect(pretty).toMatch(/Image:\s+alpine:latest\S*\n\s*Args:\s+ping docker\.com/);
	const [inspected] = JSON.parse(type('manager1', 'docker service inspect helloworld')) as [
		{ Spec: { Name: string; TaskTemplate: { ContainerSpec: { Args: string[] } } } }
	];
	expect(inspected.Spec).toMatchObject({
		Name: 'helloworld',
		TaskTemplate: { ContainerSpec: { Args: ['ping', 'docker.com'] } }
	});
	const [task = ''] = rows(type('manager1', 'docker service ps helloworld'));
	expect(task).toMatch(/helloworld\.1\s+alpine:latest\s+\w+\s+Running\s+Running/);
	const place = MACHINES.find((name) => task.includes(name))!;
	expect(type(place, 'docker ps')).toMatch(/alpine:latest\s+"ping docker\.com"\s+.*\s+helloworld\.1\.\w{25}/);
	expect(type('manager1', 'docker service logs --tail 2 helloworld')).toMatch(/64 bytes from [\d.]+: seq=\d+ ttl=\d+/);

	// Scale the service
	expect(type('manager1', 'docker service scale helloworld=5')).toContain('helloworld scaled to 5');
	const scaled = rows(type('manager1', 'docker service ps helloworld'));
	expect(scaled).toHaveLength(5);
	for (const row of scaled) expect(row).toMatch(/Running\s+Running/);
	for (const name of MACHINES) expect(rows(type(name, 'docker ps')).length).toBeGreaterThan(0);

	// Delete the service
	expect(type('manager1', 'docker service rm helloworld')).toBe('helloworld');
	expect(type('manager1', 'docker service inspect helloworld')).toMatch(/\[\]\n.*no such service: helloworld/i);
	// Wait out the 10 s stop timeout, because ping ignores SIGTERM when it runs as PID 1.
	wait(15_000);
	for (const name of MACHINES) expect(rows(type(name, 'docker ps'))).toEqual([]);

	// Apply rolling updates to a service
	type('manager1', 'docker service create --replicas 3 --name redis --update-delay 10s redis:7.4.0');
	expect(type('manager1', 'docker service inspect --pretty redis')).toMatch(
		/UpdateConfig:\n\s+Parallelism:\s+1\n\s+Delay:\s+10s\n(.*\n)*\s+Image:\s+redis:7\.4\.0/
	);
	type('manager1', 'docker service update -d --image redis:7.4.1 redis');
	expect(type('manager1', 'docker service inspect --pretty redis')).toMatch(/Image:\s+redis:7\.4\.1/);
	const running = (): string[] =>
		rows(type('manager1', 'docker service ps redis')).filter((row) => /Running\s+Running/.test(row));
	wait(8000);
	const halfway = running().map((row) => /redis:\S+/.exec(row)![0]);
	expect(new Set(halfway)).toEqual(new Set(['redis:7.4.0', 'redis:7.4.1']));
	wait(60_000);
	expect(running().filter((row) => row.includes('redis:7.4.1'))).toHaveLength(3);
	expect(type('manager1', 'docker service ps redis')).toMatch(
		/\\_ redis\.1\s+redis:7\.4\.0\s+\w+\s+Shutdown\s+Shutdown/
	);
	type('manager1', 'docker service update redis');

	// Drain a node
	for (const row of rows(type('manager1', 'docker node ls'))) expect(row).toMatch(/Ready\s+Active/);
	const drained = running().some((row) => row.includes('worker1')) ? 'worker1' : 'worker2';
	expect(type('manager1', `docker node update --availability drain ${drained}`)).toBe(drained);
	expect(type('manager1', `docker node inspect --pretty ${drained}`)).toMatch(
		/State:\s+Ready\n\s+Availability:\s+Drain/
	);
	wait(15_000);
	expect(running()).toHaveLength(3);
	for (const row of running()) expect(row).not.toContain(drained);
	expect(type('manager1', `docker node update --availability active ${drained}`)).toBe(drained);
	expect(type('manager1', `docker node inspect --pretty ${drained}`)).toMatch(/Availability:\s+Active/);

	// Use the routing mesh
	type('manager1', 'docker service create --name my-web --publish published=8080,target=80 --replicas 2 nginx');
	const ports = '--format="{{json .Endpoint.Spec.Ports}}"';
	expect(JSON.parse(type('manager1', `docker service inspect ${ports} my-web`))).toMatchObject([
		{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 8080 }
	]);
	for (const name of MACHINES) expect(type('manager1', `curl -sI ${addressOf(name)}:8080`)).toContain('200 OK');
	type('manager1', 'docker service update --publish-add published=8081,target=80 my-web');
	for (const name of MACHINES) expect(type(name, 'curl -sI localhost:8081')).toContain('200 OK');

	console.log(`${count()} commands of the tutorial`);
	expect(count()).toBeGreaterThan(45);
});
