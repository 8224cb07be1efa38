import { ipToNumber, isIpAddress } from '../../sim/net/ip-address.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { resolveHost, queryNameServer } from '../common/proxy/dns.ts';
import { RoundRobin } from '../common/proxy/round-robin.ts';
import { parameter, parseMs, Settings } from './settings.ts';
import { ConfigError, type Directive } from './syntax.ts';

/** The TTL of records from Docker's embedded DNS server. Source: moby libnetwork/resolver.go, respTTL. */
const DOCKER_TTL_MS = 600_000;
/** How long nginx caches a failed DNS lookup for an upstream server. */
const RETRY_MS = 10_000;

/** One resolved address of an upstream server. */
export interface Peer {
	address: string;
	port: number;
	/** The arguments of the directive that defined this peer, such as `weight=2`. */
	server: readonly string[];
	open: number;
	fails: number;
	failedAt: number;
}

export interface ProxyUrl {
	isTls: boolean;
	/** The host and optional port, as written in the URL, such as 'web:8080'. */
	authority: string;
	host: string;
	port: number | undefined;
	uri: string;
}

export function parseProxyUrl(text: string): ProxyUrl | undefined {
	const [, scheme, authority, uri = ''] = /^(https?):\/\/([^/?]*)(.*)/is.exec(text) ?? [];
	if (authority === undefined) return undefined;
	return { isTls: scheme!.length === 5, authority, ...splitAuthority(authority), uri };
}

function splitAuthority(authority: string): { host: string; port: number | undefined } {
	const at = authority.lastIndexOf(':');
	return at < 0
		? { host: authority, port: undefined }
		: { host: authority.slice(0, at), port: Number(authority.slice(at + 1)) };
}

const portOf = ({ port, isTls }: ProxyUrl): number => port ?? (isTls ? 443 : 80);
const isPort = (port: number): boolean => Number.isInteger(port) && port > 0 && port < 65536;

function peersOf(addresses: readonly string[], port: number, server: readonly string[] = []): Peer[] {
	return addresses.map((address) => ({ address, port, server, open: 0, fails: 0, failedAt: 0 }));
}

/** A group of upstream servers that requests are balanced across. Source: ngx_http_upstream_round_robin.c. */
export class UpstreamGroup {
	private readonly roundRobin = new RoundRobin<Peer>();

	constructor(
		readonly name: string,
		public peers: Peer[],
		readonly settings = new Settings([])
	) {}

	/**
	 * Picks the peer for a request.
	 * @param tried the peers that this request has already tried
	 */
	choose(tried: readonly Peer[], clientAddress: string, nowMs: number): Peer | undefined {
		const usable = this.peers.filter(
			(peer) => !tried.includes(peer) && !peer.server.includes('down') && !this.isSuspended(peer, nowMs)
		);
		const regular = usable.filter(({ server }) => !server.includes('backup'));
		let peers = regular.length > 0 ? regular : usable;
		if (peers.length === 0) return undefined;
		// Like nginx's ip_hash, use only the first three octets of the client's address.
		if (this.settings.own('ip_hash').length > 0) return peers[(ipToNumber(clientAddress) >>> 8) % peers.length];
		if (this.settings.own('least_conn').length > 0) {
			const min = Math.min(...peers.map(({ open }) => open));
			peers = peers.filter(({ open }) => open === min);
		}
		return this.roundRobin.choose(peers, ({ server }) => Number(parameter(server, 'weight') ?? 1));
	}

	/**
	 * Returns true if a peer has reached `max_fails` and its `fail_timeout` hasn't expired. A group's only peer is never
	 * suspended.
	 */
	isSuspended({ server, fails, failedAt }: Peer, nowMs: number): boolean {
		const maxFails = Number(parameter(server, 'max_fails') ?? 1);
		const failTimeoutMs = parseMs(parameter(server, 'fail_timeout') ?? '') ?? 10_000;
		return this.peers.length > 1 && maxFails > 0 && fails >= maxFails && nowMs - failedAt <= failTimeoutMs;
	}
}

/** The upstream groups of one configuration, from both `upstream` blocks and `proxy_pass` URLs. */
export class Upstreams {
	private readonly named = new Map<string, UpstreamGroup>();
	private readonly implicit = new Map<string, UpstreamGroup>();
	private readonly dnsCache = new Map<string, { addresses: readonly string[]; untilMs: number }>();

	constructor(private readonly sys: ContainerSys) {}

	/**
	 * Registers an `upstream` block and resolves its servers.
	 * @throws ConfigError
	 */
	*define(upstream: Directive): Process<void> {
		const name = upstream.args[0]!;
		if (this.named.has(name)) throw new ConfigError(`duplicate upstream "${name}"`, upstream);
		const group = new UpstreamGroup(name, [], new Settings(upstream.block ?? []));
		const servers = group.settings.own('server');
		if (servers.length === 0) throw new ConfigError('no servers are inside upstream', upstream);
		for (const server of servers) {
			const [authority = '', ...options] = server.args;
			const invalid = options.find(
				(option) =>
					!/^(backup|down|resolve|drain|(weight|max_fails|max_conns)=\d+|(fail_timeout|service|route)=.+)$/.test(option)
			);
			if (invalid !== undefined) throw new ConfigError(`invalid parameter "${invalid}"`, server);
			for (const option of options.filter((each) => /^(drain|max_conns|service|route)/.test(each)))
				this.sys.machine.sim.notes.ignored(`${option} in nginx's upstream`);
			if (!options.includes('resolve')) group.peers.push(...(yield* this.find(authority, 80, server)));
			else if (group.settings.own('zone').length === 0)
				throw new ConfigError(
					`resolving names at run time requires upstream "${name}" in ${upstream.file}:${upstream.line} to be in shared memory`
				);
		}
		this.named.set(name, group);
	}

