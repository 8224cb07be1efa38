import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Node } from '../../src/core/api/wire/node.ts';
import type { Service, ServiceSpec } from '../../src/core/api/wire/service.ts';
import { readRecording, type Recording } from '../../src/core/world/recording.ts';
import { World } from '../../src/common/eager-world.ts';
import { machinesOf } from '../../src/cli/import/machines.ts';
import { serviceCommand } from '../../src/cli/import/service-command.ts';
import { runToEnd } from '../../src/cli/run-to-end.ts';
import { Engines } from './real/engines.ts';
import { swarmlab } from './swarmlab.ts';

const folder = mkdtempSync(join(tmpdir(), 'swl-import-'));
const file = join(folder, 'sandbox.json');
/** Simulated engines that listen on sockets, in place of a real swarm. */
const engines = new Engines('2m2w', 1);
let said = '';
let recording: Recording;

const COMMANDS = [
	'docker node update --availability drain --label-add zone=a wrk2',
	'docker swarm update --task-history-limit 2',
	'docker network create -d overlay --attachable --opt encrypted --label a=b back',
	'echo hunter2 | docker secret create --label team=db db-password -',
	`printf 'user: me\\npassword: hunter2\\nit'"'"'s fine' | docker config create app.conf -`,
	`docker service create -d --name web --replicas 2 -p 8080:80 -p published=53,target=53,protocol=udp,mode=host
		--network name=back,alias=front --label com.docker.stack.namespace=shop --container-label "say=it's \\$HOME"
		--env 'TEXT=a "b" c' --env DB_PASSWORD=hunter2 --env DB_PASSWORD_FILE=/run/secrets/db-password
		--secret source=db-password,target=db,mode=0400 --config source=app.conf,target=/etc/app.conf
		--constraint 'node.hostname != mgr1' --placement-pref spread=node.labels.zone
		--limit-memory 200M --reserve-cpu .1 --restart-condition on-failure --restart-max-attempts 7
		--update-parallelism 2 --update-delay 1m30s --update-failure-action rollback --rollback-parallelism 0
		--mount type=volume,source=data,target=/data --stop-grace-period 3s --hostname 'web-{{.Task.Slot}}'
		--log-driver json-file --log-opt max-size=10m --host db:10.0.0.9 nginx:1.27`.replace(/\n\s*/g, ' '),
	`docker service create -d --name api --mode global --health-cmd 'curl -f localhost:3000' --health-interval 2s --health-retries 1
		shop/api:4 serve --token hunter2`.replace(/\n\s*/g, ' ')
];

beforeAll(async () => {
	await engines.open();
	for (const command of COMMANDS) {
		const { code, stderr } = await new Promise<{ code: number; stderr: string }>((settle) =>
			engines.enter((world) => world.run('mgr1', command, settle))
		);
		expect(code, `${command}: ${stderr}`).toBe(0);
	}
	writeFileSync(file, 'an older and longer file '.repeat(10_000), { mode: 0o644 });
	const keep = ['--keep', 'TEXT', '--keep', 'say', '--keep', 'typo'];
	const ended = await swarmlab('import', '--host', engines.host('mgr2'), '--out', file, ...keep);
	expect(ended).toMatchObject({ code: 0, stdout: '' });
	said = ended.stderr;
	recording = readRecording(readFileSync(file, 'utf8'));
}, 120_000);
afterAll(() => {
	engines.close();
	rmSync(folder, { recursive: true, force: true });
});

