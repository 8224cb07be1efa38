import { expect, test } from 'vitest';
import { ingressView } from '../../../src/core/view/ingress/ingress.ts';
import { raftView } from '../../../src/core/view/raft/raft.ts';
import { replicasView } from '../../../src/core/view/replicas/replicas.ts';
import { explain } from '../../../src/languages/narration/explain.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';

/** Starts a swarm, runs the commands on its first manager, and waits 30 seconds after each. */
function after(...commands: string[]) {
	const world = new World({
		version: RECORDING_VERSION,
		seed: 4,
		era: '28.2',
		cluster: { machines: numberedMachines(3, 1), formed: true, network: DEFAULT_NETWORK },
		lesson: '',
		inputs: [],
		end: 0
	});
	world.sim.runUntil(20_000);
	for (const command of commands) {
		world.run('mgr1', command, () => {});
		world.sim.runUntil(world.sim.now + 30_000);
	}
	return world.view;
}

test("a leader's vote count is the one from its election, not the current one", () => {
	const { managers } = raftView(after(), () => 'manager');
	expect(managers).toHaveLength(3);
	expect(managers.find(({ role }) => role === 'leader')!.votes).toMatchObject({ granted: 1, of: 1 });
});

test('after restoring a backup as a new swarm, the log shows every entry on the disk', () => {
	const view = after(
		'docker service create -d --name web nginx',
		'service docker stop; tar -czf /root/swarm.tgz -C /var/lib/docker/swarm .; service docker start',
		'docker service scale -d web=3',
		'for n in mgr2 mgr3 wrk1; do fault power off $n; done',
		'service docker stop; rm -rf /var/lib/docker/swarm; mkdir -p /var/lib/docker/swarm; tar -xzf /root/swarm.tgz -C /var/lib/docker/swarm; service docker start',
		'docker swarm init --force-new-cluster'
	);
	const { log } = raftView(view, () => 'manager', { count: 500 });
	const row = log.rows.find(({ machine }) => machine === 'mgr1')!;
	expect(row.cells.map(({ index }) => index)).toEqual(log.indices.filter((index) => index <= row.lastIndex));
	expect(row.cells.map(({ label }) => label)).not.toContain('scale=3');
	expect(row.cells.length).toBeGreaterThan(10);
});

test("a completed task that won't restart stays in its slot, and no replica is shown as missing", () => {
	const { nodeRows, services, waiting } = replicasView(
		after('docker service create -d --name once --restart-condition none busybox true'),
		() => 'worker'
	);
	expect(waiting).toEqual([]);
	expect(nodeRows.flatMap(({ tasks }) => tasks).map(({ name, state }) => [name, state])).toEqual([
		['once.1', 'complete']
	]);
	expect(services[0]).toMatchObject({ wanted: 1, running: 0, slots: [{ state: 'complete' }] });
});

test('a task that keeps restarting has its earlier runs in the history', () => {
	const { nodeRows, services } = replicasView(
		after('docker service create -d --name again --restart-delay 2s busybox true'),
		() => 'worker'
	);
	expect(nodeRows.flatMap(({ tasks }) => tasks).length).toBeLessThanOrEqual(1);
	expect(nodeRows.flatMap(({ history }) => history).length).toBeGreaterThan(2);
	expect(services[0]!.slots.map(({ state }) => state)).not.toContain('complete');
});

test("a response that isn't HTTP has no status", () => {
	const answer = {
		type: 'ingress.reply',
		n: 2,
		taskId: 'a',
		task: 'redis.1',
		node: 'wrk1',
		ms: 3,
		text: '+PONG'
	} as const;
	const told = (status: number): string => explain({ ...answer, status, seq: 1, t: 0, cause: 0 }, 'en');
	expect(told(0)).toBe('redis.1 on wrk1 answered request 2');
	expect(told(200)).toBe('redis.1 on wrk1 answered request 2 with status 200');
});

test("a new service doesn't inherit its predecessor's requests, and an old request is described in the past tense", () => {
	const create = 'docker service create -d --name web --replicas 2 -p 80:80 nginx';
	const curls = 'curl -s localhost; curl -s localhost; curl -s localhost';
	const mesh = (...commands: string[]) => ingressView(after(create, curls, ...commands), () => 'worker');
	expect(
		mesh()
			.stages.at(-1)!
			.stops.map(({ count }) => count)
			.sort()
	).toEqual([1, 2]);
	expect(mesh().flight).toMatchObject({ isPast: false });
	expect(
		mesh('docker service rm web', create)
			.stages.at(-1)!
			.stops.map(({ count }) => count)
	).toEqual([0, 0]);
	expect(mesh('docker service update -d --force web').last[0]).toMatchObject({ isPast: true });
});
