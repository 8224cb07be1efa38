import { byteLength } from '../../sim/utf8.ts';
import { recordRefusal } from '../../sim/net/journey.ts';
import type { Connection } from '../../sim/net/connection.ts';
import { sleep, type Proc, type Process } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import { withinLimits } from '../../sim/limits/within-limits.ts';
import {
	canonicalHeader,
	httpDate,
	logDate,
	serveHttp,
	splitTarget,
	type HttpRequest,
	type HttpResponse
} from '../../formats/http/server.ts';
import { ListenError } from '../../engine/runtime/program.ts';
import { Client } from '../common/proxy/client.ts';
import { withoutHeaders } from '../common/proxy/forward.ts';
import { OpenRequests } from '../common/open-requests.ts';
import { withTimeout } from '../common/timeout.ts';
import { headerOf, parseHeader, type Header } from '../../formats/http/message.ts';
import { createResolvers, type Resolver } from './acme/resolver.ts';
import { CHALLENGE_PROTOCOL } from './acme/validation.ts';
import { providerOf, TraefikError, type DynamicConfiguration } from './configuration.ts';
import { DockerProvider } from './docker-provider.ts';
import { provideFiles } from './file-provider.ts';
import type { Instance } from './instance.ts';
import { internalConfiguration } from './internal-provider.ts';
import { writeLine } from './log.ts';
import { isInRanges, NOT_FOUND, type Request } from './request.ts';
import { Routing } from './routing.ts';
import { portOf } from './static-configuration.ts';

const GRACE_MS = 10_000;

/** Listens on the entry points, and routes requests using the providers' latest configuration. */
export class Server {
	private readonly configurations = new Map<string, DynamicConfiguration>();
	private routing: Routing;
	private readonly resolvers: Resolver[];
	private readonly closers: (() => void)[] = [];
	private healthChecks: Proc[] = [];
	private readonly requests = new OpenRequests();
	private count = 0;

	constructor(
		private readonly traefik: Instance,
		private readonly scope: Scope
	) {
		this.configurations.set('internal', internalConfiguration(traefik));
		this.resolvers = createResolvers(traefik, (name, given) => this.apply(name, given));
		this.routing = new Routing(this.configurations, traefik);
	}

	/**
	 * Opens the port of each entry point.
	 * @throws TraefikError if an address is invalid or can't be bound
	 */
	listen(): void {
		const { sys, entryPoints } = this.traefik;
		for (const [name, entryPoint] of Object.entries(entryPoints)) {
			const { address = '' } = entryPoint;
			const port = portOf(entryPoint);
			const failed = (problem: string): TraefikError =>
				new TraefikError(
					`error while building entryPoint ${name}: building listener: error opening listener: listen tcp${problem}`
				);
			// Skip UDP entry points, and entry points without an address, which would get a random port.
			if (address === '' || /\/udp$/i.test(address)) continue;
			if (port === undefined) throw failed(`: address ${address}: missing port in address`);
			if (!(Number(port) < 65536))
				throw failed(/^\d+$/.test(port) ? `: address ${port}: invalid port` : `: lookup tcp/${port}: unknown port`);
			if (!/^(0\.0\.0\.0|\[::\])?:/.test(address))
				sys.machine.sim.notes.show(
					`Swarmlab's Traefik listens on all addresses of its container, and not only on ${address}.`
				);
			try {
				this.closers.push(sys.listen(Number(port), (connection) => this.serve(name, connection)));
			} catch (error) {
				throw error instanceof ListenError ? failed(` ${address}: bind: ${error.text.toLowerCase()}`) : error;
			}
		}
	}

	startProviders(): void {
		const { configuration, log } = this.traefik;
		const { file, docker, swarm } = configuration.providers ?? {};
		const deliver = (name: string) => (given: DynamicConfiguration) => this.apply(name, given);
		const started = (type: string): void => log.add('info', `Starting provider ${type}`);
		started('aggregator *aggregator.ProviderAggregator');
		if (file) started('*file.Provider');
		started('*traefik.Provider');
		if (docker) started('*docker.Provider');
		if (swarm) started('*docker.SwarmProvider');
		started('*acme.ChallengeTLSALPN');
		for (const resolver of this.resolvers) {
			started('*acme.Provider');
			this.spawn(resolver.run());
		}
		if (file) this.spawn(provideFiles(file, this.traefik, deliver('file')));
		if (docker) this.spawn(new DockerProvider('docker', docker, this.traefik, deliver('docker')).run());
		if (swarm) this.spawn(new DockerProvider('swarm', swarm, this.traefik, deliver('swarm')).run());
	}

	/**
	 * Shuts down gracefully. /ping starts failing immediately, and the ports close after requestAcceptGraceTimeout.
	 * In-flight requests then have graceTimeOut to finish.
	 */
	*stop(): Process<void> {
		const { log, entryPoints } = this.traefik;
		const cycles = Object.values(entryPoints).map(({ transport }) => transport?.lifeCycle ?? {});
		this.traefik.isStopping = true;
		yield* log.write('info', 'I have to go...');
		yield* log.write('info', 'Stopping server gracefully');
		yield* sleep(Math.max(...cycles.map(({ requestAcceptGraceTimeout = 0 }) => requestAcceptGraceTimeout)));
		for (const close of this.closers) close();
		yield* withTimeout(Math.max(...cycles.map(({ graceTimeOut = GRACE_MS }) => graceTimeOut)), this.requests.drain());
		yield* log.write('info', 'Server stopped');
		yield* log.write('info', 'Shutting down');
	}

