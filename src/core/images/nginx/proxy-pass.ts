import { isOlder } from '../../era/api-version.ts';
import type { ClientResponse, ClientRequest } from '../../formats/http/client.ts';
import type { Process } from '../../sim/process.ts';
import {
	endToEndHeaders,
	forward,
	forwardedResponseHeaders,
	withoutHeaders,
	type Failure
} from '../common/proxy/forward.ts';
import { escapeUrl } from '../common/proxy/url.ts';
import { parseHeader, type Header } from '../../formats/http/message.ts';
import type { Outcome, Request } from './request.ts';
import { queryOf } from './static-files.ts';
import { parseProxyUrl, type UpstreamGroup, type Peer, type ProxyUrl } from './upstreams.ts';
import { expand } from './variables.ts';

const TIMEOUT_MS = 60_000;
const READING = 'while reading response header from upstream';

const FAILURES: Readonly<Record<Failure, string>> = {
	refused: 'connect() failed (111: Connection refused) while connecting to upstream',
	'no route': 'connect() failed (113: No route to host) while connecting to upstream',
	'connect timeout': 'upstream timed out (110: Connection timed out) while connecting to upstream',
	'read timeout': `upstream timed out (110: Connection timed out) ${READING}`,
	closed: `upstream prematurely closed connection ${READING}`,
	garbage: `upstream sent no valid HTTP/1.0 header ${READING}`
};
/** Pairs of glibc error messages and their equivalents in musl, which Alpine uses. */
const MUSL = [
	['No route to host', 'Host is unreachable'],
	['Connection timed out', 'Operation timed out']
] as const;
const NO_TLS =
	'SSL_do_handshake() failed (SSL: error:0A00010B:SSL routines::wrong version number) while SSL handshaking to upstream';

/**
 * Forwards a request as the `proxy_pass` directive specifies. Source: ngx_http_proxy_module.c and ngx_http_upstream.c.
 */
export function* proxyPass(written: string, request: Request): Process<Outcome> {
	const text = expand(written, request);
	const url = parseProxyUrl(text);
	if (!url) {
		yield* request.log('error', `invalid URL prefix in "${text}"`);
		return { error: 500 };
	}
	request.variables.set('proxy_host', url.authority.replace(url.isTls ? /:443$/ : /:80$/, ''));
	request.variables.set('proxy_port', String(url.port ?? (url.isTls ? 443 : 80)));
	const group = yield* request.config.upstreams.groupOf(url, request.settings);
	if (typeof group === 'string') {
		yield* request.log('error', group);
		return { error: 502 };
	}
	const hasVariable = written.includes('$');
	const response = yield* tryPeers(
		group,
		url,
		buildUpstreamRequest(request, targetOf(request, url, hasVariable)),
		request
	);
	if (!('status' in response) || response.status === 499) return response;
	const { settings, method } = request;
	const hasOwnPage = settings.all('error_page').some(({ args }) => args.includes(String(response.status)));
	if (settings.isOn('proxy_intercept_errors') && hasOwnPage) return { error: response.status };
	const hidden = settings.all('proxy_hide_header').map(({ args }) => args[0]!);
	const headers = withoutHeaders(forwardedResponseHeaders(response, method), 'Date', 'Server', ...hidden).map(
		([name, value]): Header => [
			name,
			name.toLowerCase() === 'location' ? applyProxyRedirect(value, hasVariable ? undefined : url, request) : value
		]
	);
	return { status: response.status, headers, body: response.body };
}

/**
 * Returns the request target to send upstream. A URI in `proxy_pass` replaces the matched location prefix, or the whole
 * target if the directive contains a variable.
 */
function targetOf(request: Request, url: ProxyUrl, hasVariable: boolean): string {
	if (url.uri !== '' && hasVariable) return url.uri;
	if (url.uri === '' && !request.isInternal) return request.http.target;
	const isReplaced = url.uri !== '' && !request.isRewritten;
	const path = isReplaced
		? url.uri + escapeUrl(request.uri.slice(request.location!.path.length))
		: escapeUrl(request.uri);
	return path + queryOf(request);
}

function buildUpstreamRequest(request: Request, target: string): ClientRequest {
	const { settings, config, http, method } = request;
	const isOld = isOlder(config.version, '1.29.7');
	const given = settings.all('proxy_set_header').map(({ args }): Header => [args[0]!, args[1]!]);
	const defaults: Header[] = [
		['Host', '$proxy_host'],
		['Connection', isOld ? 'close' : ''],
		['Expect', '']
	];
	const own = [...given, ...withoutHeaders(defaults, ...given.map(([name]) => name))];
	const clientHeaders = withoutHeaders(
		endToEndHeaders(http.headerLines.map(parseHeader)),
		...own.map(([name]) => name)
	);
	const headers = [
		...own.map(([name, value]): Header => [name, expand(value, request)]).filter(([, value]) => value !== ''),
		...clientHeaders.filter(([name]) => !name.includes('_') || settings.isOn('underscores_in_headers'))
	];
	const version = `HTTP/${settings.value('proxy_http_version') ?? (isOld ? '1.0' : '1.1')}`;
	return { method, target, version, headers, body: method === http.method ? http.body : '' };
}

