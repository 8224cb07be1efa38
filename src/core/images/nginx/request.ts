import { absolutePath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import { splitTarget, type HttpRequest, type HttpResponse } from '../../formats/http/server.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import type { Client } from '../common/proxy/client.ts';
import type { Pattern } from '../common/proxy/pattern.ts';
import { unescapeUrl } from '../common/proxy/url.ts';
import { PREFIX, type Config, type Location, type Port, type Server } from './config.ts';
import { ERROR_LOG, errorLine, LEVELS, WORKER_PID, writeLog, type Level } from './error-log.ts';
import type { Settings } from './settings.ts';
import { expand } from './variables.ts';
import { memoized } from '../../sim/memo.ts';

/** A connection to one of nginx's ports. */
export interface ConnectionContext {
	sys: ContainerSys;
	client: Client;
	port: number;
	/** The connection's serial number, shown in the error log. */
	number: number;
}

/** The result of a request phase: a response, an error status, or an internal redirect. */
export type Outcome = HttpResponse | { error: number; location?: string } | { goTo: string };

/** The state of a request while nginx processes it. */
export class Request {
	readonly server: Server;
	readonly startedMs: number;
	/** The Host header in lower case, without the port. */
	readonly host: string;
	method: string;
	/** The normalised path: percent-decoded, with "." and ".." segments resolved. */
	uri: string;
	readonly isValid: boolean;
	args: string;
	location: Location | undefined;
	/** The settings of the innermost block that matches the request. */
	settings: Settings;
	/** True if a `rewrite` directive has changed the URI. */
	isRewritten = false;
	isInternal = false;
	captures: readonly (string | undefined)[] = [];
	/** Variables defined by `set`, named capture groups and `proxy_pass`. */
	readonly variables = new Map<string, string>();
	response: HttpResponse | undefined;

	constructor(
		readonly visit: ConnectionContext,
		readonly config: Config,
		port: Port,
		readonly http: HttpRequest
	) {
		const [path, args] = splitTarget(http.target);
		const uri = normalPath(path);
		this.isValid = uri !== undefined && (http.headers.has('host') || http.version === 'HTTP/1.0');
		this.uri = uri ?? '';
		this.args = args;
		this.method = http.method;
		this.startedMs = visit.sys.machine.sim.now;
		this.host = hostIn(http.headers.get('host') ?? '');
		this.server = chooseServer(port, this.host, (pattern) => this.matches(pattern, this.host));
		this.settings = this.server.settings;
	}

	/** Tests `text` against a regex. On a match, stores the captures as $1, $2 and named variables. */
	matches({ regex, names }: Pattern, text: string): boolean {
		const match = regex.exec(text);
		if (!match) return false;
		if (names.length > 0) this.captures = match;
		names.forEach((name, i) => name !== '' && this.variables.set(name, match[i + 1] ?? ''));
		return true;
	}

	get root(): string {
		const root = expand(this.settings.value('root') ?? 'html', this);
		return root.startsWith('/') ? root : `${PREFIX}/${root}`;
	}

	/** Maps a URI to a file path, using `root` or `alias`. */
	fileOf(uri: string): string {
		const [root] = this.settings.all('root');
		const aliased = root && this.config.aliases.get(root);
		if (!aliased) return withoutSlash(this.root) + uri;
		if (aliased.pattern) return this.root;
		return this.root + (uri.startsWith(aliased.path) ? uri.slice(aliased.path.length) : uri);
	}

	/**
	 * Makes a redirect location absolute. The URL uses nginx's listening port, which may differ from the published port.
	 */
	absoluteUrl(location: string): string {
		if (!location.startsWith('/') || !this.settings.isOn('absolute_redirect', true)) return location;
		const { client, port } = this.visit;
		const hasPort = port !== (client.tls ? 443 : 80) && this.settings.isOn('port_in_redirect', true);
		return (
			expand(`$scheme://${this.host === '' ? '$server_addr' : '$host'}${hasPort ? `:${port}` : ''}`, this) + location
		);
	}

	/**
	 * Writes an error log entry with the request's details.
	 * @param upstream the upstream URL, if the request was proxied
	 */
	*log(level: Level, text: string, upstream?: string): Process<void> {
		const { sys, client, number } = this.visit;
		const { method, target, headers } = this.http;
		const details = [
			`*${number} ${text}`,
			`client: ${client.remote}`,
			`server: ${this.server.names[0]!.text}`,
			`request: "${method} ${target} ${client.versionOf(this.http)}"`,
			...(upstream === undefined ? [] : [`upstream: "${upstream}"`]),
			...(headers.has('host') ? [`host: "${headers.get('host')}"`] : []),
			...(headers.has('referer') ? [`referrer: "${headers.get('referer')}"`] : [])
		];
		yield* logError(sys, this.settings, level, WORKER_PID, details.join(', '));
	}
}

/** Writes a message to each configured error log, unless `level` is below that log's threshold. */
export function* logError(
	sys: ContainerSys,
	settings: Settings,
	level: Level,
	pid: number,
	text: string
): Process<void> {
	const logs = settings.all('error_log').map(({ args }) => args);
	for (const [path = ERROR_LOG, min = 'error'] of logs.length > 0 ? logs : [[]]) {
		if (LEVELS.indexOf(level) < LEVELS.indexOf(min as Level)) continue;
		yield* writeLog(sys, path === 'stderr' ? path : absolutePath(PREFIX, path), errorLine(sys, level, pid, text));
	}
}

/**
 * Selects the server block for a host name. The order of precedence is: exact name, longest leading wildcard, longest
 * trailing wildcard, first matching regex, default server.
 */
export function chooseServer(
	{ servers, preferred }: Port,
	host: string,
	matches: (pattern: Pattern) => boolean
): Server {
	if (servers.length === 1 && !servers[0]!.names.some(({ pattern }) => pattern)) return servers[0]!;
	let best: { server: Server; rank: number } | undefined;
	for (const server of servers) {
		for (const { text } of server.names) {
			const isEnd = /^\*?\./.test(text) && (host.endsWith(text.replace('*', '')) || `.${host}` === text);
			const isStart = text.endsWith('.*') && host.startsWith(text.slice(0, -1));
			const rank = text === host ? Infinity : isEnd ? 1000 + text.length : isStart ? text.length : 0;
			if (rank > (best?.rank ?? 0)) best = { server, rank };
		}
	}
	return (
		best?.server ??
		servers.find(({ names }) => names.some(({ pattern }) => pattern && matches(pattern))) ??
		preferred ??
		servers[0]!
	);
}

const withoutSlash = (path: string): string => (path.endsWith('/') ? path.slice(0, -1) : path);

const hostIn = memoized((header: string): string => header.toLowerCase().replace(/\.?(:\d*)?$/, ''));

const normalPath = memoized((escaped: string): string | undefined => {
	const path = unescapeUrl(escaped);
	if (!path.startsWith('/')) return undefined;
	const parts: string[] = [];
	for (const part of path.split('/')) {
		if (part === '..' && parts.pop() === undefined) return undefined;
		if (!['', '.', '..'].includes(part)) parts.push(part);
	}
	return `/${parts.join('/')}${parts.length > 0 && /\/\.{0,2}$/.test(path) ? '/' : ''}`;
});
