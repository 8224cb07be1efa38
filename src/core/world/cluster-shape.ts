import type { ScriptedImage } from '../images/scripted/scripted-image.ts';
import { ERA_IDS, type EraId } from '../era/era.ts';
import { isIpAddress } from '../sim/net/ip-address.ts';
import { isPublicAddress } from '../sim/net/uplink.ts';
import { systemNamed, type SystemName } from '../linux/systems.ts';

export type { ScriptedImage };

/** Maximum number of managers. More than seven would only slow Raft down. */
export const MANAGERS_MAX = 7;
export const WORKERS_MAX = 200;
/** Valid machine names. Lessons and scripts apply stricter rules. */
export const MACHINE_NAME = /^[a-z\d][\w.-]{0,63}$/i;

/** The time that the drill and new sandboxes assume an unknown program takes to start listening. */
export const UNKNOWN_START_MS = 3000;

/** The initial configuration of a simulated cluster. */
export interface ClusterShape {
	machines: MachineShape[];
	/** If true, the machines form a swarm before the first input. */
	formed: boolean;
	/** The first three octets of the machines' addresses, e.g. '10.0.0.'. */
	network: string;
	/** Additional images that a lesson adds to the registry. */
	images?: ScriptedImage[];
	/** The version of standalone Swarm to install, if any. This also enables Docker's hosted discovery service. */
	classic?: 'rc1' | '1.2.5';
	/** Files to put on the machines before they boot. */
	files?: StartFile[];
	/** True for a blog post, where stand-ins replace the author's own registries and accounts. */
	standInRegistries?: true;
	/** How long a stand-in takes to start listening, in ms. Only sandboxes set it. Elsewhere, it listens at once. */
	standInStartMs?: number;
}

export interface StartFile {
	machine: string;
	/** Absolute path of the file. */
	path: string;
	text: string;
	executable?: true;
}

export interface MachineShape {
	name: string;
	/** The machine's swarm role if the cluster starts as a swarm. Otherwise, it only affects the diagram layout. */
	role: 'manager' | 'worker';
	/** Last octet of the machine's address. */
	host: number;
	/**
	 * Overrides the first three octets of the machine's address. Machines in different networks can still reach each
	 * other.
	 */
	network?: string;
	/** If false, the machine has the docker client but no engine. */
	docker?: boolean;
	/** TCP port on which the engine serves its API, as with `dockerd -H tcp://0.0.0.0:2375`. */
	tcp?: number;
	/** Labels of the engine. */
	labels?: string[];
	cpus?: number;
	memoryBytes?: number;
	/** Overrides the default operating system. */
	system?: SystemName;
	/** Key-value stores that run on the machine. */
	services?: ('consul' | 'etcd' | 'zookeeper')[];
	/** The Docker version that is initially installed, or false for a server without Docker. */
	installed?: false | EraId;
	/** Public IP address. If set, it's assigned to eth0, and the cluster's network moves to eth1. */
	public?: string;
	/** DNS names that resolve to the public address. Wildcards such as `*.example.com` are allowed. */
	names?: string[];
	/** If true, the machine is on the internet rather than the cluster's network, and doesn't join the initial swarm. */
	outside?: true;
	/** If true, the machine doesn't join the initial swarm, because it was added to a sandbox or a post later. */
	added?: true;
	/** MTU of the machine's link to the cluster's network, in bytes. */
	mtu?: number;
}

export const MACHINE_KEYS = [
	'host',
	'docker',
	'tcp',
	'labels',
	'cpus',
	'memory',
	'system',
	'services',
	'role',
	'installed',
	'public',
	'names',
	'outside',
	'added',
	'mtu'
] as const;
const SERVICES = ['consul', 'etcd', 'zookeeper'] as const;

