import type { Files } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import { nest } from '../../sim/limits/limits.ts';
import type { Process } from '../../sim/process.ts';
import type { Certificate } from '../../formats/tls/tls.ts';
import { noteIgnored } from '../common/ignored.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { compilePattern, type Pattern } from '../common/proxy/pattern.ts';
import { loadCertificate } from './certificates.ts';
import { checkDirectives, checkVariables } from './checks.ts';
import { Settings } from './settings.ts';
import { ConfigError, ConfigReader, type Directive, type Source } from './syntax.ts';
import { Upstreams } from './upstreams.ts';

export const PREFIX = '/etc/nginx';
const NGINX_USER = { uid: 101, gid: 101 };

/** A `server`, `location` or `if` block. */
export interface Block {
	settings: Settings;
	/** The block's `set`, `rewrite`, `return`, `break` and `if` directives, in source order. */
	script: ScriptDirective[];
	locations: Location[];
}

export interface ScriptDirective extends Directive {
	/** The compiled regex of a `rewrite` directive or an `if` condition. */
	pattern?: Pattern;
	/** The body of an `if` directive. */
	inside?: Block;
}

export interface Location extends Block {
	modifier: '' | '=' | '^~' | '~' | '@';
	path: string;
	pattern?: Pattern;
}

export interface Server extends Block {
	source: Source;
	names: { text: string; pattern?: Pattern }[];
	certificate?: Certificate;
}

export interface Port {
	servers: Server[];
	/** The server marked with `default_server`, if any. */
	preferred?: Server;
	isTls: boolean;
	hasHttp2: boolean;
}

export interface VariableMap {
	source: string;
	entries: { key: string; value: string; pattern?: Pattern }[];
}

/** A parsed and validated nginx configuration. */
export class Config {
	main = new Settings([]);
	http = new Settings([]);
	readonly ports = new Map<number, Port>();
	readonly maps = new Map<string, VariableMap>();
	/** Maps each `alias` directive to the location that contains it. */
	readonly aliases = new Map<Directive, Location>();
	readonly upstreams: Upstreams;
	readonly warnings: string[] = [];
	readonly reader: ConfigReader;
	readonly directory: string;
	private readonly captureNames = new Set<string>();
	private readonly types = new Map<Directive, Map<string, string>>();
	private asWorker: Files | undefined;

	constructor(
		private readonly sys: ContainerSys,
		readonly version: string,
		readonly file: string
	) {
		this.directory = absolutePath(file, '..');
		this.reader = new ConfigReader(sys.machine.files, this.directory, version);
		this.upstreams = new Upstreams(sys);
	}

	/**
	 * Reads and validates the configuration files.
	 * @param globals directives passed with -g
	 * @throws ConfigError
	 */
	*load(globals: string): Process<void> {
		const directives = [...this.reader.commandLine(globals), ...this.reader.file(this.file, 'm')];
		noteIgnored(this.sys, "nginx's directive", checkDirectives(directives, this.sys.machine.sim.notes));
		this.main = new Settings(directives);
		const http = this.main.own('http')[0]?.block ?? [];
		this.http = new Settings(http, new Settings(this.main.own('error_log')));
		for (const map of this.http.own('map')) this.addMap(map);
		const servers = this.http.own('server').map((server) => this.addServer(server));
		for (const upstream of this.http.own('upstream')) yield* this.upstreams.define(upstream);
		for (const server of servers) yield* this.resolveUpstreams(server);
		checkVariables(http, this.captureNames, this.sys.machine.sim.notes);
		if (this.main.own('events').length === 0) throw new ConfigError('no "events" section in configuration');
	}

	/** The file system as the worker processes see it. Workers drop root, so they can't read root-only files. */
	get workerFiles(): Files {
		const { files, user } = this.sys.machine;
		return (user?.uid ?? 0) === 0 && this.main.value('user') !== 'root'
			? (this.asWorker ??= files.as(NGINX_USER))
			: files;
	}