	/**
	 * Validates a `proxy_pass` directive and resolves its host, unless the URL contains a variable.
	 * @param canHaveUri true in prefix and exact locations, where the URL may include a path
	 * @throws ConfigError
	 */
	*prepare(pass: Directive, canHaveUri: boolean): Process<void> {
		if (pass.args[0]!.includes('$')) return;
		const url = parseProxyUrl(pass.args[0]!);
		if (!url) throw new ConfigError('invalid URL prefix', pass);
		if (url.uri !== '' && !canHaveUri) {
			throw new ConfigError(
				'"proxy_pass" cannot have URI part in location given by regular expression, or inside named location, or inside "if" statement, or inside "limit_except" block',
				pass
			);
		}
		if (this.named.has(url.host) && url.port !== undefined)
			throw new ConfigError(`upstream "${url.host}" may not have port ${url.port}`, pass);
		if (this.known(url)) return;
		const peers = yield* this.find(url.authority, portOf(url), pass);
		this.implicit.set(`${url.host}:${portOf(url)}`, new UpstreamGroup(url.host, peers));
	}

	/**
	 * Returns the upstream group for a URL, resolving its host if necessary. On failure, returns a message for the error
	 * log.
	 */
	*groupOf(url: ProxyUrl, settings: Settings): Process<UpstreamGroup | string> {
		const known = this.known(url);
		if (known) {
			yield* this.refresh(known, settings);
			return known;
		}
		if (!isPort(portOf(url))) return `invalid port in upstream "${url.authority}"`;
		const addresses = isIpAddress(url.host) ? [url.host] : yield* this.resolve(url.host, settings);
		if (typeof addresses === 'string') return addresses;
		// Shuffle the addresses, because nginx's resolver starts at a random address each time.
		return new UpstreamGroup(
			url.host,
			peersOf(addresses.length > 1 ? this.sys.machine.rng.shuffle([...addresses]) : addresses, portOf(url))
		);
	}

	private known(url: ProxyUrl): UpstreamGroup | undefined {
		return this.named.get(url.host) ?? this.implicit.get(`${url.host}:${portOf(url)}`);
	}

	private *find(authority: string, defaultPort: number, at: Directive): Process<Peer[]> {
		if (authority.startsWith('unix:'))
			throw new ConfigError("swarmlab does not simulate nginx's upstreams on Unix sockets", at);
		const { host, port = defaultPort } = splitAuthority(authority);
		if (!isPort(port)) throw new ConfigError(`invalid port in upstream "${authority}"`, at);
		if (host === '') throw new ConfigError(`no host in upstream "${authority}"`, at);
		const addresses = yield* resolveHost(this.sys, host);
		if (addresses.length === 0)
			throw new ConfigError(`host not found in upstream "${at.name === 'server' ? authority : host}"`, at);
		return peersOf(addresses, port, at.args);
	}

	/** Updates the addresses of servers that have the `resolve` parameter. */
	private *refresh(group: UpstreamGroup, outer: Settings): Process<void> {
		for (const { args } of group.settings.own('server').filter((server) => server.args.includes('resolve'))) {
			const { host, port = 80 } = splitAuthority(args[0]!);
			const found = yield* this.resolve(
				host,
				group.settings.own('resolver').length > 0 ? group.settings : outer,
				RETRY_MS
			);
			const addresses = typeof found === 'string' ? [] : found;
			const kept = group.peers.filter(({ server, address }) => server !== args || addresses.includes(address));
			const added = addresses.filter(
				(address) => !kept.some((peer) => peer.server === args && peer.address === address)
			);
			group.peers = [...kept, ...peersOf(added, port, args)];
		}
	}

	/**
	 * Resolves a host with the configured `resolver`, and caches the result. Returns the addresses or an error message.
	 * @param failureMs how long to cache a "not found" result
	 */
	private *resolve(host: string, settings: Settings, failureMs = 0): Process<readonly string[] | string> {
		const args = settings.all('resolver')[0]?.args;
		if (!args) return `no resolver defined to resolve ${host}`;
		const { sim } = this.sys.machine;
		let answer = this.dnsCache.get(host);
		if (!answer || answer.untilMs <= sim.now) {
			const addresses = yield* queryNameServer(this.sys, splitAuthority(args[0]!).host, host);
			if (addresses === 'no answer') {
				yield* sleep(settings.ms('resolver_timeout', 30_000));
				return `${host} could not be resolved (110: Operation timed out)`;
			}
			const validMs = parseMs(parameter(args, 'valid') ?? '');
			answer = {
				addresses,
				untilMs:
					sim.now + (addresses.length > 0 ? (validMs ?? DOCKER_TTL_MS) : Math.min(failureMs, validMs ?? failureMs))
			};
			if (answer.untilMs > sim.now) this.dnsCache.set(host, answer);
		}
		return answer.addresses.length > 0 ? answer.addresses : `${host} could not be resolved (3: Host not found)`;
	}
}