	private spawn(process: Process): Proc {
		return this.scope.spawn(
			withinLimits(process, (text) => this.traefik.sys.stderr.write(text)),
			{ name: 'traefik' }
		);
	}

	private *apply(providerName: string, configuration: DynamicConfiguration): Process<void> {
		const text = JSON.stringify(configuration);
		if (text !== JSON.stringify(this.configurations.get(providerName))) {
			// Don't log the ACME provider's configuration, because it contains private keys.
			const shown = providerName.endsWith('.acme') ? '{"tls":{}}' : text;
			this.traefik.log.add('debug', `Configuration received config=${shown}`, { providerName });
			this.configurations.set(providerName, configuration);
			this.routing = new Routing(this.configurations, this.traefik);
			for (const order of this.resolvers.flatMap((resolver) => resolver.ordersFor(this.routing))) this.spawn(order);
			for (const check of this.healthChecks) check.kill('SIGKILL');
			this.healthChecks = [...this.routing.balancers].flatMap(([name, balancer]) => {
				const check = this.routing.services.get(name)!.settings.loadBalancer!.healthCheck;
				return check ? [this.spawn(balancer.checkHealth(check))] : [];
			});
		}
		yield* this.traefik.log.flush();
	}

	/** Serves one connection. Every entry point accepts both TLS and plain HTTP. */
	private *serve(entryPoint: string, connection: Connection): Process {
		const client = new Client(connection);
		yield* client.acceptTls([CHALLENGE_PROTOCOL, 'h2', 'http/1.1'], (name, protocol) =>
			protocol === CHALLENGE_PROTOCOL
				? this.traefik.challenges.certificateFor(name)
				: this.routing.certificates.choose(name)
		);
		return yield* serveHttp(client, (http) => this.requests.track(this.respond(entryPoint, client, http)));
	}

	private *respond(entryPoint: string, client: Client, http: HttpRequest): Process<HttpResponse> {
		const { sim } = this.traefik.sys.machine;
		const startedMs = sim.wallMs;
		const [path, query] = splitTarget(http.target);
		const host = http.headers.get('host') ?? '';
		const headers = this.forwardedHeaders(entryPoint, client, host, http);
		const request: Request = { client, method: http.method, host, path, query, headers, body: http.body };
		const route = this.routing.find(entryPoint, request);
		if (!route) recordRefusal(this.traefik.sys.machine.sim, 'no proxy route');
		const response = route ? yield* route.handler(request) : NOT_FOUND;
		if (this.isLogged(route?.name, response.status)) {
			const line = [
				`${client.remote} - ${request.user ?? '-'} [${logDate(startedMs)}] "${http.method} ${http.target} ${client.versionOf(http)}"`,
				`${response.status} ${byteLength(response.body)} "-" "-" ${++this.count}`,
				`"${route?.name ?? '-'}" "${request.serverUrl ?? '-'}" ${sim.wallMs - startedMs}ms`
			];
			yield* writeLine(this.traefik.sys, this.traefik.configuration.accessLog!.filePath, line.join(' '));
		}
		const date: Header[] = headerOf(response.headers, 'date') ? [] : [['Date', httpDate(sim.wallMs)]];
		return { ...response, headers: [...response.headers, ...date].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)) };
	}

	/**
	 * Returns the request's headers with X-Forwarded-* added. Values sent by the client are only kept if the entry point
	 * trusts that client.
	 */
	private forwardedHeaders(entryPoint: string, client: Client, host: string, http: HttpRequest): Header[] {
		const { insecure, trustedIPs = [] } = this.traefik.entryPoints[entryPoint]!.forwardedHeaders ?? {};
		const isTrusted = insecure === true || isInRanges(client.remote, trustedIPs);
		const given = withoutHeaders(http.headerLines.map(parseHeader), 'Host', 'X-Forwarded-Server')
			.map(([name, value]): Header => [canonicalHeader(name), value])
			.filter(([name]) => isTrusted || !/^X-(Forwarded-|Real-Ip$)/.test(name));
		const scheme = headerOf(given, 'x-forwarded-proto') ?? (client.tls ? 'https' : 'http');
		const own: Header[] = [
			['X-Forwarded-Host', host],
			['X-Forwarded-Port', /:(\d+)$/.exec(host)?.[1] ?? (scheme === 'https' ? '443' : '80')],
			['X-Forwarded-Proto', scheme],
			['X-Forwarded-Server', this.traefik.sys.hostname],
			['X-Real-Ip', client.remote]
		];
		return [...given, ...withoutHeaders(own, ...given.map(([name]) => name))];
	}

	private isLogged(router: string | undefined, status: number): boolean {
		const {
			configuration: { accessLog },
			version
		} = this.traefik;
		if (!accessLog) return false;
		const service = (router && this.routing.routers.get(router)?.settings.service) ?? '';
		if (service.includes('@') && providerOf(service) === 'internal' && !version.isV2 && !accessLog.addInternals)
			return false;
		const ranges = accessLog.filters?.statusCodes?.map((range) => range.split('-').map(Number));
		return !ranges || ranges.some(([low = 0, high = low]) => status >= low && status <= high);
	}
}