	/** Returns the MIME type for a file extension, or undefined if the `types` block doesn't list it. */
	mimeTypeOf(settings: Settings, extension: string): string | undefined {
		const blocks = settings.all('types');
		const first = blocks[0];
		if (!first) return extension === 'html' ? 'text/html' : undefined;
		if (!this.types.has(first)) {
			const lines = blocks.flatMap(({ block = [] }) => block);
			this.types.set(first, new Map(lines.flatMap(({ name, args }) => args.map((each) => [each, name] as const))));
		}
		return this.types.get(first)!.get(extension);
	}

	private addMap({ args: [source = '', variable = ''], block = [] }: Directive): void {
		const entries = block.flatMap((line) => {
			const { name: key, args } = line;
			if (key === 'hostnames') this.sys.machine.sim.notes.ignored("hostnames in nginx's map");
			if (args.length === 0) return [];
			const [, star, regex] = /^~(\*?)(.*)/s.exec(key) ?? [];
			return [
				{ key, value: args[0]!, ...(regex !== undefined && { pattern: this.pattern(regex, star === '*', line) }) }
			];
		});
		this.maps.set(variable.slice(1), { source, entries });
	}

	private addServer(directive: Directive): Server {
		const block = this.block(directive, this.http);
		const { settings } = block;
		const names = settings
			.own('server_name')
			.flatMap((line) =>
				line.args.map((text) =>
					text.startsWith('~')
						? { text, pattern: this.pattern(text.slice(1), true, line) }
						: { text: text.toLowerCase() }
				)
			);
		const certificate = loadCertificate(this.sys, settings, this.directory);
		const server: Server = {
			...block,
			source: directive,
			names: names.length > 0 ? names : [{ text: '' }],
			...(certificate && { certificate })
		};
		const listens = settings.own('listen');
		for (const listen of listens.length > 0 ? listens : [{ ...directive, args: ['80'] }])
			this.addListen(server, listen);
		return server;
	}

	private addListen(server: Server, listen: Directive): void {
		const [address = '', ...options] = listen.args;
		const { notes } = this.sys.machine.sim;
		// Skip IPv6-only listeners, because simulated containers only have IPv4.
		if (address.startsWith('[') && !options.includes('ipv6only=off')) return;
		if (address.startsWith('unix:') || options.includes('quic'))
			return notes.ignored(`nginx's listen ${listen.args.join(' ')}`);
		const [, host = '', digits = '80'] = /^(?:(.*):)?(\d+)$/.exec(address) ?? ['', address];
		const number = Number(digits);
		if (number < 1 || number > 65535)
			throw new ConfigError(`invalid port in "${address}" of the "listen" directive`, listen);
		if (!/^([\d.]*|\*|localhost|\[::\])$/.test(host) && this.sys.machine.net.resolve(host).length === 0)
			throw new ConfigError(`host not found in "${address}" of the "listen" directive`, listen);
		if (!['', '*', '0.0.0.0', '[::]'].includes(host))
			notes.show(`Swarmlab's nginx listens on all addresses of its container, and not only on ${host}.`);
		const invalid = options.find(
			(option) => !/^(default(_server)?|ssl|http2|deferred|bind|reuseport|proxy_protocol|\w+=.*)$/.test(option)
		);
		if (invalid !== undefined) throw new ConfigError(`invalid parameter "${invalid}"`, listen);
		if (options.includes('proxy_protocol')) notes.ignored("proxy_protocol in nginx's listen");

		const port = this.ports.get(number) ?? { servers: [], isTls: false, hasHttp2: false };
		this.ports.set(number, port);
		if (options.some((option) => option.startsWith('default'))) {
			if (port.preferred && port.preferred !== server)
				throw new ConfigError(`a duplicate default server for 0.0.0.0:${number}`, listen);
			port.preferred = server;
		}
		const isTls = options.includes('ssl') || server.settings.isOn('ssl');
		if (isTls && !server.certificate && (port.preferred ?? port.servers[0] ?? server) === server)
			throw new ConfigError(`no "ssl_certificate" is defined for the "listen ... ssl" directive`, server.source);
		port.isTls ||= isTls;
		port.hasHttp2 ||= options.includes('http2') || server.settings.isOn('http2');
		if (port.servers.includes(server)) return;
		for (const { text } of server.names) {
			if (port.servers.some(({ names }) => names.some((name) => name.text === text)))
				this.warnings.push(`conflicting server name "${text}" on 0.0.0.0:${number}, ignored`);
		}
		port.servers.push(server);
	}

