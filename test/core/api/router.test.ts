import { describe, expect, test } from 'vitest';
import { ChunkStream } from '../../../src/core/api/chunk-stream.ts';
import { v1_12_0_rc1 } from '../../../src/core/era/v1.12.0-rc1.ts';
import { serviceSpecFromApi } from '../../../src/core/engine/cluster/convert/service.ts';
import { SwarmError } from '../../../src/core/swarm/swarm.ts';
import { bench } from './fake-swarm.ts';
import { exchanges, recordedEra } from './recorded-bodies.ts';

const NO_META = { version: { index: 1 }, createdAt: '', updatedAt: '' };

const NOT_IN_SWARM =
	'This node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again.';

describe('version and path', () => {
	test('HEAD /_ping has no body, and its headers give the version, platform and swarm status', () => {
		const response = bench().ask({ method: 'HEAD', path: '/_ping' });
		expect(response.status).toBe(200);
		expect(response.body).toBeUndefined();
		expect(response.headers).toMatchObject({
			'Api-Version': '1.50',
			'Docker-Experimental': 'false',
			Ostype: 'linux',
			Server: 'Docker/28.2.2 (linux)',
			Swarm: 'active/manager'
		});
	});

	test('the recorded engine answers a ping with exactly the recorded headers', () => {
		const { headers } = bench({ era: recordedEra }).ask({ method: 'HEAD', path: '/_ping' });
		const { 'Cache-Control': cache, Pragma: pragma, ...rest } = headers;
		expect([cache, pragma]).toEqual(['no-cache, no-store, must-revalidate', 'no-cache']);
		expect(rest).toEqual({
			'Api-Version': '1.41',
			'Content-Type': 'text/plain; charset=utf-8',
			'Docker-Experimental': 'false',
			Ostype: 'linux',
			Server: 'Docker/20.10.24+dfsg1 (linux)'
		});
	});

	test.each([
		['/v1.51/info', 'client version 1.51 is too new. Maximum supported API version is 1.50'],
		[
			'/v1.23/info',
			'client version 1.23 is too old. Minimum supported API version is 1.24, please upgrade your client to a newer version'
		]
	])('%s is refused', (path, message) => {
		const { status, body } = bench().ask({ path });
		expect(status).toBe(400);
		// Clients with an API version before 1.24 get errors as plain text.
		expect(body).toEqual(path.startsWith('/v1.23/') ? `${message}\n` : { message });
	});

	test('engine 1.12 has its own error message for a client that is too new', () => {
		expect(bench({ era: v1_12_0_rc1 }).ask({ path: '/v1.25/info' }).body).toEqual({
			message: 'client is newer than server (client API version: 1.25, server API version: 1.24)'
		});
	});

	test.each(['/v1.50/nosuch', '/nosuch', '/v1.50/services/x/y/z'])('%s returns "page not found"', (path) => {
		expect(bench().ask({ path })).toMatchObject({ status: 404, body: { message: 'page not found' } });
	});

	test('engine 1.12 has no endpoint for secrets, which came with API 1.25', () => {
		expect(bench({ era: v1_12_0_rc1 }).call('GET /secrets').body).toEqual({ message: 'page not found' });
	});

	test("an unsupported endpoint says that it isn't simulated", () => {
		expect(bench().call('POST /session')).toMatchObject({
			status: 501,
			body: { message: 'POST /session is not modelled' }
		});
	});

	test('list endpoints accept both filter formats', () => {
		const { call } = bench();
		const text = (filters: unknown) => `GET /nodes?filters=${encodeURIComponent(JSON.stringify(filters))}`;
		expect(call(text({ role: { foo: true } })).body).toEqual({ message: "Invalid role filter: 'foo'" });
		expect(call(text({ role: ['foo'] })).body).toEqual({ message: "Invalid role filter: 'foo'" });
		expect(call(text({ foo: ['bar'] }))).toMatchObject({ status: 400, body: { message: "invalid filter 'foo'" } });
	});

	test('an update without a version says what is missing', () => {
		expect(bench().call('POST /nodes/x/update', {}).body).toEqual({
			message: 'invalid node version \'\': strconv.ParseUint: parsing "": invalid syntax'
		});
	});
});

