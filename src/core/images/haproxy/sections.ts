import type { Header } from '../../formats/http/message.ts';
import type { Condition } from './conditions.ts';

/** A server of a backend. */
export interface ProxyServer {
	name: string;
	/** '/etc/haproxy.cfg:12' */
	place: string;
	host: string;
	/** 0: the one that the client has connected to. */
	port: number;
	/** Milliseconds between health checks; undefined: it is not checked. */
	checkMs: number | undefined;
	checkPort: number | undefined;
	/** So many failed checks take it out, so many good ones bring it back. */
	fall: number;
	rise: number;
	weight: number;
	backup: boolean;
	isDisabled: boolean;
	isTls: boolean;
	cookie: string | undefined;
	/** The section that keeps its address up to date. */
	resolvers: string | undefined;
	/** How it gets its first address. */
	initAddr: string[];
}

/** A line of http-request, http-response or use_backend. */
export interface Rule {
	args: string[];
	applies: Condition;
}

/** What a section takes over from `defaults`. */
export interface Inherited {
	mode: 'http' | 'tcp';
	balance: 'roundrobin' | 'leastconn' | 'source' | 'first';
	defaultBackend: string;
	timeouts: Readonly<Record<string, number>>;
	retries: number;
	/** The options that are on. */
	options: readonly string[];
	serverDefaults: readonly string[];
	httpCheck: { method: string; path: string; headers: readonly Header[]; expected?: readonly string[] };
	/** The name of the cookie that keeps a client on its server. */
	cookie?: string;
	/** Path of the page of statistics; '' where there is none. */
	statsUri: string;
	statsUsers: readonly string[];
	monitorUri?: string;
	logsTo?: string | undefined;
}

/** A frontend, backend or listen section. */
export interface ProxySection extends Inherited {
	kind: string;
	name: string;
	place: string;
	binds: number[];
	/** By port */
	tls: Map<number, { file: string; place: string; hasHttp2: boolean }>;
	servers: ProxyServer[];
	switches: Rule[];
	requestRules: Rule[];
	responseRules: Rule[];
}

export interface Resolvers {
	nameServer: { name: string; address: string };
	everyMs: number;
	/** For so long, servers keep their addresses after their name has gone. */
	holdMs: number;
}

export const USUAL: Inherited = {
	mode: 'tcp',
	balance: 'roundrobin',
	defaultBackend: '',
	timeouts: {},
	retries: 3,
	options: [],
	serverDefaults: [],
	httpCheck: { method: 'OPTIONS', path: '/', headers: [] },
	statsUri: '',
	statsUsers: []
};

export function newSection(kind: string, name: string, place: string, defaults: Inherited): ProxySection {
	return {
		...defaults,
		kind,
		name,
		place,
		binds: [],
		tls: new Map(),
		servers: [],
		switches: [],
		requestRules: [],
		responseRules: []
	};
}

const UNIT_MS: Readonly<Record<string, number>> = { us: 0.001, ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** Milliseconds unless it has a unit. */
export function parseMs(text: string): number | undefined {
	const [, count, unit = 'ms'] = /^(\d+)(us|ms|[smhd])?$/.exec(text) ?? [];
	return count === undefined ? undefined : Math.ceil(Number(count) * UNIT_MS[unit]!);
}

/** The word after the last `key`. */
export function after(words: readonly string[], key: string): string | undefined {
	const at = words.lastIndexOf(key);
	return at < 0 ? undefined : words[at + 1];
}