	private block({ block = [] }: Directive, outer: Settings): Block {
		const settings = new Settings(block, outer);
		const script = block.filter(({ name }) => ['set', 'rewrite', 'return', 'break', 'if'].includes(name));
		const locations: Location[] = [];
		const seen = new Set<string>();
		for (const directive of settings.own('location')) {
			const location = nest(() => this.location(directive, settings));
			const key = `${location.modifier === '=' ? '=' : ''} ${location.path}`;
			if (!location.pattern && seen.has(key)) throw new ConfigError(`duplicate location "${location.path}"`, directive);
			if (!location.pattern) seen.add(key);
			locations.push(location);
		}
		return { settings, script: script.map((step) => this.step(step, settings)), locations };
	}

	private location(directive: Directive, outer: Settings): Location {
		const { args } = directive;
		const [given = '', path = ''] = args.length === 2 ? args : /^(=|~\*?|)(.*)/s.exec(args[0]!)!.slice(1);
		if (!['', '=', '^~', '~', '~*'].includes(given))
			throw new ConfigError(`invalid location modifier "${given}"`, directive);
		const isRegex = given.startsWith('~');
		const location: Location = {
			modifier: isRegex ? '~' : path.startsWith('@') ? '@' : (given as Location['modifier']),
			path,
			...(isRegex && { pattern: this.pattern(path, given === '~*', directive) }),
			...this.block(directive, outer)
		};
		const [root] = location.settings.own('root');
		if (root?.name === 'alias') this.aliases.set(root, location);
		return location;
	}

	private step(directive: Directive, settings: Settings): ScriptDirective {
		const { name, args } = directive;
		if (name === 'rewrite') return { ...directive, pattern: this.pattern(args[0]!, false, directive) };
		if (name !== 'if') return directive;
		if (!args[0]!.startsWith('(')) throw new ConfigError(`invalid condition "${args[0]}"`, directive);
		if (!args.at(-1)!.endsWith(')')) throw new ConfigError(`invalid condition "${args.at(-1)}"`, directive);
		// Strip the parentheses, which may be separate words or attached to the first and last word.
		const words = args.flatMap((word, i) => {
			const bare = word.slice(i === 0 ? 1 : 0, i === args.length - 1 ? -1 : undefined);
			return bare === '' && word !== '' ? [] : [bare];
		});
		const [first = '', operator = '', value = ''] = words;
		const isFileTest = words.length === 2 && /^!?-[fdex]$/.test(first);
		if (!isFileTest && (!first.startsWith('$') || (words.length !== 1 && words.length !== 3)))
			throw new ConfigError(`invalid condition "${first}"`, directive);
		if (words.length === 3 && !/^!?(=|~\*?)$/.test(operator))
			throw new ConfigError(`unexpected "${operator}" in condition`, directive);
		const pattern = !isFileTest && operator.includes('~') && this.pattern(value, operator.endsWith('*'), directive);
		return { ...directive, args: words, ...(pattern && { pattern }), inside: this.block(directive, settings) };
	}

	private pattern(text: string, ignoresCase: boolean, at: Directive): Pattern {
		const pattern = compilePattern(text, ignoresCase);
		if (!pattern) throw new ConfigError(`swarmlab can't read the regular expression "${text}"`, at);
		for (const name of pattern.names) this.captureNames.add(name);
		return pattern;
	}

	/**
	 * Resolves the host names in `proxy_pass` directives. Like nginx, this happens once at load time, unless the URL
	 * contains a variable.
	 */
	private *resolveUpstreams(outermost: Block): Process<void> {
		const blocks: (Block | Location)[] = [outermost];
		for (const block of blocks) {
			const isPrefix = 'modifier' in block && block.modifier !== '~' && block.modifier !== '@';
			for (const pass of block.settings.own('proxy_pass')) yield* this.upstreams.prepare(pass, isPrefix);
			blocks.push(...block.locations, ...block.script.flatMap(({ inside }) => inside ?? []));
		}
	}
}
