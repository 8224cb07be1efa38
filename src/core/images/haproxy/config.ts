import { spend } from '../../sim/process.ts';
import { DOCKER_DNS } from '../common/proxy/dns.ts';
import { LineError } from './conditions.ts';
import { GLOBAL, GLOBAL_FAMILY, OTHER_SECTIONS, RESOLVERS, suggestion } from './keywords.ts';
import { ProxyReader } from './proxy-lines.ts';
import { newSection, parseMs, DEFAULTS, type ProxyDefaults, type ProxySection, type Resolvers } from './sections.ts';

const ERRORS_MAX = 50;
/**
 * Global keywords that affect behaviour but aren't simulated, so the user gets a warning. Tuning keywords are ignored
 * silently.
 */
const GLOBAL_WITH_NOTE = /^(lua-load|external-check|setenv|presetenv|server-state|crt-base|set-var)/;

/** A parsed HAProxy configuration. Source: HAProxy's configuration manual, sections 2 to 5. */
export class ProxyConfig {
	readonly sections: ProxySection[] = [];
	readonly resolvers = new Map<string, Resolvers>();
	/** Parse errors, such as `parsing [FILE:5] : unknown keyword 'x' in 'frontend' section`. */
	readonly errors: string[] = [];
	/** Features that the configuration uses but that aren't simulated. */
	readonly unsupported = new Set<string>();
	/** The log target of the `global` section, which `log global` refers to. */
	globalLog: string | undefined;
	private readonly namedDefaults = new Map<string, ProxyDefaults>();
	private defaults = DEFAULTS;
	private readLine: ((words: string[], place: string) => void) | undefined;

	constructor(private readonly env: ReadonlyMap<string, string> = new Map()) {}

	read(text: string, file: string): void {
		spend(text.length / 8);
		const lines = text.split('\n');
		lines.forEach((line, i) => {
			if (this.errors.length >= ERRORS_MAX) return;
			const place = `${file}:${i + 1}`;
			try {
				const words = this.wordsOf(line);
				if (words.length > 0) this.statement(words, place);
			} catch (error) {
				if (!(error instanceof LineError)) throw error;
				// Add the file and line, unless the message already includes them.
				this.errors.push(
					error.message.includes(`[${place}]`) ? error.message : `parsing [${place}] : ${error.message}`
				);
			}
		});
		const last = lines.at(-1)!;
		if (last !== '')
			this.errors.push(
				`parsing [${file}:${lines.length}]: Missing LF on last line, file might have been truncated at position ${last.length + 1}.`
			);
	}

	/** Returns errors for references to undefined backends and resolvers. Call this after all files have been read. */
	brokenReferences(): string[] {
		return this.sections.flatMap(({ name, defaultBackend, switches, servers }) => [
			...[['default_backend', defaultBackend], ...switches.map(({ args }) => ['use_backend', args[0]!])]
				.filter(([, backend]) => backend !== '' && !this.backend(backend!))
				.map(([keyword, backend]) => `Proxy '${name}': unable to find required ${keyword}: '${backend}'.`),
			...servers
				.filter(({ resolvers }) => resolvers !== undefined && resolvers !== 'default' && !this.resolvers.has(resolvers))
				.map(
					(server) =>
						`proxy '${name}', server '${server.name}': unable to find required resolvers '${server.resolvers}'`
				)
		]);
	}

	backend(name: string): ProxySection | undefined {
		return this.sections.find((section) => section.name === name && section.kind !== 'frontend');
	}

