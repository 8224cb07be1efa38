import { requireMemory } from '../../sim/limits/limits.ts';
import type { Header } from '../../formats/http/message.ts';
import { Acls, LineError, sampleOf } from './conditions.ts';
import { ACTIONS, BIND, OPTIONS, PROXY, SERVER, suggestion, WITHOUT_NOTE } from './keywords.ts';
import { valueAfter, parseMs, type ProxySection, type Rule } from './sections.ts';

const BALANCES = ['roundrobin', 'leastconn', 'source', 'first'] as const;
const TIMEOUTS = [
	'client',
	'server',
	'connect',
	'check',
	'queue',
	'http-keep-alive',
	'http-request',
	'tunnel',
	'tarpit',
	'client-fin',
	'server-fin'
];
const HEADER_ACTIONS = ['set-header', 'add-header', 'del-header'];
/** Matches the `bind` and `server` options that take no argument. All other options take one. */
const SWITCHES =
	/^(no-|force-|send-proxy|accept-proxy|check$|check-(ssl|send-proxy|via-socks4|reuse-pool)$|agent-check$|backup$|disabled$|enabled$|ssl$|ssl-reuse$|tfo$|v4v6$|v6only$|transparent$|defer-accept$|strict-|non-stick$|stick$|allow-0rtt$|tls-tickets$|generate-certificates$|prefer-client-ciphers$|mptcp$|renegotiate$|sni-auto$|check-sni-auto$)/;
const SERVER_SIZE = 4096;

/** Reads the lines of a defaults, frontend, backend or listen section. */
export class ProxyReader {
	private readonly acls: Acls;

	/** @param onUnsupported called for each feature that isn't simulated */
	constructor(
		private readonly section: ProxySection,
		private readonly onUnsupported: (what: string) => void
	) {
		this.acls = new Acls(onUnsupported);
	}

	/**
	 * Parses one line into the section.
	 * @throws LineError
	 */
	line([keyword = '', ...args]: string[], place: string): void {
		const { section } = this;
		const [first = '', second = ''] = args;
		if (!PROXY.has(keyword))
			throw new LineError(`unknown keyword '${keyword}' in '${section.kind}' section${suggestion(keyword, PROXY)}`);
		if (!WITHOUT_NOTE.proxy.has(keyword)) this.onUnsupported(`keyword ${keyword}`);
		switch (keyword) {
			case 'acl':
				return this.acls.define(first, args.slice(1));
			case 'balance':
				return this.balance(first);
			case 'bind':
				return this.bind(first, args.slice(1), place);
			case 'cookie':
				if (args.includes('insert')) section.cookie = first;
				else this.onUnsupported('cookie without insert');
				return;
			case 'default_backend':
				section.defaultBackend = first;
				return;
			case 'default-server':
				this.checkOptions(args, 'server', `[${place}] : 'default-server' : `);
				section.serverDefaults = [...section.serverDefaults, ...args];
				return;
			case 'http-check':
				return this.httpCheck(args);
			case 'http-request':
				return this.rule(section.requestRules, keyword, args, [
					...HEADER_ACTIONS,
					'allow',
					'deny',
					'redirect',
					'return',
					'set-path'
				]);
			case 'http-response':
				return this.rule(section.responseRules, keyword, args, HEADER_ACTIONS);
			case 'log':
				if (/^(global|stdout|stderr|fd@[12])$/.test(first)) section.logsTo = first;
				return;
			case 'mode':
				if (first !== 'http' && first !== 'tcp') throw new LineError(`unknown proxy mode '${first}'.`);
				section.mode = first;
				return;
			case 'monitor-uri':
				section.monitorUri = first;
				return;
			case 'no':
				if (first === 'log') section.logsTo = undefined;
				section.options = section.options.filter((option) => option !== second);
				return;
			case 'option':
				return this.option(first, args.slice(1));
			case 'redirect':
				return this.rule(section.requestRules, keyword, [keyword, ...args], [keyword]);
			case 'retries':
				section.retries = Math.min(100, Number(first) || 0);
				return;
			case 'server':
				if (second === '')
					throw new LineError(`[${place}] : 'server' expects <name> and <addr>[:<port>] as arguments.`);
				return this.server([first], args.slice(1), place);
			case 'server-template':
				return this.template(first, second, args.slice(2), place);
			case 'stats':
				return this.stats(first, second);
			case 'timeout':
				return this.timeout(first, second);
			case 'use_backend':
				if (first.includes('%')) return this.onUnsupported('use_backend with a computed name');
				section.switches.push(this.conditional(args, 'switching rule'));
		}
	}

