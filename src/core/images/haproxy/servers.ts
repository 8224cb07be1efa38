import { ipToNumber, isIpAddress } from '../../sim/net/ip-address.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import {
	connectTo,
	forward,
	KERNEL_CONNECT_MS,
	type ConnectFailure,
	type Failure,
	type Upstream
} from '../common/proxy/forward.ts';
import { resolveHost, queryNameServer } from '../common/proxy/dns.ts';
import { RoundRobin } from '../common/proxy/round-robin.ts';
import { alert } from './alerts.ts';
import type { ProxySection, ProxyServer, Resolvers } from './sections.ts';

/** Delay before retrying a connection to the same server, in ms. */
const TURNAROUND_MS = 1000;

const PROBLEMS: Readonly<Record<Failure | 'client gone', string>> = {
	refused: 'Layer4 connection problem, info: "Connection refused"',
	'no route': 'Layer4 connection problem, info: "No route to host"',
	'connect timeout': 'Layer4 timeout',
	'read timeout': 'Layer7 timeout',
	closed: 'Layer7 invalid response',
	garbage: 'Layer7 invalid response',
	'client gone': ''
};

/** A backend server's configuration together with its run-time state. */
export interface ServerState extends ProxyServer {
	/** The resolved IP address. While it's undefined, the server is in maintenance mode. */
	address: string | undefined;
	isUp: boolean;
	/** The number of consecutive health checks whose result disagreed with `isUp`. */
	contrary: number;
	sessions: number;
	open: number;
}

export const isUsable = ({ address, isUp, isDisabled }: ServerState): boolean =>
	address !== undefined && isUp && !isDisabled;
export const isConnectFailure = (result: unknown): result is ConnectFailure =>
	result === 'refused' || result === 'no route' || result === 'connect timeout';

/** Load-balances and health-checks the servers of a `backend` or `listen` section. */
export class Backend {
	readonly servers: ServerState[];
	private readonly roundRobin = new RoundRobin<ServerState>();

	constructor(
		private readonly sys: ContainerSys,
		readonly section: ProxySection
	) {
		// A server starts as up, but is marked down if its first check fails.
		this.servers = section.servers.map((server) => ({
			...server,
			address: undefined,
			isUp: true,
			contrary: server.fall - 1,
			sessions: 0,
			open: 0
		}));
	}

	/** Resolves each server's initial address according to `init-addr`. Returns the warnings and errors to log. */
	*resolveInitialAddresses(): Process<{ level: 'ALERT' | 'WARNING'; text: string }[]> {
		const problems: { level: 'ALERT' | 'WARNING'; text: string }[] = [];
		for (const server of this.servers) {
			const { host, initAddr, place, name } = server;
			const usesLibc = isIpAddress(host) || initAddr.includes('libc');
			server.address = (usesLibc ? yield* resolveHost(this.sys, host) : [])[0] ?? initAddr.find(isIpAddress);
			if (server.address !== undefined || !usesLibc) continue;
			const text = `[${place}] : 'server ${this.section.name}/${name}' : could not resolve address '${host}'`;
			problems.push(
				initAddr.includes('none')
					? { level: 'WARNING', text: `${text}, disabling server.` }
					: { level: 'ALERT', text: `${text}.` }
			);
		}
		return problems;
	}

	/**
	 * Picks a server with the configured balancing algorithm. A backup server is only used when all regular servers are
	 * down.
	 */
	private choose(clientAddress: string, avoided?: ServerState): ServerState | undefined {
		const up = this.servers.filter((server) => isUsable(server) && server.weight > 0);
		const regular = up.filter(({ backup }) => !backup);
		const all = regular.length > 0 ? regular : up.slice(0, 1);
		const candidates = all.length > 1 ? all.filter((server) => server !== avoided) : all;
		const { balance } = this.section;
		if (balance === 'first') return candidates[0];
		if (balance === 'source') return candidates[ipToNumber(clientAddress) % candidates.length];
		const min = candidates.reduce((count, { open }) => Math.min(count, open), Infinity);
		return this.roundRobin.choose(
			balance === 'leastconn' ? candidates.filter(({ open }) => open === min) : candidates,
			({ weight }) => weight
		);
	}

	/**
	 * Runs `work` against a server, and retries if the connection fails. Retries only switch servers if `option
	 * redispatch` is set.
	 * @param preferred the server named by the client's sticky cookie
	 * @returns the server and the result, or undefined if no server is up
	 */
	*withServer<T>(
		client: { address: string; port: number },
		preferred: ServerState | undefined,
		work: (upstream: Upstream) => Process<T | ConnectFailure>
	): Process<{ server: ServerState; result: T | ConnectFailure } | undefined> {
		const { timeouts, retries, options } = this.section;
		const connectMs = timeouts.connect || KERNEL_CONNECT_MS;
		let server = preferred ?? this.choose(client.address);
		for (let tries = 0; server?.address !== undefined; tries++) {
			server.sessions++;
			server.open++;
			const result = yield* work({
				address: server.address,
				port: server.port || client.port,
				isTls: server.isTls,
				connectMs,
				answerMs: timeouts.server || undefined
			});
			server.open--;
			if (!isConnectFailure(result) || tries >= retries) return { server, result };
			const next: ServerState = (options.includes('redispatch') && this.choose(client.address, server)) || server;
			if (next === server && result !== 'connect timeout') yield* sleep(Math.min(connectMs, TURNAROUND_MS));
			server = next;
		}
		return undefined;
	}