	/** Splits a line into words. Environment variables are only expanded inside double quotes. */
	private wordsOf(line: string): string[] {
		const words: string[] = [];
		let isNew = true;
		for (const [piece] of line.matchAll(/#.*|[ \t\r]+|'[^']*'|"(?:[^"\\]|\\.)*"|\\.|[^]/gs)) {
			if (piece.startsWith('#')) break;
			if (piece === '"' || piece === "'") throw new LineError('unmatched quote');
			if (/^[ \t\r]/.test(piece)) {
				isNew = true;
				continue;
			}
			let text = /^["']/.test(piece) ? piece.slice(1, -1) : piece;
			if (piece.startsWith('"'))
				text = text.replace(
					/\$\{(\w+)(?:-([^}]*))?\}|\$(\w+)/g,
					(_, braced?: string, fallback?: string, bare?: string) => this.env.get(braced ?? bare!) ?? fallback ?? ''
				);
			if (!piece.startsWith("'"))
				text = text.replace(
					/\\([ #\\"'nrt])/g,
					(_, escaped: string) => ({ n: '\n', r: '\r', t: '\t' })[escaped] ?? escaped
				);
			words.push((isNew ? '' : words.pop()!) + text);
			isNew = false;
		}
		return words;
	}

	private statement(words: string[], place: string): void {
		const [keyword = '', name] = words;
		if (keyword.startsWith('.')) this.unsupported.add(`directive ${keyword}`);
		else if (keyword === 'global') this.readLine = (line) => this.globalLine(line);
		else if (keyword === 'resolvers' && name !== undefined) this.beginResolvers(name);
		else if (OTHER_SECTIONS.has(keyword)) this.readLine = () => {};
		else if (['defaults', 'frontend', 'backend', 'listen'].includes(keyword)) this.beginProxy(words, place);
		else if (this.readLine) this.readLine(words, place);
		else throw new LineError(`parsing [${place}]: unknown keyword '${keyword}' out of section.`);
	}

	private beginProxy([kind = '', name = '', from, source = '']: string[], place: string): void {
		if (name === '' && kind !== 'defaults') throw new LineError(`'${kind}' expects an <id> argument`);
		const inherited =
			(from === 'from' ? this.namedDefaults.get(source) : undefined) ??
			(kind === 'defaults' ? DEFAULTS : this.defaults);
		const section = newSection(kind, name, place, inherited);
		const reader = new ProxyReader(section, (what) => this.unsupported.add(what));
		this.readLine = (words, at) => reader.line(words, at);
		if (kind === 'defaults') {
			this.namedDefaults.set(name, (this.defaults = section));
			return;
		}
		if (kind === 'backend') section.defaultBackend = '';
		const duplicate = this.sections.find(
			(other) => other.name === name && (other.kind === kind || [kind, other.kind].includes('listen'))
		);
		this.sections.push(section);
		const typeOf = (each: string): string => each.replace('listen', 'proxy');
		if (duplicate)
			throw new LineError(
				`Parsing [${place}]: ${typeOf(kind)} '${name}' has the same name as ${typeOf(duplicate.kind)} '${name}' declared at ${duplicate.place}.`
			);
	}

	private globalLine([keyword = '', first]: string[]): void {
		if (!GLOBAL.has(keyword) && !GLOBAL_FAMILY.test(keyword))
			throw new LineError(`unknown keyword '${keyword}' in 'global' section${suggestion(keyword, GLOBAL)}`);
		if (keyword === 'log' && /^(stdout|stderr|fd@[12])$/.test(first ?? '')) this.globalLog = first;
		if (keyword === 'stats' && first === 'socket') this.unsupported.add('stats socket');
		if (GLOBAL_WITH_NOTE.test(keyword)) this.unsupported.add(`keyword ${keyword}`);
	}

	private beginResolvers(name: string): void {
		const resolvers = defaultResolvers();
		let hasServer = false;
		this.resolvers.set(name, resolvers);
		this.readLine = ([keyword = '', first = '', second = '']) => {
			if (!RESOLVERS.has(keyword)) throw new LineError(`unknown keyword '${keyword}' in 'resolvers' section`);
			if (keyword === 'nameserver' && !hasServer)
				resolvers.nameServer = { name: first, address: second.replace(/^\w+@|:\d+$/g, '') };
			if (keyword === 'timeout' && first === 'resolve') resolvers.everyMs = Math.max(100, parseMs(second) ?? 0);
			if (keyword === 'hold' && first === 'nx') resolvers.holdMs = parseMs(second) ?? 0;
			hasServer ||= keyword === 'nameserver';
		};
	}
}

/** Returns the default resolver settings, which use Docker's DNS server as /etc/resolv.conf does. */
export function defaultResolvers(): Resolvers {
	return { nameServer: { name: DOCKER_DNS, address: DOCKER_DNS }, everyMs: 1000, holdMs: 30_000 };
}

export function parseProxyConfig(text: string, file: string): ProxyConfig {
	const config = new ProxyConfig();
	config.read(text, file);
	return config;
}
