import type { ClassicView, StaticList } from './classic.ts';

export type DiscoveryKind = 'token' | 'consul' | 'etcd' | 'zk' | 'file' | 'nodes';

/**
 * View model of classic Swarm's discovery diagram: the backends that store engine addresses, with their readers and
 * writers.
 */
export interface DiscoveryViewModel {
	places: DiscoveryBackend[];
}

export interface DiscoveryBackend {
	/** Unique key, made from the backend's kind and its machine or URL. */
	key: string;
	kind: DiscoveryKind;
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

export function discoveryViewModel(
	{ keys, tokens, lists, agents, managers }: ClassicView,
	now: number
): DiscoveryViewModel {
	const places = new Map<string, DiscoveryBackend>();
	const place = (kind: DiscoveryKind, where: string, url = ''): DiscoveryBackend => {
		const key = `${kind} ${where}${url}`;
		const names = kind === 'token' ? [...tokens] : url ? [url] : [];
		let found = places.get(key);
		if (!found)
			places.set(key, (found = { key, kind, where, names, entries: [], refused: undefined, readers: [], writers: [] }));
		return found;
	};
	const addStatic = ({ entries }: DiscoveryBackend, value: string, seq?: number): void => {
		if (!entries.some((one) => one.value === value))
			entries.push({ key: '', value, isLock: false, leftMs: undefined, share: undefined, seq });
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
		at.entries.push({
			key,
			value,
			isLock: /(^|\/)docker\/swarm\/leader$/.test(key),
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
		if (at.kind === 'file' || at.kind === 'nodes')
			for (const { address, seq } of engines.values()) addStatic(at, address, seq);
	}
	for (const { entries } of places.values()) entries.sort((a, b) => (a.key + a.value < b.key + b.value ? -1 : 1));
	// Put the newest backends first, because the diagram may not have space for all.
	return { places: [...places.values()].reverse() };
}

function kindOf(url: string): DiscoveryKind {
	const scheme = /^(\w+):\/\//.exec(url)?.[1] ?? 'nodes';
	return scheme in HOW ? (scheme as DiscoveryKind) : 'nodes';
}