describe('errors match the recordings', () => {
	const refusals = {
		none: undefined,
		notManager: new SwarmError('docker', NOT_IN_SWARM),
		noLeader: new SwarmError(
			'Unknown',
			"The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online."
		),
		deadline: new SwarmError('DeadlineExceeded', 'context deadline exceeded')
	};

	/** Patterns for errors that the router and the cluster backend produce themselves, so a fake swarm can reproduce them. */
	const OURS = [
		/^\S+ not found$/,
		/^(service|node|secret|config|task|network) \S+ not found$/,
		/^Invalid filter /,
		/^Invalid (role|membership|desired-state) filter/,
		/^invalid (Role|Availability|RestartCondition|resolution mode)/,
		/^unrecognized update /,
		/^tail value must be/,
		/^plugin /
	];

	test('the swarm endpoints reproduce the status and message of every recorded error', () => {
		let count = 0;
		const seen = new Set<string>();
		for (const exchange of exchanges()) {
			if (exchange.status < 400 || exchange.method === 'HEAD') continue;
			if (!/^\/(services|nodes|tasks|secrets|configs|networks|swarm|plugins)/.test(exchange.path)) continue;
			// Skip requests that are validated by SwarmKit or the engine's network code, because this test includes neither.
			if (/^\/(swarm\/(init|join|leave|update|unlock)|networks\/(create|.*\/connect))/.test(exchange.path)) continue;
			const { message } = JSON.parse(exchange.body) as { message: string };
			const [, refusal] =
				Object.entries(refusals).find(([, error]) => error?.text === message) ??
				(OURS.some((pattern) => pattern.test(message)) ? ['none', undefined] : ['', null]);
			if (refusal === null) continue;
			const line = `${exchange.method} ${exchange.path}${exchange.query === '' ? '' : `?${exchange.query}`}`;
			if (seen.has(`${line} ${message}`)) continue;
			seen.add(`${line} ${message}`);
			const { call, swarm } = bench({ era: recordedEra });
			swarm.refusal = refusal;
			// Listing tasks first looks up the service in the filter, so that service must exist.
			const service = /%22service%22%3A%7B%22(\w{25})%22/.exec(exchange.query)?.[1];
			if (service !== undefined) {
				const spec = serviceSpecFromApi({ Name: 'web', Labels: {}, TaskTemplate: { ForceUpdate: 0 }, Mode: {} });
				swarm.tables.service.push({ id: service, meta: NO_META, spec });
			}
			const request = exchange.requestBody === '' ? undefined : JSON.parse(exchange.requestBody);
			const response = call(line, request);
			expect(`${response.status} ${(response.body as { message: string }).message}`, line).toBe(
				`${exchange.status} ${message}`
			);
			count++;
		}
		console.log(`${count} recorded refusals`);
		expect(count).toBeGreaterThan(60);
	});

	test('a worker cannot create an overlay network', () => {
		const { call, swarm } = bench({ era: recordedEra });
		swarm.state = { ...swarm.state, controlAvailable: false };
		expect(call('POST /networks/create', { Name: 'foo', Driver: 'overlay' })).toMatchObject({
			status: 403,
			body: {
				message: 'Cannot create a multi-host network from a worker node. Please create the network from a manager node.'
			}
		});
	});

	test('creating an overlay network outside a swarm fails with status 500, as recorded', () => {
		const { call, swarm } = bench({ era: recordedEra });
		swarm.state = { ...swarm.state, localNodeState: 'inactive', controlAvailable: false };
		swarm.refusal = refusals.notManager;
		expect(call('POST /networks/create', { Name: 'foo', Driver: 'overlay' })).toMatchObject({
			status: 500,
			body: { message: NOT_IN_SWARM }
		});
	});
});

describe('the trace', () => {
	test('records each request and response, except for pings and polling', () => {
		const { ask, call, sim } = bench();
		ask({ method: 'HEAD', path: '/_ping' });
		call('GET /services', undefined, { 'X-Swarmlab-Poll': '1' });
		call('GET /services/nosuch');
		expect(sim.trace.retained.map(({ type, seq, t, cause, ...rest }) => ({ type, ...rest }))).toEqual([
			{ type: 'api.request', where: 'mgr1', id: 3, method: 'GET', path: '/v1.50/services/nosuch' },
			{ type: 'api.response', where: 'mgr1', id: 3, status: 404, method: 'GET', path: '/v1.50/services/nosuch' }
		]);
	});
});

describe('a daemon that dies', () => {
	test('closes the connection of a request in flight', () => {
		const daemon = { end: () => {} };
		const { ask, sim } = bench({
			scope: (sim) => {
				const scope = sim.root.child('dockerd');
				daemon.end = () => scope.end();
				return scope;
			},
			backend: {
				system: {
					*info() {
						yield { call: 'sleep', ms: 10_000 };
						return {};
					}
				} as never
			}
		});
		sim.after(1_000, () => daemon.end());
		expect(ask({ path: '/v1.50/info' })).toEqual({
			status: 0,
			headers: {},
			body: 'error during connect: Get "http://%2Fvar%2Frun%2Fdocker.sock/v1.50/info": EOF'
		});
		expect(ask({ path: '/v1.50/info' })).toEqual({ status: 0, headers: {} });
	});

	test('ends its open response streams', () => {
		const events = new ChunkStream();
		const daemon = { end: () => {} };
		const { api, sim } = bench({
			scope: (sim) => {
				const scope = sim.root.child('dockerd');
				daemon.end = () => scope.end();
				return scope;
			},
			backend: {
				system: {
					*events() {
						return events;
					}
				} as never
			}
		});
		const read: string[] = [];
		sim.root.spawn(
			(function* () {
				const { stream } = yield* api({ method: 'GET', path: '/v1.50/events' });
				for (;;) {
					const chunk = yield* stream!.read();
					if (!chunk) break;
					read.push(chunk.text);
				}
				read.push('end');
				return 0;
			})(),
			{ name: 'docker events' }
		);
		sim.after(5, () => events.pushJson({ Type: 'container' }));
		sim.after(10, () => daemon.end());
		sim.runUntil(20);
		expect(read).toEqual(['{"Type":"container"}\n', 'end']);
	});
});

test('the engine cancels a request when its client does', () => {
	let finished = false;
	const { api, sim } = bench({
		scope: (sim) => sim.root.child('dockerd'),
		backend: {
			system: {
				*info() {
					yield { call: 'sleep', ms: 10_000 };
					finished = true;
					return {};
				}
			} as never
		}
	});
	const client = sim.root.spawn(
		(function* () {
			yield* api({ method: 'GET', path: '/v1.50/info' });
			return 0;
		})(),
		{ name: 'docker info' }
	);
	sim.after(100, () => client.kill('SIGINT'));
	sim.runUntil(60_000);
	expect([client.code, finished]).toEqual([130, false]);
});
