// Tests engines of other versions and vendors, and engines behind proxies.
import type { ServerResponse } from 'node:http';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readSwarm } from '../../../src/cli/import/read-swarm.ts';
import { connect, type RealSwarm } from '../../../src/cli/real/connect.ts';
import { hostEndpoint } from '../../../src/cli/real/endpoint.ts';
import { takeSnapshot } from '../../../src/core/lesson/snapshot/snapshot.ts';
import { swarmlab } from '../swarmlab.ts';
import { FakeEngine, html, swarmAnswers } from './fake-engine.ts';

let engine: FakeEngine;
let swarm: RealSwarm | undefined;

beforeEach(async () => {
	engine = await new FakeEngine(swarmAnswers()).open();
});
afterEach(() => {
	swarm?.close();
	engine.close();
});

/** Connects to the fake engine. `states` logs each state that's reported for mgr1's daemon from then on. */
async function watch(): Promise<{ swarm: RealSwarm; states: string[] }> {
	swarm?.close();
	swarm = await connect([hostEndpoint(engine.host)], { everyMs: 20 });
	const states: string[] = [];
	swarm.listen((event) => event.type === 'machine' && event.where === 'mgr1' && states.push(event.daemon));
	return { swarm, states };
}

const seen = ({ view }: RealSwarm): object => {
	const { machines, swarm: facts } = takeSnapshot(view);
	return { up: machines['mgr1']?.up, leader: facts.leader };
};
const HEALTHY = { up: true, leader: 'mgr1' };
const askedFor = (path: string): number => engine.asked.filter((one) => one === path).length;

/** Returns the paths of all arrays and objects in a value. Go sends each of them as null if it's nil. */
function waysIn(value: unknown, way: readonly string[] = []): (readonly string[])[] {
	if (typeof value !== 'object' || value === null) return [];
	if (Array.isArray(value)) return waysIn(value[0], [...way, '0']);
	return Object.entries(value).flatMap(([key, part]) =>
		typeof part === 'object' ? [[...way, key], ...waysIn(part, [...way, key])] : []
	);
}

test('any list or object may be null', async () => {
	// Without these fields, the engine can't be recognised as the leading manager.
	const needed = ['/info Swarm', '/info Swarm Cluster', '/nodes', '/nodes 0 ManagerStatus'];
	const ways = waysIn(swarmAnswers()).filter((way) => way.length > 1 || Array.isArray(swarmAnswers()[way[0]!]));
	const { swarm, states } = await watch();
	let count = 0;
	for (const way of ways.filter((one) => !needed.includes(one.join(' ')))) {
		engine.answers = JSON.parse(JSON.stringify(swarmAnswers())) as Record<string, unknown>;
		const holder = way.slice(0, -1).reduce((part, key) => part[key] as Record<string, unknown>, engine.answers);
		holder[way.at(-1)!] = null;
		await swarm.poll();
		expect({ ...seen(swarm), states, gaps: swarm.gaps }, way.join(' ')).toEqual({ ...HEALTHY, states: [], gaps: [] });
		await expect(readSwarm([hostEndpoint(engine.host)]), way.join(' ')).resolves.toBeDefined();
		count++;
	}
	console.log(`${count} fields were null`);
	expect(count).toBeGreaterThan(100);
});

