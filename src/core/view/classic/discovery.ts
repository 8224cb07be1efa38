import type { ClusterView } from '../cluster.ts';
import { conditionOf, type MachineMark } from '../machine-mark.ts';
import type { StaticList } from './classic.ts';

export type DiscoveryKind = 'token' | 'consul' | 'etcd' | 'zk' | 'file' | 'nodes';

/**
 * View model of classic Swarm's discovery diagram: the backends that store engine addresses, with their readers and
 * writers.
 */
export interface DiscoveryViewModel {
	places: DiscoveryBackend[];
	/** The Docker hosts, and any other machine that has tried to register an address. */
	hosts: DiscoveryHost[];
	/** The number of current backends, which come first in `places`: the newest, and others on its machine. */
	current: number;
}

export interface DiscoveryHost {
	machine: string;
	condition: MachineMark['condition'];
	/** In the current backends, the machine registers its own address, only others' addresses, is just listed, or is missing. */
	state: 'registered' | 'agent' | 'listed' | 'missing';
}

export interface DiscoveryBackend {
	/** Unique key, made from the backend's kind and its machine or URL. */
	key: string;
	kind: DiscoveryKind;
	/** True for a file or a list of addresses, which only people can change. */
	isStatic: boolean;
	/** The machine that runs the backend, 'hub' for Docker Hub, or '' for a file or static list. */
	where: string;
	/** What identifies the lists in this backend: the cluster tokens on Docker Hub, or a file's or static list's URL. */
	names: string[];
	entries: DiscoveryEntry[];
	refused: StaticList['refused'];
	/** The managers that read from this backend. */
	readers: { manager: string; machine: string; url: string; how: 'watch' | 'poll' | 'once'; everyMs: number }[];
	/** The agents that register with this backend. */
	writers: { machine: string; address: string; url: string }[];
}

export interface DiscoveryEntry {
	/** The entry's key, or '' if the backend is a file or static list. */
	key: string;
	value: string;
	/** The machine that has this address, and the one whose agent registers it. Each is '' if there's none. */
	host: string;
	writer: string;
	/** True if the entry is the managers' leader lock rather than an engine's address. */
	isLock: boolean;
	/** Time until the entry expires, or undefined if it never does. */
	leftMs: number | undefined;
	/** Remaining fraction of the entry's TTL, from 0 to 1. */
	share: number | undefined;
	seq: number | undefined;
}

const SERVICE: Readonly<Record<string, DiscoveryKind>> = {
	hub: 'token',
	consul: 'consul',
	etcd: 'etcd',
	zookeeper: 'zk'
};
const HOW: Readonly<Record<DiscoveryKind, 'watch' | 'poll' | 'once'>> = {
	token: 'poll',
	file: 'poll',
	nodes: 'once',
	consul: 'watch',
	etcd: 'watch',
	zk: 'watch'
};