/** Sends the request to an upstream server, and tries further servers as `proxy_next_upstream` allows. */
function* tryPeers(
	group: UpstreamGroup,
	url: ProxyUrl,
	upstreamRequest: ClientRequest,
	request: Request
): Process<ClientResponse | Outcome> {
	const { settings, visit } = request;
	const { sim } = visit.sys.machine;
	const retried = settings.all('proxy_next_upstream')[0]?.args ?? ['error', 'timeout'];
	const tries = Number(settings.value('proxy_next_upstream_tries')) || group.peers.length;
	const canRepeat = !['POST', 'PATCH', 'LOCK'].includes(upstreamRequest.method) || retried.includes('non_idempotent');
	const urlOf = (authority: string): string =>
		`${url.isTls ? 'https' : 'http'}://${authority}${upstreamRequest.target}`;
	for (const tried: Peer[] = []; ;) {
		const peer = group.choose(tried, visit.client.remote, sim.now);
		if (!peer) {
			recordAttempt(request, group.name, 502, 0, tried.length === 0);
			yield* request.log('error', 'no live upstreams while connecting to upstream', urlOf(group.name));
			return { error: 502 };
		}
		tried.push(peer);
		const authority = `${peer.address}:${peer.port}`;
		const response = yield* tryPeer(peer, url, upstreamRequest, request, tried.length === 1);
		if (response === 'client gone') return { status: 499, headers: [], body: '', isDropped: true };
		const isLast = tried.length >= Math.min(tries, group.peers.length);
		if (typeof response !== 'string') {
			if (!isLast && canRepeat && retried.includes(`http_${response.status}`)) continue;
			peer.fails = 0;
			return response;
		}
		yield* request.log('error', failureText(response, url, request), urlOf(authority));
		peer.fails++;
		peer.failedAt = sim.now;
		const wasSent = ['read timeout', 'closed', 'garbage'].includes(response);
		if (group.isSuspended(peer, sim.now))
			yield* request.log(
				'warn',
				`upstream server temporarily disabled ${wasSent ? READING : 'while connecting to upstream'}`,
				urlOf(authority)
			);
		const kind = response.endsWith('timeout') ? 'timeout' : 'error';
		if (isLast || !retried.includes(kind) || (wasSent && !canRepeat)) return { error: statusOf(response) };
	}
}

function* tryPeer(
	peer: Peer,
	{ isTls }: ProxyUrl,
	upstreamRequest: ClientRequest,
	request: Request,
	isFirst: boolean
): ReturnType<typeof forward> {
	const { settings, visit } = request;
	const { address, port } = peer;
	const connectMs = settings.ms('proxy_connect_timeout', TIMEOUT_MS);
	const answerMs = settings.ms('proxy_read_timeout', TIMEOUT_MS);
	const startedMs = visit.sys.machine.sim.now;
	peer.open++;
	const response = yield* forward(
		visit.sys,
		{ address, port, isTls, connectMs, answerMs },
		upstreamRequest,
		visit.client
	);
	peer.open--;
	const status = response === 'client gone' ? '-' : typeof response === 'string' ? statusOf(response) : response.status;
	recordAttempt(request, `${address}:${port}`, status, visit.sys.machine.sim.now - startedMs, isFirst);
	return response;
}

/**
 * Appends an attempt to the $upstream_* variables. Like nginx, it separates retries with commas and internal redirects
 * with colons.
 */
function recordAttempt(
	{ variables }: Request,
	address: string,
	status: number | string,
	ms: number,
	isFirst: boolean
): void {
	const values = { upstream_addr: address, upstream_status: status, upstream_response_time: (ms / 1000).toFixed(3) };
	for (const [name, value] of Object.entries(values))
		variables.set(name, [variables.get(name) ?? [], value].flat().join(isFirst ? ' : ' : ', '));
}

function failureText(failure: Failure, url: ProxyUrl, request: Request): string {
	if (failure === 'garbage' && url.isTls) return NO_TLS;
	if (!request.visit.sys.machine.hasBusybox) return FAILURES[failure];
	return MUSL.reduce((text: string, [glibc, musl]) => text.replace(glibc, musl), FAILURES[failure]);
}

const statusOf = (why: Failure): number => (why.endsWith('timeout') ? 504 : 502);

/**
 * Applies `proxy_redirect` to a Location header, so that a redirect to the upstream server points at the proxy instead.
 */
function applyProxyRedirect(location: string, url: ProxyUrl | undefined, request: Request): string {
	const rules = request.settings.all('proxy_redirect').map(({ args }) => args);
	for (const [from = 'default', to = ''] of rules.length > 0 ? rules : [[]]) {
		if (from === 'off' || (from === 'default' && !url)) continue;
		const [old, replacement] =
			from === 'default'
				? [
						`${url!.isTls ? 'https' : 'http'}://${url!.authority}${url!.uri || '/'}`,
						url!.uri ? request.location!.path : '/'
					]
				: [expand(from, request), expand(to, request)];
		if (location.startsWith(old)) return request.absoluteUrl(replacement + location.slice(old.length));
	}
	return location;
}
