import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** An engine's responses by path: either JSON, or a function that writes the response. */
export type Answers = Record<string, unknown>;

/** An engine with scripted responses, including ones that a simulated engine would never give. */
export class FakeEngine {
	readonly dir = mkdtempSync(join(tmpdir(), 'swl-fake-'));
	readonly socket = join(this.dir, 'engine.sock');
	readonly host = `unix://${this.socket}`;
	/** The paths of all requests. */
	readonly asked: string[] = [];
	readonly server = createServer(({ url = '' }, response) => {
		const path = url.replace(/\?.*/, '');
		const answer = this.answers[path];
		this.asked.push(path);
		if (typeof answer === 'function') answer(response);
		else if (path.endsWith('/events')) response.flushHeaders();
		else if (answer === undefined) response.writeHead(404).end('{"message":"page not found"}');
		else response.end(JSON.stringify(answer));
	});

	constructor(public answers: Answers) {}

	async open(): Promise<this> {
		await new Promise<void>((resolve) => this.server.listen(this.socket, resolve));
		return this;
	}

	close(): void {
		this.server.close();
		this.server.closeAllConnections();
		rmSync(this.dir, { recursive: true, force: true });
	}
}

/** Responds with an HTML error page, like a proxy in front of the engine. */
export const html =
	(status: number) =>
	(response: ServerResponse): void =>
		void response
			.writeHead(status, { 'content-type': 'text/html' })
			.end(`<html>\n<body><h1>${status}</h1></body>\n</html>\n`);

const base64 = (text: string): string => Buffer.from(text).toString('base64');
const VARIABLES = 'DB_PASS APP_KEY DATABASE_URL DB_HOST PORT LOG_LEVEL KEY_FILE POSTGRES_PASSWORD'.split(' ');
const AT = '2026-01-01T00:00:00Z';
const meta = (ID: string): object => ({ ID, Version: { Index: 1 }, CreatedAt: AT, UpdatedAt: AT });

/**
 * Returns the responses of a swarm with one manager and one object of each kind.
 * @param text supplies the value of each free-text field
 */
