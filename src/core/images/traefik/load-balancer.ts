import { sha1 } from '@noble/hashes/legacy.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { recordRefusal } from '../../sim/net/journey.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { sha256Hex } from '../../formats/sha256.ts';
import { goCertificateError } from '../../formats/tls/tls.ts';
import { bytesOf } from '../../sim/utf8.ts';
import { canonicalHeader, type HttpResponse } from '../../formats/http/server.ts';
import {
	endToEndHeaders,
	forward,
	forwardedResponseHeaders,
	withoutHeaders,
	type Upstream
} from '../common/proxy/forward.ts';
import { resolveHost } from '../common/proxy/dns.ts';
import { RoundRobin } from '../common/proxy/round-robin.ts';
import { headerOf, type Header } from '../../formats/http/message.ts';
import type { Cookie, HealthCheck, LoadBalancer } from './configuration.ts';
import type { Instance } from './instance.ts';
import { statusResponse, targetOf, textError, withHeader, type Request } from './request.ts';

const DIAL_MS = 30_000;
export const CHECK_INTERVAL_MS = 30_000;
export const CHECK_TIMEOUT_MS = 5000;

interface Server {
	url: string;
	weight: number;
	isUp: boolean;
	/** Identifies the server in the sticky session cookie. */
	hash: string;
}

/** Load-balances a service's requests across its servers. */
export class Balancer {
	readonly servers: readonly Server[];
	readonly cookie: (Cookie & { name: string }) | undefined;
	private readonly roundRobin = new RoundRobin<Server>();

	constructor(
		private readonly name: string,
		private readonly settings: LoadBalancer,
		private readonly traefik: Instance
	) {
		const cookie = settings.sticky?.cookie;
		const defaultName = (): string =>
			`_${bytesToHex(sha1(Uint8Array.from(bytesOf(`_TRAEFIK_BACKEND_${name}`)))).slice(0, 5)}`;
		this.cookie = cookie && { name: cookie.name ?? defaultName(), ...cookie, path: cookie.path ?? '/' };
		this.servers = (settings.servers ?? []).map(({ url = '', weight = 1 }) => ({
			url,
			weight,
			isUp: true,
			hash: cookie ? sha256Hex(url).slice(0, 16) : ''
		}));
		if ((settings.strategy ?? 'wrr') !== 'wrr')
			traefik.sys.machine.sim.notes.ignored(`Traefik's strategy ${settings.strategy}`);
	}

	*handle(request: Request): Process<HttpResponse> {
		const up = this.servers.filter(({ isUp, weight }) => isUp && weight > 0);
		const cookies = (headerOf(request.headers, 'cookie') ?? '').split(/; */);
		const sticky = this.cookie && up.find(({ hash }) => cookies.includes(`${this.cookie!.name}=${hash}`));
		const server = sticky ?? this.roundRobin.choose(up, ({ weight }) => weight);
		if (!server) {
			recordRefusal(this.traefik.sys.machine.sim, 'no server');
			return this.traefik.version.since('3.1') ? textError(503, 'no available server') : statusResponse(503);
		}
		request.serverUrl = server.url;
		const response = yield* this.proxyTo(server.url, request);
		if (!this.cookie || sticky) return response;
		return { ...response, headers: [['Set-Cookie', cookieLine(this.cookie, server.hash)], ...response.headers] };
	}

	private *proxyTo(url: string, request: Request): Process<HttpResponse> {
		const { sys, configuration } = this.traefik;
		const { method, body, client } = request;
		const upstream = yield* this.upstreamOf(url);
		request.wasNotSent = true;
		if (!upstream) return statusResponse(502);
		const forwardedFor = [headerOf(request.headers, 'x-forwarded-for') ?? [], client.remote].flat().join(', ');
		const headers: Header[] = [
			['Host', this.settings.passHostHeader === false ? url.replace(/^\w+:\/\/|\/.*/g, '') : request.host],
			...withHeader(withoutHeaders(endToEndHeaders(request.headers), 'Host'), 'X-Forwarded-For', forwardedFor)
		];
		if (headerOf(headers, 'accept-encoding') === undefined && method !== 'HEAD')
			headers.push(['Accept-Encoding', 'gzip']);
		const answerMs = configuration.serversTransport?.forwardingTimeouts?.responseHeaderTimeout || undefined;
		const answer = yield* forward(
			sys,
			{ ...upstream, answerMs },
			{ method, target: targetOf(request), headers, body },
			client
		);
		request.wasNotSent = answer === 'refused' || answer === 'no route' || answer === 'connect timeout';
		if (answer === 'client gone') return { status: 499, headers: [], body: 'Client Closed Request', isDropped: true };
		if (answer === 'garbage') return statusResponse(500);
		if (typeof answer === 'string') return statusResponse(answer.endsWith('timeout') ? 504 : 502);
		return {
			status: answer.status,
			headers: forwardedResponseHeaders(answer, method).map(([name, value]) => [canonicalHeader(name), value]),
			body: answer.body
		};
	}

