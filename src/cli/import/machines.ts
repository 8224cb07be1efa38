import type { Node } from '../../core/api/wire/node.ts';
import type { EraId } from '../../core/era/era.ts';
import { ERAS } from '../../core/era/eras.ts';
import {
	DEFAULT_NETWORK,
	MANAGERS_MAX,
	WORKERS_MAX,
	type ClusterShape,
	type MachineShape
} from '../../core/world/cluster-shape.ts';
import { InputError } from '../../site/input-error.ts';

/** The simulated machines that represent a real swarm's nodes. */
export interface Machines {
	shape: ClusterShape;
	/** The real node for each machine name. */
	nodes: ReadonlyMap<string, Node>;
	era: EraId;
	/** Messages that explain how the sandbox differs from the real swarm. */
	notes: string[];
}

/** Highest last octet of a machine's address. The registry uses 254, and 255 is the broadcast address. */
const HIGHEST_HOST = 253;
const MAX_NAME_LENGTH = 31;

/**
 * Maps real nodes to simulated machines.
 * @throws InputError if there's no manager, or too many nodes to simulate
 */
export function machinesOf(all: readonly Node[]): Machines {
	const notes: string[] = [];
	// Drop stale entries: a machine that left the swarm and rejoined is listed twice.
	const current = all.filter(
		(node) => node.Status.State !== 'down' || !all.some((other) => other !== node && supersedes(other, node))
	);
	const isManager = ({ ManagerStatus }: Node): boolean => ManagerStatus !== undefined;
	const sorted = [...current].sort(
		(a, b) =>
			Number(isManager(b)) - Number(isManager(a)) ||
			(a.Description.Hostname ?? '').localeCompare(b.Description.Hostname ?? '', 'en', { numeric: true })
	);
	const managers = sorted.filter(isManager).length;
	if (managers === 0) throw new InputError("the manager's list of nodes has no manager in it");
	if (managers > MANAGERS_MAX || sorted.length - managers > WORKERS_MAX)
		throw new InputError(
			`this swarm has ${managers} managers and ${sorted.length - managers} workers. A sandbox can have ${MANAGERS_MAX} and ${WORKERS_MAX}`
		);
	const nodes = new Map<string, Node>();
	for (const node of sorted) {
		const hostname = node.Description.Hostname ?? node.ID;
		const name = machineName(hostname, nodes);
		nodes.set(name, node);
		if (name !== hostname) notes.push(`The machine ${hostname} is called ${name} in the sandbox.`);
	}
	const { network, hosts } = addressesOf(sorted);
	if (!hosts) notes.push(`The machines have other addresses in the sandbox: ${DEFAULT_NETWORK}1 and so on.`);
	const machines = [...nodes].map(
		(
			[
				name,
				{
					Description: { Resources, Engine },
					ManagerStatus
				}
			],
			i
		): MachineShape => {
			const labels = Object.entries(Engine.Labels ?? {}).map(([key, value]) => `${key}=${value}`);
			const { NanoCPUs = 0, MemoryBytes = 0 } = Resources;
			return {
				name,
				role: ManagerStatus ? 'manager' : 'worker',
				host: hosts?.[i] ?? i + 1,
				...(labels.length > 0 && { labels }),
				...(NanoCPUs > 0 && { cpus: Math.max(1, Math.round(NanoCPUs / 1e9)) }),
				...(MemoryBytes > 0 && { memoryBytes: MemoryBytes })
			};
		}
	);
	const versions = [...new Set(sorted.map(({ Description }) => Description.Engine.EngineVersion ?? ''))].sort();
	const era = eraFor(versions);
	if (versions.some((version) => !version.startsWith(era)))
		notes.push(`The sandbox has Docker ${era}. The real machines have ${versions.join(', ')}.`);
	return { shape: { machines, formed: true, network }, nodes, era, notes };
}

/** True if `other` is a more recent entry for the same machine as `node`. */
function supersedes(other: Node, node: Node): boolean {
	const isSame = other.Description.Hostname === node.Description.Hostname;
	return isSame && (other.Status.State !== 'down' || Date.parse(other.CreatedAt) > Date.parse(node.CreatedAt));
}

/** Converts a hostname to a unique machine name: short, lowercase and without a domain. */
function machineName(hostname: string, taken: ReadonlyMap<string, unknown>): string {
	const plain = hostname
		.toLowerCase()
		.replace(/\..*/, '')
		.replace(/[^a-z0-9-]+/g, '-');
	const name = (/^[a-z]/.test(plain) ? plain : `node-${plain}`).slice(0, MAX_NAME_LENGTH);
	for (let i = 1; ; i++) {
		const end = i === 1 ? '' : `-${i}`;
		const free = `${name.slice(0, MAX_NAME_LENGTH - end.length)}${end}`;
		if (!taken.has(free)) return free;
	}
}

/** Reuses the nodes' real addresses if they're all in one /24 network. Otherwise `hosts` is undefined. */
function addressesOf(nodes: readonly Node[]): { network: string; hosts: number[] | undefined } {
	const addresses = nodes.map(({ Status, ManagerStatus }) => {
		const own = Status.Addr ?? '';
		// Fall back to the manager address, because a manager that listens on all interfaces may report 0.0.0.0 or
		// loopback.
		return /^(?:0\.0\.0\.0|127\..*)?$/.test(own) ? (ManagerStatus?.Addr ?? '').replace(/:\d+$/, '') : own;
	});
	const parts = addresses.map((address) => /^((?:\d{1,3}\.){3})(\d{1,3})$/.exec(address));
	const network = parts[0]?.[1] ?? DEFAULT_NETWORK;
	const hosts = parts.map((part) => (part?.[1] === network ? Number(part[2]) : 0));
	const isFine = new Set(hosts).size === hosts.length && hosts.every((host) => host > 0 && host <= HIGHEST_HOST);
	return isFine ? { network, hosts } : { network: DEFAULT_NETWORK, hosts: undefined };
}

/**
 * Returns the oldest simulated Docker release that's at least as new as all `versions`, so that it supports all their
 * features.
 */
function eraFor(versions: readonly string[]): EraId {
	const series = (version: string): number => {
		const [major = 0, minor = 0] = version.split('.').map(Number);
		// Since Docker 23, the major version alone identifies a release.
		return major * 100 + (major < 23 ? minor : 0);
	};
	const newest = Math.max(...versions.map(series));
	const fitting = ERAS.filter(({ id }) => series(id) >= newest);
	const [first = ERAS.at(-1)!] = fitting;
	return fitting.findLast(({ id }) => series(id) === series(first.id))?.id ?? first.id;
}
