import { describe, expect, test } from 'vitest';
import { classicViewModel } from '../../../src/core/view/classic/architecture.ts';
import { discoveryViewModel } from '../../../src/core/view/classic/discovery.ts';
import { scheduleViewModel } from '../../../src/core/view/classic/schedule.ts';
import { classicText, discoveryText, scheduleText } from '../../../src/languages/narration/classic-text.ts';
import { conditionOf } from '../../../src/core/view/machine-mark.ts';
import { ClassicWorld } from '../../real/vectors/classic/world.ts';

const ETCD = 'etcd://192.168.0.50:2379/c';

/**
 * Sets up a manager with three nodes, and a container with a constraint. One node is also registered in a discovery store
 * that a second manager watches.
 */
function scheduled(): ClassicWorld {
	const world = new ClassicWorld('1.2.5');
	world.run('laptop', `swarm join --advertise 192.168.0.42:2375 ${ETCD} > /dev/null 2>&1 &`);
	world.manage();
	world.run('kv', `swarm manage -H tcp://192.168.0.50:4000 ${ETCD} > /dev/null 2>&1 &`);
	world.wait(1000);
	world.run('laptop', 'docker run -d --name fast -p 80:80 -e constraint:storage==ssd redis');
	return world;
}

describe('the diagrams of classic Swarm', () => {
	const world = scheduled();
	const cluster = world.world.view;
	const { classic } = cluster;
	const now = (): number => world.world.sim.now;

	test('only the hosts and the client are shown until a manager is running', () => {
		const { view, sim } = new ClassicWorld('rc1').world;
		const model = classicViewModel(view, sim.now);
		expect(model.managers).toEqual([]);
		expect(model.clients).toEqual(['laptop']);
		// The laptop has no Docker engine, but counts as up because you can still run commands on it.
		expect(conditionOf(view, 'laptop')).toBe('up');
		expect(model.nodes.map(({ name, state }) => [name, state])).toEqual([
			['node-0', 'unknown'],
			['node-1', 'unknown'],
			['node-2', 'unknown']
		]);
	});

	test('nodes are shown behind the manager, with their state, their containers, and whether they have an agent', () => {
		const { managers, nodes } = classicViewModel(cluster, now());
		expect(managers.map(({ machine, isRunning, strategy }) => ({ machine, isRunning, strategy }))).toEqual([
			{ machine: 'swarm', isRunning: true, strategy: 'spread' },
			{ machine: 'kv', isRunning: true, strategy: 'spread' }
		]);
		expect(nodes.map(({ name, state, hasAgent, containers }) => [name, state, hasAgent, containers])).toEqual([
			['node-0', 'Healthy', true, [{ name: 'fast', isRunning: true }]],
			['node-1', 'Healthy', false, []],
			['node-2', 'Healthy', false, []]
		]);
	});

	test('a scheduling request is shown filter by filter, ending at the chosen node', () => {
		const { decision } = scheduleViewModel(classic);
		expect(decision).toMatchObject({ container: 'fast', chosen: 'node-0', error: '', isSecondPass: false });
		expect(decision?.asks).toEqual(['constraint:storage==ssd', 'port 80']);
		expect(decision?.rows.map(({ labels }) => labels[0] === 'storage=ssd')).toEqual([true, false, false]);
		expect(decision?.filters).toEqual(['health', 'port', 'containerslots', 'dependency', 'affinity', 'constraint']);
		expect(decision?.rows.map(({ node, passed, rank, isChosen }) => [node, passed, rank, isChosen])).toEqual([
			['node-0', 6, 1, true],
			['node-1', 5, 0, false],
			['node-2', 5, 0, false]
		]);
	});

	test('a request travels from the client to Swarm and on to the node', () => {
		const request = classic.requests.find(({ decision }) => decision?.container === 'fast')!;
		const { flights } = classicViewModel(cluster, request.answeredAt);
		const own = flights.find(({ n }) => n === request.n)!;
		expect(own.legs).toEqual([
			{ leg: 'request', from: 'laptop', to: 'swarm' },
			{ leg: 'forward', from: 'swarm', to: 'node-0' },
			{ leg: 'answer', from: 'swarm', to: 'laptop' }
		]);
		expect(classicViewModel(cluster, request.answeredAt + 10_000).flights).toEqual([]);
	});

	test('discovery shows each store or list, with its keys, their remaining lifetimes, and its writers and readers', () => {
		const { places, hosts } = discoveryViewModel(cluster, now());
		expect(places.map(({ kind, where }) => [kind, where])).toEqual([
			['nodes', ''],
			['etcd', 'kv']
		]);
		const [list, etcd] = places as [(typeof places)[0], (typeof places)[0]];
		expect(etcd.entries.map(({ key, value }) => [key, value])).toEqual([
			['/c/docker/swarm/nodes/192.168.0.42:2375', '192.168.0.42:2375']
		]);
		expect(etcd.entries[0]!.leftMs).toBeGreaterThan(60_000);
		expect(etcd.entries[0]!.share).toBeLessThan(1);
		expect(etcd.writers.map(({ machine }) => machine)).toEqual(['laptop']);
		expect(etcd.readers.map(({ machine, how }) => [machine, how])).toEqual([['kv', 'watch']]);
		expect(etcd.entries[0]).toMatchObject({ host: 'node-0', writer: 'laptop' });
		expect(list.entries.map(({ host, writer }) => host + writer)).toEqual(['node-0', 'node-1', 'node-2']);
		expect(hosts.map(({ state }) => state)).toEqual(['listed', 'listed', 'listed']);
		expect(list.readers.map(({ machine, how }) => [machine, how])).toEqual([['swarm', 'once']]);
	});

	test('a decision shows how full each host was, and what the container adds', () => {
		const bench = new ClassicWorld('1.2.5');
		bench.manage();
		for (const name of ['one', 'two']) bench.run('laptop', `docker run -d --name ${name} -m 512m redis`);
		const { rows } = scheduleViewModel(bench.world.view.classic).decision!;
		const loads = rows.map(({ containers, memory, isChosen }) => [
			containers,
			memory?.reserved,
			memory?.wanted,
			isChosen
		]);
		expect(loads.toSorted()).toEqual([
			[0, 0, 512, false],
			[0, 0, 512, true],
			[1, 512, 512, false]
		]);
	});

	test("a host that a new manager has never reached is labelled with its machine's name", () => {
		const bench = new ClassicWorld('1.2.5');
		bench.run('node-1', 'service docker stop');
		bench.manage();
		expect(bench.text('laptop', 'docker info')).toContain('(unknown): 192.168.0.43:2375');
		const model = classicViewModel(bench.world.view, bench.world.sim.now);
		for (const language of ['en', 'zh-CN'] as const) {
			const { rows } = classicText(model, language).tables[1]!;
			expect(rows.map(({ cells }) => cells.slice(0, 3))).toEqual([
				['node-0', '192.168.0.42:2375', 'Healthy'],
				['node-1', '192.168.0.43:2375', 'Pending'],
				['node-2', '192.168.0.44:2375', 'Healthy']
			]);
		}
	});

	test.each(['en', 'zh-CN'] as const)('the text alternatives (%s) match the diagrams', (language) => {
		const alternatives = [
			classicText(classicViewModel(cluster, now()), language),
			scheduleText(scheduleViewModel(classic), language),
			discoveryText(discoveryViewModel(cluster, now()), language)
		];
		const cells = alternatives.flatMap(({ tables }) =>
			tables.flatMap(({ rows }) => rows.map((row) => row.cells.join(' ')))
		);
		for (const { sentence } of alternatives) expect(sentence).not.toBe('');
		expect(alternatives.map(({ tables }) => tables.length)).toEqual([3, 2, 6]);
		expect(cells.some((row) => row.startsWith('node-0 ←'))).toBe(true);
		expect(cells.some((row) => row.includes('/c/docker/swarm/nodes/192.168.0.42:2375'))).toBe(true);
		for (const { tables } of alternatives)
			for (const { head, rows } of tables) for (const row of rows) expect(row.cells.length).toBe(head.length);
	});
});