	/** Resolves a server URL to an address. The host name is looked up again for every connection. */
	private *upstreamOf(
		url: string,
		{ scheme: otherScheme, port: otherPort }: HealthCheck = {}
	): Process<Upstream | undefined> {
		const { sys, configuration } = this.traefik;
		const [, scheme, host = '', port] = /^(\w+):\/\/([^:/]*)(?::(\d+))?/.exec(url) ?? [];
		const [address] = yield* resolveHost(sys, host);
		if (address === undefined) return undefined;
		const { insecureSkipVerify, forwardingTimeouts } = configuration.serversTransport ?? {};
		const isTls = (otherScheme ?? scheme) === 'https';
		return {
			address,
			port: otherPort ?? Number(port ?? (isTls ? 443 : 80)),
			isTls,
			trusts: (certificate) =>
				insecureSkipVerify === true || !goCertificateError(certificate, host, sys.machine.sim.wallMs),
			connectMs: forwardingTimeouts?.dialTimeout || DIAL_MS
		};
	}

	/** Runs periodic health checks until the process is killed. Servers are considered up until a check fails. */
	*checkHealth(check: HealthCheck): Process {
		for (;;) {
			yield* sleep(Math.max(100, check.interval || CHECK_INTERVAL_MS));
			for (const server of this.servers) {
				const error = yield* this.checkServer(server.url, check);
				server.isUp = error === undefined;
				if (error)
					yield* this.traefik.log.write('warn', 'Health check failed.', {
						error: `checking HTTP health: ${error}`,
						serviceName: this.name,
						targetURL: server.url
					});
			}
		}
	}

	private *checkServer(url: string, check: HealthCheck): Process<string | undefined> {
		const upstream = yield* this.upstreamOf(url, check);
		const failed = (why: string): string => `HTTP request failed: Get "${url}${check.path ?? ''}": ${why}`;
		if (!upstream) return failed('dial tcp: no such host');
		const limitMs = check.timeout || CHECK_TIMEOUT_MS;
		const authority = `${upstream.address}:${upstream.port}`;
		const headers: Header[] = [
			['Host', check.hostname ?? authority],
			['User-Agent', 'Go-http-client/1.1'],
			...Object.entries(check.headers ?? {})
		];
		const request = { method: check.method ?? 'GET', target: check.path || '/', headers };
		const answer = yield* forward(
			this.traefik.sys,
			{ ...upstream, connectMs: limitMs, answerMs: limitMs, isCheck: true },
			request
		);
		if (answer === 'refused') return failed(`dial tcp ${authority}: connect: connection refused`);
		if (answer === 'no route') return failed(`dial tcp ${authority}: connect: no route to host`);
		if (typeof answer === 'string') return failed(answer.endsWith('timeout') ? 'context deadline exceeded' : 'EOF');
		if (check.status ? answer.status === check.status : answer.status < 400) return undefined;
		return `received error status code: ${answer.status}${check.status ? ` expected status code: ${check.status}` : ''}`;
	}
}

function cookieLine({ name, path, domain, maxAge, httpOnly, secure, sameSite }: Cookie, value: string): string {
	const parts = [
		`${name}=${value}`,
		`Path=${path}`,
		domain && `Domain=${domain}`,
		maxAge && `Max-Age=${Math.max(0, maxAge)}`,
		httpOnly && 'HttpOnly',
		secure && 'Secure',
		sameSite && `SameSite=${canonicalHeader(sameSite)}`
	];
	return parts.filter(Boolean).join('; ');
}