export function discoveryViewModel(cluster: ClusterView, now: number): DiscoveryViewModel {
	const { keys, tokens, lists, agents, managers } = cluster.classic;
	const hostAt = (address: string): string =>
		[...cluster.machines].find(([name, one]) => [name, one.address].includes(address.split(':')[0]!))?.[0] ?? '';
	const places = new Map<string, DiscoveryBackend>();
	const place = (kind: DiscoveryKind, where: string, url = ''): DiscoveryBackend => {
		const key = `${kind} ${where}${url}`;
		const names = kind === 'token' ? [...tokens] : url ? [url] : [];
		let found = places.get(key);
		if (!found)
			places.set(
				key,
				(found = {
					key,
					kind,
					isStatic: url !== '',
					where,
					names,
					entries: [],
					refused: undefined,
					readers: [],
					writers: []
				})
			);
		return found;
	};
	const addStatic = ({ entries }: DiscoveryBackend, value: string, seq?: number): void => {
		if (!entries.some((one) => one.value === value))
			entries.push({
				key: '',
				value,
				host: hostAt(value),
				writer: '',
				isLock: false,
				leftMs: undefined,
				share: undefined,
				seq
			});
	};
	if (tokens.length > 0) place('token', 'hub');
	for (const [url, { addresses = [], refused }] of lists) {
		const at = Object.assign(place(kindOf(url), '', url), { refused });
		for (const address of addresses) addStatic(at, address);
	}
	for (const { service, where, key, value, endsAt, ttlMs, seq } of keys.values()) {
		const at = place(SERVICE[service]!, where);
		// Skip entries without an address, such as a token's directory on Docker Hub.
		if (value === '') continue;
		const leftMs = endsAt === undefined ? undefined : Math.max(0, endsAt - now);
		const isLock = /(^|\/)docker\/swarm\/leader$/.test(key);
		at.entries.push({
			key,
			value,
			host: isLock ? '' : hostAt(value),
			writer: '',
			isLock,
			leftMs,
			share: leftMs === undefined ? undefined : Math.min(1, leftMs / ttlMs),
			seq
		});
	}
	const named = (url: string): DiscoveryBackend => {
		const kind = kindOf(url);
		if (kind === 'file' || kind === 'nodes') return place(kind, '', url);
		const known = [...places.values()].find((one) => one.kind === kind);
		return known ?? place(kind, kind === 'token' ? 'hub' : '');
	};
	for (const { machine, address, discovery: url } of agents.values())
		if (!lists.has(url)) named(url).writers.push({ machine, address, url });
	for (const { address: manager, machine, discovery: url, heartbeatMs, running, engines } of managers.values()) {
		if (!running || url === '') continue;
		const at = named(url);
		at.readers.push({ manager, machine, url, how: HOW[at.kind], everyMs: heartbeatMs });
		// A manager doesn't report what it reads from a file or static list, so infer that from its engines.
		if (at.isStatic) for (const { address, seq } of engines.values()) addStatic(at, address, seq);
	}
	for (const backend of places.values()) {
		const { entries, writers, refused } = backend;
		if (entries.some(({ value }) => value === refused?.address)) backend.refused = undefined;
		entries.sort((a, b) => (a.key + a.value < b.key + b.value ? -1 : 1));
		for (const entry of entries.filter(({ isLock }) => !isLock))
			entry.writer = writers.find(({ address }) => address === entry.value)?.machine ?? '';
	}
	// Put a refusal and the newest backends first, because the diagram may not have space for all.
	const sorted = [...places.values()].reverse().sort((a, b) => Number(!a.refused) - Number(!b.refused));
	const older = sorted.findIndex(({ where }, i) => i > 0 && (where === '' || where !== sorted[0]!.where));
	const current = older < 0 ? sorted.length : older;
	return { places: sorted, current, hosts: current > 0 ? hostsOf(cluster, sorted.slice(0, current)) : [] };
}

function hostsOf(cluster: ClusterView, places: readonly DiscoveryBackend[]): DiscoveryHost[] {
	const entries = places.flatMap((place) => place.entries);
	const { refused } = places[0]!;
	const writers = entries.map(({ writer }) => writer);
	const stateOf = (machine: string): DiscoveryHost['state'] => {
		const own = entries.filter(({ host }) => host === machine);
		if (own.length > 0) return own.some(({ writer }) => writer === machine) ? 'registered' : 'listed';
		return writers.includes(machine) ? 'agent' : 'missing';
	};
	return [...new Set([...[...cluster.classic.hosts].sort(), ...writers, refused?.machine ?? ''])]
		.filter(Boolean)
		.map((machine) => ({ machine, condition: conditionOf(cluster, machine), state: stateOf(machine) }));
}

function kindOf(url: string): DiscoveryKind {
	const scheme = /^(\w+):\/\//.exec(url)?.[1] ?? 'nodes';
	return scheme in HOW ? (scheme as DiscoveryKind) : 'nodes';
}