	/** Runs periodic health checks on a server, and marks it up or down. */
	*runHealthChecks(server: ServerState, everyMs: number): Process {
		const { sim } = this.sys.machine;
		for (;;) {
			yield* sleep(everyMs);
			if (server.address === undefined || server.isDisabled) continue;
			const startedMs = sim.now;
			const { isGood, why } = yield* this.check(server, server.address, everyMs);
			server.contrary = isGood === server.isUp ? 0 : server.contrary + 1;
			if (server.contrary < (server.isUp ? server.fall : server.rise)) continue;
			server.isUp = isGood;
			server.contrary = 0;
			yield* this.report(
				server,
				`is ${isGood ? 'UP' : 'DOWN'}, reason: ${why}, check duration: ${sim.now - startedMs}ms.`
			);
		}
	}

	private *check(server: ServerState, address: string, limitMs: number): Process<{ isGood: boolean; why: string }> {
		const { options, httpCheck, timeouts } = this.section;
		const upstream = {
			address,
			port: server.checkPort ?? server.port,
			isTls: server.isTls,
			isCheck: true,
			connectMs: limitMs,
			answerMs: timeouts.check ?? limitMs
		};
		if (!options.includes('httpchk')) {
			const connection = yield* connectTo(this.sys, upstream);
			if (typeof connection === 'string') return { isGood: false, why: PROBLEMS[connection] };
			connection.close();
			return { isGood: true, why: 'Layer4 check passed' };
		}
		const { method, path, headers, expected: [kind, wanted = ''] = [] } = httpCheck;
		const answer = yield* forward(this.sys, upstream, { method, target: path, headers, version: 'HTTP/1.0' });
		if (typeof answer === 'string') return { isGood: false, why: PROBLEMS[answer] };
		const { status, body } = answer;
		if (kind === 'string' && !body.includes(wanted))
			return { isGood: false, why: 'Layer7 invalid response, info: "HTTP content check did not match"' };
		const ranges = (kind === 'status' ? wanted : '200-399').split(',').map((range) => range.split('-').map(Number));
		const isGood = kind === 'string' || ranges.some(([low = 0, high = low]) => status >= low && status <= high);
		return {
			isGood,
			why: isGood
				? `Layer7 check passed, code: ${status}`
				: `Layer7 wrong status, code: ${status}, info: "${answer.reason}"`
		};
	}

	/**
	 * Resolves `host` periodically, and assigns each of its addresses to one server. Source: HAProxy src/server.c,
	 * snr_resolution_cb.
	 */
	*runResolver(host: string, resolversName: string, { nameServer, everyMs, holdMs }: Resolvers): Process {
		const { sim } = this.sys.machine;
		const servers = this.servers.filter((server) => server.host === host && server.resolvers === resolversName);
		for (let knownAt = -Infinity; ; yield* sleep(everyMs)) {
			const answer = yield* queryNameServer(this.sys, nameServer.address, host);
			const addresses = answer === 'no answer' ? [] : answer;
			if (addresses.length > 0) knownAt = sim.now;
			else if (sim.now - knownAt < holdMs) continue;
			const free = new Set(addresses);
			const unassigned = servers.filter(({ address = '' }) => !free.delete(address));
			const offered = [...free];
			for (const server of unassigned) {
				const why =
					answer === 'no answer'
						? 'DNS timeout status'
						: addresses.length === 0
							? 'DNS NX status'
							: 'No IP for server ';
				yield* this.setAddress(server, offered.shift(), `${resolversName}/${nameServer.name}`, why);
			}
		}
	}

	private *setAddress(
		server: ServerState,
		address: string | undefined,
		source: string,
		whyNone: string
	): Process<void> {
		const old = server.address;
		const name = `${this.section.name}/${server.name}`;
		server.address = address;
		if (address === undefined)
			return old === undefined ? undefined : yield* this.report(server, `is going DOWN for maintenance (${whyNone}).`);
		yield* alert(this.sys, 'WARNING', `${name} changed its IP from ${old ?? '(none)'} to ${address} by ${source}.`);
		if (old !== undefined) return;
		Object.assign(server, { isUp: true, contrary: server.fall - 1 });
		yield* alert(this.sys, 'WARNING', `Server ${name} ('${server.host}') is UP/READY (resolves again).`);
		yield* alert(this.sys, 'WARNING', `Server ${name} administratively READY thanks to valid DNS answer.`);
	}

	private *report(server: ServerState, change: string): Process<void> {
		const up = this.servers.filter(isUsable);
		const backups = up.filter(({ backup }) => backup).length;
		const counts = `${up.length - backups} active and ${backups} backup servers`;
		const tail = isUsable(server)
			? `${counts} online. 0 sessions requeued, 0 total in queue.`
			: `${counts} left. ${server.open} sessions active, 0 requeued, 0 remaining in queue.`;
		const { kind, name } = this.section;
		yield* alert(this.sys, 'WARNING', `Server ${name}/${server.name} ${change} ${tail}`);
		if (up.length === 0)
			yield* alert(this.sys, 'ALERT', `${kind === 'listen' ? 'proxy' : kind} '${name}' has no server available!`);
	}
}