test('an engine without swarm mode is in no swarm', async () => {
	engine.answers['/info'] = { Name: 'mgr1' };
	expect(takeSnapshot((await watch()).swarm.view).machines['mgr1']).toMatchObject({ up: true, swarm: 'inactive' });
	expect((await swarmlab('import', '--host', engine.host)).stderr).toMatch(/isn't in a swarm\n$/);
});

test.each([
	['an HTML 502', html(502)],
	['an HTML 403', html(403)],
	['a login page', html(200)],
	['a proxy that closes idle connections', (response: ServerResponse) => response.end()],
	['events without their parts', (response: ServerResponse) => response.end('null\n{"Type":"container"}\n')]
])('a machine stays up with %s on /events', async (_, answer) => {
	engine.answers['/events'] = answer;
	const { swarm, states } = await watch();
	await expect.poll(() => askedFor('/events')).toBeGreaterThan(3);
	expect({ ...seen(swarm), states }).toEqual({ ...HEALTHY, states: [] });
});

test.each(['/secrets', '/configs', '/networks', '/swarm', '/swarm/unlockkey', '/tasks', '/containers/json', '/_ping'])(
	'a 403 on %s is reported, and the remaining data is shown',
	async (path) => {
		engine.answers[path] = html(403);
		const { swarm } = await watch();
		expect(seen(swarm)).toEqual(HEALTHY);
		expect(Object.keys(takeSnapshot(swarm.view).services)).toContain('web');
		expect(swarm.gaps).toEqual([`mgr1: GET ${path} (403 Forbidden)`]);
		engine.answers = swarmAnswers();
		await swarm.poll();
		expect(swarm.gaps).toEqual([]);
	}
);

test.each(['/secrets', '/tasks', '/containers/json'])(
	"a proxy's 502 on %s is reported, and the last known data is kept",
	async (path) => {
		const { swarm, states } = await watch();
		const known = (): unknown => {
			const { secrets, tasks } = takeSnapshot(swarm.view);
			return [secrets, tasks.length, swarm.view.machines.get('mgr1')!.containers.size];
		};
		const before = known();
		engine.answers[path] = html(502);
		await swarm.poll();
		expect({ ...seen(swarm), states, known: known() }).toEqual({ ...HEALTHY, states: [], known: before });
		expect(swarm.gaps).toEqual([`mgr1: GET ${path} (502 Bad Gateway)`]);
	}
);

test('a machine stays up if its proxy closes a connection just as we use it again', async () => {
	const used = new WeakSet<object>();
	let closed = 0;
	const once = (answer: unknown) => (response: ServerResponse) => {
		const socket = response.socket!;
		if (used.has(socket)) closed += Number(socket.destroy().destroyed);
		else response.end(JSON.stringify(answer));
		used.add(socket);
	};
	engine.answers = Object.fromEntries(Object.entries(engine.answers).map(([path, answer]) => [path, once(answer)]));
	const { swarm, states } = await watch();
	await swarm.poll();
	expect({ ...seen(swarm), states }).toEqual({ ...HEALTHY, states: [] });
	expect(closed).toBeGreaterThan(0);
});

test('the leader only counts as lost if a manager reports that, not if a proxy refuses the request', async () => {
	const { swarm } = await watch();
	engine.answers['/nodes'] = html(403);
	await swarm.poll();
	expect({ ...seen(swarm), gaps: swarm.gaps }).toEqual({ ...HEALTHY, gaps: ['mgr1: GET /nodes (403 Forbidden)'] });
	engine.answers['/nodes'] = (response: ServerResponse) =>
		response.writeHead(500).end('{"message":"rpc error: code = Unknown desc = The swarm does not have a leader."}');
	await swarm.poll();
	expect({ ...seen(swarm), gaps: swarm.gaps }).toEqual({ up: true, leader: '', gaps: [] });
});

test("a machine is down while its proxy can't reach the engine", async () => {
	const { swarm } = await watch();
	engine.answers = Object.fromEntries(Object.keys(engine.answers).map((path) => [path, html(502)]));
	await swarm.poll();
	expect(seen(swarm)).toMatchObject({ up: false });
	for (const status of [502, 403, 302, 200]) {
		engine.answers['/info'] = html(status);
		for (const command of ['import', 'connect']) {
			const { code, stderr } = await swarmlab(command, '--host', engine.host);
			expect({ code, stderr }).toEqual({
				code: 1,
				stderr: expect.stringMatching(new RegExp(`^[^<\n]*${status}[^<\n]*\n$`))
			});
		}
	}
});

test("import copies a swarm whose secrets and configs it isn't allowed to list", async () => {
	engine.answers['/secrets'] = engine.answers['/configs'] = html(403);
	const { code, stdout, stderr } = await swarmlab('import', '--host', engine.host);
	expect(stderr).toMatch(/GET \/secrets \(403 Forbidden\)[^]*GET \/configs \(403 Forbidden\)/);
	expect({ code, outcome: (JSON.parse(stdout) as { outcome: unknown }).outcome }).toMatchObject({
		code: 0,
		outcome: { services: { web: '1/1' } }
	});
	engine.answers['/services'] = html(403);
	expect((await swarmlab('import', '--host', engine.host)).stderr).toMatch(
		/refuses GET \/services \(403 Forbidden\)\n$/
	);
});