describe('a sandbox imported from a swarm', () => {
	it('has the same nodes, and services with the same settings', async () => {
		const world = new World(recording);
		world.sim.runUntil(recording.end);
		const specs = (stdout: string): ServiceSpec[] =>
			(JSON.parse(stdout) as { Spec: ServiceSpec }[]).map(({ Spec }) => Spec);
		const inspect = "docker service inspect web api; docker node inspect -f '{{json .Spec}}' wrk1 wrk2";
		const [services = '', nodes] = runToEnd(world, 'mgr1', inspect)!.stdout.split(/(?<=^\]\n)/m);
		const real = await new Promise<string>((settle) =>
			engines.enter((other) => other.run('mgr1', inspect, ({ stdout }) => settle(stdout)))
		);
		const [realServices = '', realNodes] = real.split(/(?<=^\]\n)/m);
		expect(nodes).toBe(realNodes);
		const [web, api] = specs(services);
		const [realWeb, realApi] = specs(realServices);
		/** Normalizes a spec for comparison, because objects get new IDs in the sandbox. */
		const comparable = (spec: ServiceSpec | undefined): unknown =>
			JSON.parse(
				JSON.stringify(spec, (key, value: unknown) =>
					/^(?:Target|SecretID|ConfigID)$/.test(key) && /^\w{25}$/.test(String(value)) ? 'ID' : value
				)
			);
		const { Env = [] } = realWeb!.TaskTemplate.ContainerSpec!;
		Env[Env.indexOf('DB_PASSWORD=hunter2')] = 'DB_PASSWORD=hidden';
		Object.assign(realWeb!.TaskTemplate.ContainerSpec!, { Hosts: ['10.0.0.9 hidden'] });
		realWeb!.Labels = { 'com.docker.stack.namespace': 'hidden' };
		expect(comparable(web)).toEqual(comparable(realWeb));
		expect(api!.TaskTemplate.ContainerSpec).toMatchObject({
			Args: ['serve', '--token', 'hidden'],
			Healthcheck: { Test: ['NONE'] }
		});
		expect(api!.Mode).toEqual(realApi!.Mode);
		expect(recording.outcome!.services).toEqual({ web: '2/2', api: '3/3' });
	});

	it('contains no secret values', () => {
		expect(readFileSync(file, 'utf8')).not.toMatch(/hunter2|SWMTKN/);
		expect(JSON.stringify(recording.inputs)).toContain('docker secret create --label team=hidden db-password -');
		expect(said).toMatch(/^Copied 4 nodes, 2 services, 1 network, 1 config, 1 secret\./);
		expect(said).toMatch(/api has no health check/);
	});

	it('is only readable by its owner, even if the file already existed', () => {
		expect(statSync(file).mode & 0o777).toBe(0o600);
	});

	it('comes with a list of the values that were kept', () => {
		expect(said).toContain('- --keep typo has no effect');
		expect(said.slice(said.indexOf('Also kept')).split('\n').slice(1, -2)).toEqual([
			'- node wrk2: label zone=a',
			'- service web: variable TEXT (as you asked), variable DB_PASSWORD_FILE=/run/secrets/db-password, container label say (as you asked), hostname web-{{.Task.Slot}}, host "10.0.0.9 hidden", log option max-size=10m',
			'- service api: command "serve --token hidden", health command "curl -f localhost:3000"'
		]);
	});

	it('can be the starting state for `exec --from`', async () => {
		const script = join(folder, 'update.txt');
		writeFileSync(
			script,
			"mgr1$ docker service update -q --image nginx:1.28 web\nmgr1$ docker service ls --format '{{.Name}} {{.Image}}'\n"
		);
		const { code, stdout } = await swarmlab('exec', '--from', file, script);
		expect({ code, stdout }).toMatchObject({ code: 0, stdout: expect.stringMatching(/\nweb nginx:1\.28\n/) });
		expect(await swarmlab('exec', '--from', file, '--cluster', '3m', script)).toMatchObject({ code: 2 });
	});

	it("can't be created without a manager", async () => {
		expect(await swarmlab('import')).toMatchObject({ code: 2, stderr: expect.stringMatching(/--host or --context/) });
		const refused = await swarmlab('import', '--host', engines.host('wrk1'));
		expect(refused).toMatchObject({ code: 1, stderr: expect.stringMatching(/wrk1 .*is a worker/) });
	});
});

it('renames machines in constraints, regardless of whitespace', () => {
	const blanks = ' '.repeat(100_000);
	const command = (constraint: string): string => {
		const TaskTemplate = { ContainerSpec: { Image: 'nginx' }, Placement: { Constraints: [constraint] } };
		const service = { Spec: { Name: 'web', Mode: { Global: {} }, TaskTemplate }, Endpoint: {} } as Service;
		const machines = new Map([['abc', 'db-1']]).set('DB_1.example.com', 'db-1');
		return serviceCommand(service, { machines, networks: new Map(), images: new Map() });
	};
	// A backtracking regex would take days on this input.
	expect(command(`node.id ==${blanks}a\nb`)).toContain('a\nb');
	expect(command(` node.id${blanks}!= abc `)).toContain("--constraint 'node.hostname != db-1'");
	// Swarm compares both the key and the value case-insensitively.
	expect(command('Node.Hostname==db_1.example.com')).toContain("--constraint 'node.hostname == db-1'");
	expect(command('node.labels.id == abc')).toContain("--constraint 'node.labels.id == abc'");
});

it('maps nodes to simulated machines, whatever their names, addresses and versions', () => {
	const node = (ID: string, Hostname: string, Addr: string, State: 'ready' | 'down', isManager = false): Node => ({
		ID,
		Version: { Index: 1 },
		CreatedAt: `2026-01-0${ID}T00:00:00Z`,
		UpdatedAt: '2026-01-01T00:00:00Z',
		Spec: { Labels: null },
		Description: {
			Hostname,
			Platform: {},
			Resources: { NanoCPUs: 4e9, MemoryBytes: 8e9 },
			Engine: { EngineVersion: '24.0.7', Labels: { disk: 'ssd' } },
			TLSInfo: {}
		},
		Status: { State, Addr },
		...(isManager && { ManagerStatus: { Leader: true, Addr: '10.1.7.5:2377' } })
	});
	const { shape, era, notes, nodes } = machinesOf([
		node('1', 'DB_1.example.com', '10.1.7.20', 'down'),
		node('2', '10-1-7-9', '10.1.7.9', 'ready'),
		node('3', 'DB_1.example.com', '10.1.7.20', 'ready'),
		node('4', 'ip-boss', '0.0.0.0', 'ready', true)
	]);
	expect(shape.network).toBe('10.1.7.');
	expect(shape.machines.map(({ name, role, host }) => [name, role, host])).toEqual([
		['ip-boss', 'manager', 5],
		['node-10-1-7-9', 'worker', 9],
		['db-1', 'worker', 20]
	]);
	expect(shape.machines[0]).toMatchObject({ labels: ['disk=ssd'], cpus: 4, memoryBytes: 8e9 });
	expect(nodes.get('db-1')!.ID).toBe('3');
	expect(era).toBe('28.2');
	expect(notes.join('\n')).toMatch(/DB_1\.example\.com is called db-1[^]*24\.0\.7/);
});
