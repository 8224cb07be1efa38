import type { Header } from '../../formats/http/message.ts';
import type { Condition } from './conditions.ts';

/** The configuration of one backend server. */
export interface ProxyServer {
	name: string;
	/** The file and line that declare the server, such as '/etc/haproxy.cfg:12'. */
	place: string;
	host: string;
	/** The server's port, or 0 to use the port that the client connected to. */
	port: number;
	/** The interval between health checks, in ms, or undefined if checks are disabled. */
	checkMs: number | undefined;
	checkPort: number | undefined;
	/**
	 * The number of consecutive failed checks that mark the server as down. `rise` successful checks mark it as up again.
	 */
	fall: number;
	rise: number;
	weight: number;
	backup: boolean;
	isDisabled: boolean;
	isTls: boolean;
	cookie: string | undefined;
	/** The name of the `resolvers` section used to refresh the server's address. */
	resolvers: string | undefined;
	/** The `init-addr` methods for resolving the server's address at startup. */
	initAddr: string[];
}

/** A line of http-request, http-response or use_backend. */
export interface Rule {
	args: string[];
	applies: Condition;
}

/** The settings that a section inherits from `defaults`. */
export interface ProxyDefaults {
	mode: 'http' | 'tcp';
	balance: 'roundrobin' | 'leastconn' | 'source' | 'first';
	defaultBackend: string;
	timeouts: Readonly<Record<string, number>>;
	retries: number;
	/** The names of the enabled `option` settings. */
	options: readonly string[];
	serverDefaults: readonly string[];
	httpCheck: { method: string; path: string; headers: readonly Header[]; expected?: readonly string[] };
	/** The name of the cookie used for sticky sessions. */
	cookie?: string;
	/** The path of the stats page, or '' if the page is disabled. */
	statsUri: string;
	statsUsers: readonly string[];
	monitorUri?: string;
	logsTo?: string | undefined;
}

/** A frontend, backend or listen section. */
export interface ProxySection extends ProxyDefaults {
	kind: string;
	name: string;
	place: string;
	binds: number[];
	/** TLS settings by port. */
	tls: Map<number, { file: string; place: string; hasHttp2: boolean }>;
	servers: ProxyServer[];
	switches: Rule[];
	requestRules: Rule[];
	responseRules: Rule[];
}

export interface Resolvers {
	nameServer: { name: string; address: string };
	everyMs: number;
	/** How long a server keeps its address after its DNS name stops resolving, in ms (`hold nx`). */
	holdMs: number;
}

export const DEFAULTS: ProxyDefaults = {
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

export function newSection(kind: string, name: string, place: string, defaults: ProxyDefaults): ProxySection {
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

/** Parses an HAProxy duration into milliseconds, which is also the default unit. */
export function parseMs(text: string): number | undefined {
	const [, count, unit = 'ms'] = /^(\d+)(us|ms|[smhd])?$/.exec(text) ?? [];
	return count === undefined ? undefined : Math.ceil(Number(count) * UNIT_MS[unit]!);
}

/** Returns the word that follows the last occurrence of `key`. */
export function valueAfter(words: readonly string[], key: string): string | undefined {
	const at = words.lastIndexOf(key);
	return at < 0 ? undefined : words[at + 1];
}
