import { absolutePath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import { splitTarget, type HttpRequest, type HttpResponse } from '../../formats/http/server.ts';
import type { ContainerWorld } from '../../engine/runtime/program.ts';
import type { Client } from '../common/proxy/client.ts';
import type { Pattern } from '../common/proxy/pattern.ts';
import { unescapeUrl } from '../common/proxy/url.ts';
import { PREFIX, type Config, type Location, type Port, type Server } from './config.ts';
import { ERROR_LOG, errorLine, LEVELS, WORKER, writeLog, type Level } from './error-log.ts';
import type { Settings } from './settings.ts';
import { expand } from './variables.ts';
import { memoized } from '../../sim/memo.ts';

/** A connection to one of nginx's ports. */
export interface Visit {
	world: ContainerWorld;
	client: Client;
	port: number;
	/** Connections are counted, and the error log shows the number. */
	number: number;
}

/** What a step of the work leads to: a response, one of nginx's own pages, or another location. */
export type Outcome = HttpResponse | { error: number; location?: string } | { goTo: string };

/** One request on its way through the configuration. */
export class Request {
	readonly server: Server;
	readonly startedMs: number;
	/** Without the port, in lower case. */
	readonly host: string;
	method: string;
	/** Decoded and without dots. */
	uri: string;
	readonly isValid: boolean;
	args: string;
	location: Location | undefined;
	/** Those of the innermost block that applies. */
	settings: Settings;
	/** The configuration has changed the URI. */
	isRewritten = false;
	isInternal = false;
	captures: readonly (string | undefined)[] = [];
	/** What `set`, named groups and the proxy have defined. */
	readonly variables = new Map<string, string>();
	response: HttpResponse | undefined;

	constructor(
		readonly visit: Visit,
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
		this.startedMs = visit.world.machine.sim.now;
		this.host = hostIn(http.headers.get('host') ?? '');
		this.server = chooseServer(port, this.host, (pattern) => this.matches(pattern, this.host));
		this.settings = this.server.settings;
	}

	/** A match defines $1, $2 and the variables of named groups. */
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

	/** The file that a URI stands for. */
	fileOf(uri: string): string {
		const [root] = this.settings.all('root');
		const aliased = root && this.config.aliases.get(root);
		if (!aliased) return withoutSlash(this.root) + uri;
		if (aliased.pattern) return this.root;
		return this.root + (uri.startsWith(aliased.path) ? uri.slice(aliased.path.length) : uri);
	}

	/** A redirect names the port that nginx listens on, which needn't be the published one. */
	absoluteUrl(location: string): string {
		if (!location.startsWith('/') || !this.settings.isOn('absolute_redirect', true)) return location;
		const { client, port } = this.visit;
		const hasPort = port !== (client.tls ? 443 : 80) && this.settings.isOn('port_in_redirect', true);
		return (
			expand(`$scheme://${this.host === '' ? '$server_addr' : '$host'}${hasPort ? `:${port}` : ''}`, this) + location
		);
	}

	/** @param upstream the URL that was requested there */
	*log(level: Level, text: string, upstream?: string): Process<void> {
		const { world, client, number } = this.visit;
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
		yield* logError(world, this.settings, level, WORKER, details.join(', '));
	}
}

/** Writes to the error logs that take this level. */
export function* logError(
	world: ContainerWorld,
	settings: Settings,
	level: Level,
	pid: number,
	text: string
): Process<void> {
	const logs = settings.all('error_log').map(({ args }) => args);
	for (const [path = ERROR_LOG, least = 'error'] of logs.length > 0 ? logs : [[]]) {
		if (LEVELS.indexOf(level) < LEVELS.indexOf(least as Level)) continue;
		yield* writeLog(world, path === 'stderr' ? path : absolutePath(PREFIX, path), errorLine(world, level, pid, text));
	}
}

/** An exact name wins, then the longest with a star in front, then the longest with a star at the end, then the first pattern. */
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