	private balance(name: string): void {
		const balance = name === 'static-rr' ? 'roundrobin' : BALANCES.find((known) => known === name);
		if (balance) this.section.balance = balance;
		else if (/^(uri$|url_param$|hdr\(|rdp-cookie|random|hash$|sticky$|log-hash$)/.test(name))
			this.onUnsupported(`balance ${name}`);
		else
			throw new LineError(
				"balance only supports 'roundrobin', 'static-rr', 'leastconn', 'source', 'uri', 'url_param', 'hdr(name)' and 'rdp-cookie(name)' options."
			);
	}

	private bind(addresses: string, options: string[], place: string): void {
		this.checkOptions(options, 'bind', `'bind ${addresses}' in section '${this.section.kind}': `);
		for (const address of addresses.split(',')) {
			const [, host, digits] = /^(.*):(\d+)$/.exec(address) ?? [];
			if (!address.includes(':') && !/[/@]/.test(address))
				throw new LineError(`'bind' : missing port specification in '${address}'`);
			if (host === undefined || host.startsWith('quic')) {
				this.onUnsupported(`bind ${address}`);
				continue;
			}
			const port = Number(digits);
			if (port < 1 || port > 65535) throw new LineError(`'bind' : invalid port '${digits}'`);
			if (!/^(\*|0\.0\.0\.0|::|\[::\])?$/.test(host)) this.onUnsupported(`bind to the single address ${host}`);
			if (!this.section.binds.includes(port)) this.section.binds.push(port);
			if (options.includes('ssl'))
				this.section.tls.set(port, {
					file: valueAfter(options, 'crt') ?? '',
					place,
					hasHttp2: /h2/.test(valueAfter(options, 'alpn') ?? '')
				});
		}
	}

	private checkOptions(options: readonly string[], kind: 'bind' | 'server', start: string): void {
		const known = kind === 'bind' ? BIND : SERVER;
		for (let at = 0; at < options.length; at += SWITCHES.test(options[at]!) ? 1 : 2) {
			const option = options[at]!;
			if (!known.has(option)) throw new LineError(`${start}unknown keyword '${option}'${suggestion(option, known)}`);
			if (!WITHOUT_NOTE[kind].has(option)) this.onUnsupported(`${kind} option ${option}`);
		}
	}

	private option(name: string, args: string[]): void {
		const { section } = this;
		if (!OPTIONS.has(name)) throw new LineError(`unknown option '${name}'${suggestion(name, OPTIONS)}`);
		if (!WITHOUT_NOTE.option.has(name)) this.onUnsupported(`option ${name}`);
		if (name === 'forwardfor' && args.length > 0 && args[0] !== 'except')
			this.onUnsupported(`option forwardfor ${args[0]}`);
		section.options = [...section.options, name];
		if (name !== 'httpchk' || args.length === 0) return;
		const [method = '', path = ''] = args.length === 1 ? ['OPTIONS', ...args] : args;
		section.httpCheck = { ...section.httpCheck, method, path };
	}

	private httpCheck([command = '', ...args]: string[]): void {
		const check = this.section.httpCheck;
		if (command === 'expect' && ['status', 'string'].includes(args[0] ?? ''))
			this.section.httpCheck = { ...check, expected: args };
		else if (command !== 'send') this.onUnsupported(`http-check ${command} ${args[0] ?? ''}`.trim());
		else {
			const headers = args.flatMap((word, at): Header[] =>
				word === 'hdr' ? [[args[at + 1] ?? '', args[at + 2] ?? '']] : []
			);
			this.section.httpCheck = {
				...check,
				method: valueAfter(args, 'meth') ?? check.method,
				path: valueAfter(args, 'uri') ?? check.path,
				headers
			};
		}
	}

	/**
	 * Parses a rule and appends it to `rules`. Actions that aren't listed in `simulated` are reported as unsupported
	 * instead.
	 */
	private rule(rules: Rule[], keyword: string, words: string[], simulated: readonly string[]): void {
		const action = (words[0] ?? '').replace(/\(.*/, '');
		if (!ACTIONS.has(action) && !action.startsWith('lua.'))
			throw new LineError(
				`'${keyword}' expects ${[...ACTIONS].map((known) => `'${known}'`).join(', ')}, but got '${action}'.`
			);
		const rule = this.conditional(words, `an '${keyword} ${action}' condition`);
		const [unknown] =
			[...rule.args.join(' ').matchAll(/%\[([^\]]*)\]|%[a-zA-Z]{2,}\b/g)].find(
				([, sample = '']) => !sampleOf(sample)
			) ?? [];
		const hasFile = action === 'return' && rule.args.some((word) => /file/.test(word));
		if (simulated.includes(action) && unknown === undefined && !hasFile) rules.push(rule);
		else this.onUnsupported(`${keyword} ${action}${unknown ? ` with ${unknown}` : ''}${hasFile ? ' with a file' : ''}`);
	}

	private conditional(words: string[], what: string): Rule {
		try {
			return this.acls.conditional(words);
		} catch (error) {
			throw error instanceof LineError
				? new LineError(`error detected while parsing ${what} : ${error.message}.`)
				: error;
		}
	}

	private template(prefix: string, range: string, rest: string[], place: string): void {
		const [, low = '1', high] = /^(?:(\d+)-)?(\d+)$/.exec(range) ?? [];
		if (high === undefined || rest.length === 0)
			throw new LineError(`[${place}] : 'server-template' expects <prefix> <nb | range> <addr>[:<port>] as arguments.`);
		const count = Math.max(0, Number(high) - Number(low) + 1);
		requireMemory((this.section.servers.length + count) * SERVER_SIZE);
		this.server(
			Array.from({ length: count }, (_, i) => `${prefix}${Number(low) + i}`),
			rest,
			place
		);
	}

	private server(names: readonly string[], [address = '', ...own]: string[], place: string): void {
		const { kind, name: proxy, serverDefaults, servers } = this.section;
		if (kind === 'frontend')
			throw new LineError(
				`[${place}] : parsing [${place}] : 'server' not allowed because frontend '${proxy}' has no backend capability.`
			);
		const start = `[${place}] : 'server ${proxy}/${names[0]}' : `;
		this.checkOptions(own, 'server', start);
		const [, host, port = '0'] = /^(?:ipv4@)?([\w.-]+)(?::(\d+))?$/.exec(address) ?? [];
		if (host === undefined && /^[/\w]+@|^\/|:[+-]|::/.test(address)) return this.onUnsupported(`server at ${address}`);
		if (host === undefined) throw new LineError(`${start}invalid address: '${address}'`);
		const options = [...serverDefaults, ...own];
		const number = (key: string, fallback: number): number => parseInt(valueAfter(options, key) ?? '') || fallback;
		const isChecked = options.lastIndexOf('check') > options.lastIndexOf('no-check');
		for (const name of names) {
			servers.push({
				name,
				place,
				host,
				port: Number(port),
				checkMs: isChecked ? Math.max(100, parseMs(valueAfter(options, 'inter') ?? '') ?? 2000) : undefined,
				checkPort: number('port', 0) || undefined,
				fall: number('fall', 3),
				rise: number('rise', 2),
				weight: valueAfter(options, 'weight') === '0' ? 0 : number('weight', 1),
				backup: options.includes('backup'),
				isDisabled: options.includes('disabled'),
				isTls: options.includes('ssl'),
				cookie: valueAfter(options, 'cookie'),
				resolvers: valueAfter(options, 'resolvers'),
				initAddr: (valueAfter(options, 'init-addr') ?? 'last,libc').split(',')
			});
		}
	}

	private stats(setting: string, value: string): void {
		const { section } = this;
		section.statsUri = setting === 'uri' ? value : section.statsUri || '/haproxy?stats';
		if (setting === 'auth') section.statsUsers = [...section.statsUsers, value];
		if (['admin', 'http-request', 'refresh', 'scope'].includes(setting)) this.onUnsupported(`stats ${setting}`);
	}

	private timeout(name: string, value: string): void {
		if (!TIMEOUTS.includes(name) && name !== 'client-hs') {
			const names = TIMEOUTS.map((each) => `'${each}'`);
			throw new LineError(`'timeout' supports ${names.slice(0, -1).join(', ')} and ${names.at(-1)} (got '${name}')`);
		}
		const ms = parseMs(value);
		if (value === '') throw new LineError(`'timeout ${name}' expects an integer value (in milliseconds)`);
		if (ms === undefined)
			throw new LineError(`unexpected character '${value.replace(/^\d+(us|ms|[smhd])?/, '')[0]}' in 'timeout ${name}'`);
		this.section.timeouts = { ...this.section.timeouts, [name]: ms };
	}
}
