import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { connect as dial, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { takeSnapshot, type Snapshot } from '../../../src/core/lesson/snapshot/snapshot.ts';
import { connect, type RealSwarm } from '../../../src/cli/real/connect.ts';
import { contextEndpoint, hostEndpoint } from '../../../src/cli/real/endpoint.ts';
import { Engines } from './engines.ts';

const engines = new Engines('3m2w');
const MACHINES = ['mgr1', 'mgr2', 'mgr3', 'wrk1', 'wrk2'];
let swarm: RealSwarm;

beforeAll(async () => {
	await engines.open();
	swarm = await connect(
		MACHINES.map((name) => hostEndpoint(engines.host(name))),
		{ everyMs: 100 }
	);
});
afterAll(() => {
	swarm.close();
	engines.close();
});

/** Reduces a snapshot to the fields that Docker's API exposes, dropping timestamps and the Raft term. */
function revealed({ machines, swarm: { term, ...rest }, nodes, services, secrets, configs, tasks }: Snapshot): unknown {
	const withoutTimes = ({ since, created, fewest, ...facts }: Record<string, unknown>): unknown => facts;
	const each = (all: object): unknown =>
		Object.fromEntries(Object.entries(all).map(([name, facts]) => [name, withoutTimes(facts)]));
	return {
		machines: each(machines),
		swarm: rest,
		nodes: each(nodes),
		services: each(services),
		secrets,
		configs,
		tasks: tasks.map((task) => withoutTimes(task)).sort((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1))
	};
}

/** Waits until the cluster state polled through Docker's API matches the simulation's own state. */
async function expectSameFacts(): Promise<void> {
	await vi.waitFor(
		async () => {
			await swarm.poll();
			expect(revealed(takeSnapshot(swarm.view))).toEqual(revealed(takeSnapshot(engines.world.view)));
		},
		{ timeout: 90_000, interval: 50 }
	);
}

test("the state read from the API matches the simulation's own trace", async () => {
	await expectSameFacts();
	const created = await swarm.run(
		'mgr1',
		'docker service create -q --name web --replicas 4 -p 80:80 nginx && echo s | docker secret create key -'
	);
	expect(created).toMatchObject({ code: 0, stderr: '' });
	await expectSameFacts();
	expect(takeSnapshot(swarm.view).services['web']).toMatchObject({ running: 4, ports: [80] });
	expect((await swarm.run('mgr2', 'docker service update -q --replicas 2 --image httpd web')).code).toBe(0);
	await expectSameFacts();
	expect((await swarm.run('mgr2', 'docker service rm web')).code).toBe(0);
	await expectSameFacts();
	expect(takeSnapshot(swarm.view).services).toEqual({});
});

test('detects a lost manager, a new leader and a lost quorum', async () => {
	const leader = swarm.view.leader()!.machine;
	engines.enter((world) => world.fault(`stop ${leader}`));
	await expect.poll(() => swarm.view.leader()?.machine ?? leader).not.toBe(leader);
	await expect.poll(() => takeSnapshot(swarm.view).swarm).toMatchObject({ quorum: true, managers: 3, reachable: 2 });
	expect(takeSnapshot(swarm.view).machines[leader]!.up).toBe(false);
	const second = swarm.view.leader()!.machine;
	engines.enter((world) => world.fault(`stop ${second}`));
	await expect.poll(() => takeSnapshot(swarm.view).swarm).toMatchObject({ quorum: false, leader: '', managers: 3 });
	engines.enter((world) => {
		world.fault(`start ${leader}`);
		world.fault(`start ${second}`);
	});
	await expect.poll(() => takeSnapshot(swarm.view).swarm).toMatchObject({ quorum: true, reachable: 3 });
});

test('a command that follows a restart comes after it, even if no poll was in between', async () => {
	const seldom = await connect([hostEndpoint(engines.host('wrk2'))], { everyMs: 600_000 });
	const isUp = (view: RealSwarm['view']): boolean => takeSnapshot(view).machines['wrk2']!.up;
	try {
		await engines.fault('stop wrk2');
		await expect.poll(() => isUp(seldom.view)).toBe(false);
		await engines.fault('start wrk2');
		await expect.poll(() => isUp(swarm.view) && isUp(engines.world.view)).toBe(true);
		const types: string[] = [];
		seldom.listen(({ type }) => ['machine', 'command'].includes(type) && types.push(type));
		await seldom.run('wrk2', 'true');
		expect(types).toEqual(['machine', 'command']);
	} finally {
		seldom.close();
	}
});

test('one manager is enough to list all nodes, and unavailable details keep their defaults', async () => {
	const alone = await connect([hostEndpoint(`boss=${engines.host('mgr1')}`)]);
	try {
		const { nodes, swarm: facts, machines } = takeSnapshot(alone.view);
		expect(Object.keys(nodes).sort()).toEqual(['boss', 'mgr2', 'mgr3', 'wrk1', 'wrk2']);
		expect(facts).toMatchObject({ managers: 3, quorum: true, term: 0 });
		expect(machines['wrk1']).toMatchObject({ up: true, swarm: 'active', manager: false, ports: [] });
	} finally {
		alone.close();
	}
});

test('records programs with their arguments and exit codes, however they were started', async () => {
	const ran: [string, number][] = [];
	swarm.sim.observer = {
		started: ({ argv }) => {
			const line = [argv[0]!.replace(/.*\//, ''), ...argv.slice(1)].join(' ');
			return (code) => ran.push([line, code]);
		},
		listening: () => {}
	};
	const line =
		'for n in mgr1 "no such node"; do docker node inspect -f "{{.ID}}" "$n" | cat; done; sh -c "docker info -f x >/dev/null"; exit 3';
	const { code, stderr } = await swarm.run('mgr1', line);
	expect(code).toBe(3);
	// Debian 12's client, 20.10, puts "Status: " before the error.
	expect(stderr).toMatch(/^(Status: )?Error.*no such node.*\n$/i);
	await expect
		.poll(() => ran.map(([text]) => text).sort())
		.toEqual(
			[
				'cat ',
				'cat ',
				'docker info -f x',
				'docker node inspect -f {{.ID}} mgr1',
				'docker node inspect -f {{.ID}} no such node',
				`sh -c docker info -f x >/dev/null`
			]
				.map((text) => text.trim())
				.sort()
		);
	expect(ran).toContainEqual(['docker node inspect -f {{.ID}} no such node', 1]);
	swarm.sim.observer = undefined;
});

test('^C ends a program that goes on forever', async () => {
	const { stdout } = await swarm.run('mgr1', 'echo first; sleep 1000; echo never', { typed: ['^C'] });
	expect(stdout).toBe('first\n');
});

test('connects to engines through Docker contexts, also with TLS', async () => {
	const folder = join(engines.dir, 'docker');
	const tls = join(folder, 'pem');
	mkdirSync(tls, { recursive: true });
	const [key, cert] = [join(tls, 'key.pem'), join(tls, 'cert.pem')];
	execFileSync(
		'openssl',
		[
			'req',
			'-x509',
			'-newkey',
			'rsa:2048',
			'-nodes',
			'-keyout',
			key,
			'-out',
			cert,
			'-days',
			'2',
			'-subj',
			'/CN=localhost',
			'-addext',
			'subjectAltName=DNS:localhost'
		],
		{ stdio: 'ignore' }
	);
	const [keyPem, certPem] = [readFileSync(key, 'utf8'), readFileSync(cert, 'utf8')];
	const server = createServer({ key: keyPem, cert: certPem, ca: certPem, requestCert: true }, (socket) => {
		const engine = dial(engines.host('mgr2').slice('unix://'.length));
		socket
			.on('error', () => engine.destroy())
			.pipe(engine)
			.on('error', () => socket.destroy())
			.pipe(socket);
	});
	await new Promise<void>((resolve) => server.listen(0, 'localhost', resolve));
	const Host = `tcp://localhost:${(server.address() as AddressInfo).port}`;
	const id = createHash('sha256').update('far').digest('hex');
	const place = (kind: string, ...more: string[]): string => {
		const path = join(folder, 'contexts', kind, id, ...more);
		mkdirSync(path, { recursive: true });
		return path;
	};
	writeFileSync(join(place('meta'), 'meta.json'), JSON.stringify({ Name: 'far', Endpoints: { docker: { Host } } }));
	const pems = place('tls', 'docker');
	for (const [name, pem] of Object.entries({ ca: certPem, cert: certPem, key: keyPem }))
		writeFileSync(join(pems, `${name}.pem`), pem);
	const environment = { DOCKER_CONFIG: folder };
	const far = await connect([contextEndpoint('far', environment)]);
	expect(far.machines).toEqual([{ name: 'far', host: Host, isShellLocal: true }]);
	expect((await far.run('far', 'docker info -f "{{.Name}}"')).stdout).toBe('mgr2\n');
	far.close();
	server.close();
	expect(() => contextEndpoint('near', environment)).toThrow(/no Docker context called `near`/);
});

test('connects over ssh to an engine, and to a shell on its machine', async () => {
	const programs = join(engines.dir, 'bin');
	mkdirSync(programs);
	// A fake ssh that runs the arguments after the hostname locally.
	const ssh = `#!/bin/bash
while [ "$1" != -- ]; do shift; done
shift 2
DOCKER_HOST=${engines.host('wrk1')} exec bash -c "$*"
`;
	writeFileSync(join(programs, 'ssh'), ssh);
	chmodSync(join(programs, 'ssh'), 0o755);
	vi.stubEnv('PATH', `${programs}:${process.env['PATH']}`);
	const far = await connect([hostEndpoint('ssh://me@far:22')]);
	expect(far.machines).toEqual([{ name: 'wrk1', host: 'ssh://me@far:22', isShellLocal: false }]);
	expect((await far.run('wrk1', `docker info -f '{{.Name}}'`)).stdout).toBe('wrk1\n');
	far.close();
	vi.unstubAllEnvs();
});

test('names an unreachable engine in the error', async () => {
	const nowhere = hostEndpoint(`unix://${engines.dir}/nobody.sock`);
	await expect(connect([hostEndpoint(engines.host('mgr1')), nowhere])).rejects.toThrow(/can't reach .*nobody\.sock/);
	const twice = [engines.host('mgr1'), `mgr1=${engines.host('mgr2')}`].map((text) => hostEndpoint(text));
	await expect(connect(twice)).rejects.toThrow(/two machines are called mgr1/);
	for (const text of ['http://x', 'mgr1', 'ssh://-oProxyCommand=x', 'unix://', 'tcp://'])
		expect(() => hostEndpoint(text), text).toThrow(/isn't the address of an engine/);
});