export function swarmAnswers(text: (field: string) => string = () => 'text'): Answers {
	const pairs = (field: string): Record<string, string> => ({ note: text(field), 'db.pass': text(field) });
	const driver = (Name: string, field: string): object => ({ Name, Options: pairs(field) });
	const file = (Name: string): object => ({ Name, UID: '0', GID: '0', Mode: 0o444 });
	const words = (field: string): string[] => [
		...[text(field), '--requirepass', text(field), '-a', text(field), `-p${text(field)}`, `--token=${text(field)}`],
		...['--port', text(field), '-h', text(field), `KEY=${text(field)}`]
	];
	const task = (Image: string, more: object = {}, log: object = driver('json-file', 'log options')): object => ({
		ContainerSpec: {
			Image,
			Labels: pairs('container labels'),
			Env: [
				...VARIABLES.map((name) => `${name}=${text('environment')}`),
				// A stack file produces this if it mixes the list and map syntax for variables.
				`DB_PASS: ${text('variable without =')}`,
				// An env file produces this if it contains a multi-line key.
				`Key${text('variable without =').replaceAll('=', '')}==`
			],
			Hostname: text('hostname'),
			Dir: text('working directory'),
			User: text('user'),
			Groups: [text('groups')],
			Hosts: [`10.0.0.9 ${text('hosts')}`],
			DNSConfig: { Nameservers: ['10.0.0.53'], Search: [text('DNS search')], Options: [text('DNS options')] },
			Sysctls: { 'kernel.domainname': text('sysctls') },
			Privileges: {
				CredentialSpec: { File: text('credential spec'), Registry: text('credential spec') },
				SELinuxContext: { User: text('SELinux'), Level: text('SELinux') }
			},
			Mounts: [
				{ Type: 'bind', Source: `/srv/${text('bind source')}`, Target: '/srv' },
				{ Type: 'volume', Source: `share/${text('volume source')}`, Target: '/share' },
				{
					Type: 'volume',
					Source: 'data',
					Target: '/data',
					VolumeOptions: { Labels: pairs('volume labels'), DriverConfig: driver('local', 'volume options') }
				}
			],
			Secrets: [{ File: file('key'), SecretID: 'secret1', SecretName: 'key' }],
			Configs: [{ File: file('/etc/app.conf'), ConfigID: 'config1', ConfigName: 'app.conf' }],
			...more
		},
		Resources: {
			Limits: {},
			Reservations: { GenericResources: [{ NamedResourceSpec: { Kind: 'gpu', Value: text('resources') } }] }
		},
		Placement: { Constraints: ['node.labels.zone == east'], Preferences: [] },
		Networks: [{ Target: 'network1', Aliases: ['front'], DriverOpts: pairs('attachment options') }],
		LogDriver: log,
		ForceUpdate: 0
	});
	const ports = [{ Name: text('port name'), Protocol: 'tcp', TargetPort: 80, PublishedPort: 8080 }];
	const service = (Name: string, TaskTemplate: object, Ports: object[] = []): object => {
		const Spec = {
			Name,
			Labels: { ...pairs('service labels'), [`users:${text('label without =')}`]: '' },
			TaskTemplate,
			Mode: { Replicated: { Replicas: 1 } }
		};
		return {
			...meta(`${Name}1`),
			Spec: { ...Spec, EndpointSpec: { Ports } },
			PreviousSpec: Spec,
			Endpoint: { Spec: {}, Ports, VirtualIPs: [{ NetworkID: 'network1', Addr: '10.0.1.2/24' }] },
			UpdateStatus: { State: 'rollback_started', Message: text('update message') }
		};
	};
	const web = task(
		'nginx:1.27',
		{ Healthcheck: { Test: ['CMD-SHELL', `curl -H '${text('health')}' ${text('health')}`] } },
		{ Name: 'splunk', Options: { 'splunk-token': text('log options'), 'splunk-url': text('log options') } }
	);
	const log = { Name: 'json-file', Options: { tag: text('log options') } };
	const Spec = {
		Name: 'default',
		Labels: pairs('swarm labels'),
		Orchestration: {},
		CAConfig: {
			ExternalCAs: [{ URL: text('external CA'), Options: pairs('external CA'), CACert: text('external CA') }],
			SigningCAKey: text('signing key')
		},
		TaskDefaults: { LogDriver: driver('splunk', 'default log options') },
		EncryptionConfig: { AutoLockManagers: true }
	};
	const network = {
		Name: 'back',
		Id: 'network1',
		Created: AT,
		Scope: 'swarm',
		Driver: 'overlay',
		IPAM: { Options: pairs('IPAM options'), Config: [{ Subnet: '10.0.1.0/24' }] },
		Options: { ...pairs('network options'), encrypted: text('network options') },
		Labels: pairs('network labels')
	};
	return {
		'/_ping': 'OK',
		'/info': {
			Name: 'mgr1',
			ServerVersion: '28.2.2',
			LoggingDriver: 'json-file',
			Labels: [`note=${text('engine labels')}`],
			HttpProxy: text('proxy'),
			RegistryConfig: { Mirrors: [text('registry')] },
			Swarm: {
				NodeID: 'node1',
				NodeAddr: '10.0.0.1',
				LocalNodeState: 'active',
				ControlAvailable: true,
				Error: text('swarm error'),
				Cluster: { ...meta('swarm1'), Spec }
			}
		},
		'/swarm': { ...meta('swarm1'), Spec, JoinTokens: { Worker: text('tokens'), Manager: text('tokens') } },
		'/swarm/unlockkey': { UnlockKey: text('unlock key') },
		'/nodes': [
			{
				...meta('node1'),
				Spec: { Name: text('node name'), Labels: { ...pairs('node labels'), zone: 'east' }, Availability: 'active' },
				Description: {
					Hostname: 'mgr1',
					Resources: { NanoCPUs: 2e9, MemoryBytes: 4e9 },
					Engine: { EngineVersion: '28.2.2', Labels: pairs('engine labels') }
				},
				Status: { State: 'ready', Addr: '10.0.0.1', Message: text('node message') },
				ManagerStatus: { Leader: true, Reachability: 'reachable', Addr: '10.0.0.1:2377' }
			},
			{
				...meta('node2'),
				Spec: { Labels: {} },
				Description: { Hostname: 'wrk1', Resources: {}, Engine: { EngineVersion: '28.2.2' } },
				Status: { State: 'ready', Addr: '10.0.0.2' }
			}
		],
		'/services': [
			service('web', web, ports),
			service('db', task('postgres:16', { Healthcheck: { Test: ['CMD', 'pg_isready', ...words('health')] } }, log)),
			service(
				'cache',
				task('redis', { Command: ['redis-server', ...words('command')], Args: words('arguments') }, log)
			),
			service('job', task('alpine', { Args: ['sh', '-c', `echo ${text('script')}; ${text('script')}`] }, log))
		],
		'/tasks': ['node1', 'node2'].map((NodeID, i) => ({
			...meta(`task${i}`),
			Labels: pairs('task labels'),
			Spec: web,
			ServiceID: 'web1',
			Slot: i + 1,
			NodeID,
			DesiredState: 'running',
			Status: {
				State: 'failed',
				Message: text('task message'),
				Err: `starting container failed: ${text('task error')}: permission denied`,
				ContainerStatus: { ContainerID: `container${i}`, ExitCode: 1 }
			},
			NetworksAttachments: [{ Network: { ID: 'network1', Spec: network }, Addresses: ['10.0.1.3/24'] }]
		})),
		'/networks': [network],
		'/networks/ingress': {
			...network,
			Services: { web: { Ports: ['Target: 80, Publish: 8080'], Tasks: [{ Name: 'web.1.task0' }] } }
		},
		'/secrets': [
			{
				...meta('secret1'),
				Spec: { Name: 'key', Labels: pairs('secret labels'), Driver: driver('vault', 'secret options') }
			}
		],
		'/configs': [
			{
				...meta('config1'),
				Spec: {
					Name: 'app.conf',
					Labels: pairs('config labels'),
					Data: base64(`<password>${text('config')}</password>\nkey: |\n  ${text('config')}\n{{ env "DB_PASS" }}`),
					Templating: driver('golang', 'template options')
				}
			},
			{
				...meta('config2'),
				Spec: {
					Name: 'haproxy.cfg',
					Labels: {},
					Data: base64(
						`listen ${text('config')}\n bind :80\n stats uri /${text('config')}\n server ${text('config')} web:80\n`
					)
				}
			}
		],
		'/containers/json': [
			{
				Id: 'container0',
				Names: ['/web.1.task0'],
				Image: 'nginx:1.27',
				Command: text('container command'),
				State: 'running',
				Status: 'Up 2 minutes',
				Ports: [],
				Labels: { ...pairs('container labels'), 'com.docker.swarm.service.id': 'web1' }
			}
		]
	};
}