/** Validates and returns a machine's optional settings. Calls `fail` with the name of the first invalid field. */
export function readMachineExtras(
	fields: Readonly<Record<string, unknown>>,
	fail: (field: string) => never
): Omit<MachineShape, 'name' | 'role' | 'host'> {
	const count = (key: string, value: unknown): number =>
		typeof value === 'number' && Number.isInteger(value) && value > 0 ? value : fail(key);
	const texts = (key: string, value: unknown): string[] =>
		Array.isArray(value) && value.every((item) => typeof item === 'string') ? value : fail(key);
	const { docker, tcp, labels, cpus, system, services, installed, names, outside, mtu, public: address } = fields;
	if (typeof (outside ?? true) !== 'boolean') fail('outside');
	const isPublic = typeof address === 'string' && isIpAddress(address) && isPublicAddress(address) && !outside;
	const domain = (name: string): string =>
		isPublic && /^(\*\.)?([a-z\d-]+\.)+[a-z]+$/.test(name) ? name : fail('names');
	const memory = fields['memoryBytes'] ?? fields['memory'];
	return {
		...(docker === false ? { docker } : {}),
		...((installed ?? true) !== true && {
			installed: installed === false ? installed : (ERA_IDS.find((id) => id === installed) ?? fail('installed'))
		}),
		...(outside === true && { outside }),
		...(address !== undefined && { public: isPublic ? address : fail('public') }),
		...(names !== undefined && { names: texts('names', names).map(domain) }),
		...(mtu !== undefined && { mtu: Number(mtu) >= 576 && Number(mtu) <= 9216 ? count('mtu', mtu) : fail('mtu') }),
		...(tcp === undefined ? {} : { tcp: count('tcp', tcp) }),
		...(labels === undefined ? {} : { labels: texts('labels', labels) }),
		...(cpus === undefined ? {} : { cpus: count('cpus', cpus) }),
		...(memory === undefined ? {} : { memoryBytes: count('memory', memory) }),
		...(system === undefined ? {} : { system: systemNamed(system) ?? fail('system') }),
		...(services === undefined
			? {}
			: {
					services: texts('services', services).map(
						(name) => SERVICES.find((service) => service === name) ?? fail('services')
					)
				})
	};
}

/** True if the machine should join when the cluster starts as a swarm. */
export const joinsAtStart = ({ docker, installed, outside, added }: MachineShape): boolean =>
	docker !== false && installed !== false && !outside && !added;

/** Creates machines named mgr1, mgr2, … and wrk1, wrk2, …, with consecutive addresses starting at 1. */
export function numberedMachines(managers: number, workers: number): MachineShape[] {
	return [
		...Array.from({ length: managers }, (_, i) => ({ name: `mgr${i + 1}`, role: 'manager' as const, host: i + 1 })),
		...Array.from({ length: workers }, (_, i) => ({
			name: `wrk${i + 1}`,
			role: 'worker' as const,
			host: managers + i + 1
		}))
	];
}

export const DEFAULT_NETWORK = '10.0.0.';
/** Address prefix for clients on the simulated internet (an RFC 5737 documentation range). */
export const OUTSIDE_NETWORK = '198.51.100.';

export const addressOf = (cluster: ClusterShape, { host, outside, network }: MachineShape): string =>
	`${outside ? OUTSIDE_NETWORK : (network ?? cluster.network)}${host}`;

/**
 * True if any machine has a public address, is on the internet or has a custom MTU. Such clusters need the `hosting`
 * module.
 */
export const isHosted = ({ machines }: ClusterShape): boolean =>
	machines.some((one) => one.public ?? one.outside ?? one.mtu);

/** Returns the address of a network's gateway and DNS server: .1, or .254 if a machine already uses .1. */
export function routerAddress(network: string, taken: readonly string[]): string {
	return taken.includes(`${network}1`) ? `${network}254` : `${network}1`;
}

/** Returns the cluster for standalone Swarm lessons: a laptop, a manager, three Docker nodes and a key-value server. */
export function classicShape(classic: 'rc1' | '1.2.5'): ClusterShape {
	const node = (n: number, storage: string): MachineShape => ({
		name: `node-${n}`,
		role: 'worker',
		host: 41 + n,
		tcp: 2375,
		labels: [`storage=${storage}`],
		cpus: 2,
		memoryBytes: 2 * 1024 ** 3
	});
	return {
		machines: [
			{ name: 'laptop', role: 'manager', host: 10, docker: false },
			{ name: 'swarm', role: 'manager', host: 40, docker: false },
			node(1, 'ssd'),
			node(2, 'disk'),
			node(3, 'disk'),
			{ name: 'kv', role: 'worker', host: 50, docker: false, services: ['consul', 'etcd', 'zookeeper'] }
		],
		formed: false,
		network: '192.168.0.',
		classic
	};
}
