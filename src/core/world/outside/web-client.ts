import type { CookieJar } from '../../programs/http/cookies.ts';
import type { KeptConnections } from '../../programs/http/kept-connections.ts';
import { resolveUrl, type Url } from '../../programs/http/url.ts';
import { base64 } from '../../formats/base64.ts';
import { sendHttpRequest, type ClientResponse } from '../../formats/http/client.ts';
import { invariant } from '../../sim/invariant.ts';
import { isIpAddress } from '../../sim/net/ip-address.ts';
import { asJourney, journeyOf } from '../../sim/net/journey.ts';
import type { Net } from '../../sim/net/net.ts';
import { NetError, NO_ROUTE_MS, type Connection } from '../../sim/net/connection.ts';
import type { Host } from '../../sim/net/host.ts';
import { andThen, Deferred, sleep, type Process } from '../../sim/process.ts';
import { verifyCertificate, startTls } from '../../formats/tls/tls.ts';
import { mayBePublic } from '../../sim/net/uplink.ts';
import { routerAddress } from '../cluster-shape.ts';
import { headerOf, type Header } from '../../formats/http/message.ts';
import { IDLE_CONNECTION_MS, type PageFailure, type PageResult } from './page.ts';
import { memoized } from '../../sim/memo.ts';

/** The same redirect limit as in Chromium. */
const REDIRECTS_MAX = 20;
const USER_AGENT =
	'Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/137.0.0.0 Safari/537.36';

/**
 * How long a kept connection may stay silent before it counts as dead, in virtual ms. It stands in for TCP's own
 * timeout, which isn't simulated.
 */
const SILENCE_MS = 10_000;

const keyOf = memoized((port: number): string => `tcp/${port}`);

export interface OpenConnection {
	connection: Connection;
	trust: ReturnType<typeof verifyCertificate>;
	/** The timer that closes the connection if no further request comes. It's unset once it has run out. */
	idle?: { cancel(): void } | undefined;
}

type Answer = (ClientResponse & Pick<PageResult, 'distrust' | 'connection'>) | PageFailure;

/** Per-user state and settings for loading a page. */
export interface ClientOptions {
	cookies: CookieJar;
	/** Basic auth credentials ('name:password'), keyed by origin. */
	logins?: ReadonlyMap<string, string>;
	/** The connections that stay open between pages. Without them, each request has its own. */
	kept?: KeptConnections<OpenConnection>;
	/** Round-robin counter, used when a name resolves to several addresses. */
	turn?: number;
	/** Fallback resolver for hostnames that don't belong to a machine. */
	machineOf: (url: Url) => Host | undefined;
}

/**
 * An HTTP client outside the cluster, which isn't affected by partitions or other faults. It takes the highest free
 * address in its network.
 */
export class WebClient {
	constructor(
		private readonly net: Net,
		network: string,
		readonly name: string
	) {
		const others = net.all().map((host) => host.address);
		const taken = new Set([...others, routerAddress(network, others)]);
		let host = 254;
		while (taken.has(`${network}${host}`)) host--;
		invariant(host > 0, 'no address is left beside the cluster', network);
		net.attach(name, `${network}${host}`, { isOutside: true });
	}

	/**
	 * Picks a machine like an external load balancer would: round-robin among those that accept connections on the port.
	 * @param turn the round-robin counter
	 * @param site a public DNS name, which restricts the choice to its addresses
	 */
	pickEntryNode(port: number, turn: number, site = ''): Host {
		const { net } = this;
		const listed = net.resolve(site, this.name);
		const found =
			listed.length > 0
				? listed.map((address) => net.find(address, this.name))
				: net.all().map((host) => (host.isOutside ? undefined : net.find(host.name, this.name)));
		const machines = found.filter((host) => host !== undefined);
		const key = keyOf(port);
		const open = machines.filter(({ name }) => net.canConnect(this.name, name, key));
		return open[turn % open.length] ?? machines.find(({ isUp }) => isUp) ?? machines[0]!;
	}

	/**
	 * Loads a page, following redirects.
	 * @param form URL-encoded form data to POST, or undefined for a GET request
	 */
	*load(first: Url, form: string | undefined, options: ClientOptions): Process<PageResult> {
		const { sim } = this.net;
		const started = sim.now;
		let [url, body] = [first, form];
		const failed = (failure: PageFailure): PageResult => failedPage(url.text, failure, sim.now - started);
		for (let redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
			const exchange = this.exchange(url, body, options);
			// A kept connection that has died is a journey of its own, so that the diagram shows where each try has ended.
			const reused = options.kept && (yield* asJourney(this.net, 'browser', url.text, this.reuse(url, body, options)));
			const isVisitor = journeyOf(sim.trace)?.by === 'visitor';
			const response = reused ?? (yield* isVisitor ? exchange : asJourney(this.net, 'browser', url.text, exchange));
			if (typeof response === 'string') return failed(response);
			const { status, headers, distrust, connection } = response;
			if (headerOf(headers, 'set-cookie') !== undefined)
				for (const [name, value] of headers)
					if (name.toLowerCase() === 'set-cookie') options.cookies.setCookie(value, url);
			const location = status >= 300 && status < 400 ? headerOf(headers, 'location') : undefined;
			const next: Url | undefined = location === undefined ? undefined : resolveUrl(url, location);
			if (!next) {
				const contentType = headerOf(headers, 'content-type') ?? 'text/html';
				return {
					url: url.text,
					status,
					contentType,
					body: response.body,
					ms: sim.now - started,
					...(status === 401 && /^basic\b/i.test(headerOf(headers, 'www-authenticate') ?? '') && { wantsLogin: true }),
					...(distrust && { distrust }),
					...(connection && { connection })
				};
			}
			if (status !== 307 && status !== 308) body = undefined;
			url = next;
		}
		return failed('redirects');
	}

	/** Sends a request on the site's kept connection. Returns undefined if it needs a new one. */
	private *reuse(url: Url, form: string | undefined, options: ClientOptions): Process<Answer | undefined> {
		const open = options.kept!.take(url);
		if (!open?.idle) return undefined;
		open.idle.cancel();
		if (open.connection.poll() !== '') return void open.connection.close();
		const answered = new Deferred<Answer>();
		const sending = this.net.sim.root.spawn(
			andThen(
				() => this.send(open, url, form, options),
				(answer) => answered.resolve(answer)
			),
			{ name: 'browser' }
		);
		const answer = yield* answered.wait(SILENCE_MS);
		if (typeof answer === 'object') return answer;
		if (answer !== undefined) return answer === 'empty' ? undefined : answer;
		sending.kill('SIGTERM');
		// A form may only have been slow, so it isn't sent twice.
		return form === undefined ? undefined : 'timeout';
	}

	/** Opens a connection, and sends a request on it. */
	private *exchange(url: Url, form: string | undefined, options: ClientOptions): Process<Answer> {
		const { net } = this;
		const { machineOf, turn = 0 } = options;
		if (url.scheme !== 'http' && url.scheme !== 'https') return 'no address';
		const machine =
			net.resolve(url.host).length > 1
				? this.pickEntryNode(url.port, turn, url.host)
				: (net.find(url.host, this.name) ??
					(isIpAddress(url.host) || (net.isHosted && mayBePublic(url.host)) ? undefined : machineOf(url)));
		if (!machine) {
			if (!isIpAddress(url.host)) return 'unknown host';
			yield* sleep(NO_ROUTE_MS);
			return 'unreachable';
		}
		let unused: Connection | undefined;
		try {
			const connection = (unused = yield* net.connect(this.name, machine.name, keyOf(url.port)));
			let trust: OpenConnection['trust'] = 'trusted';
			if (url.scheme === 'https') {
				const session = yield* startTls(connection, url.host, ['http/1.1']);
				if (!session) return 'no tls';
				trust = verifyCertificate(session.certificate, url.host, net.sim.wallMs);
			}
			unused = undefined;
			return yield* this.send({ connection, trust }, url, form, options);
		} catch (error) {
			if (!(error instanceof NetError)) throw error;
			return error.kind === 'no network' ? 'unreachable' : error.kind;
		} finally {
			unused?.close();
		}
	}

	/** Sends a request, and then keeps or closes its connection. */
	private *send(
		{ connection, trust, idle }: OpenConnection,
		url: Url,
		form: string | undefined,
		{ cookies, logins, kept }: ClientOptions
	): Process<Answer> {
		const pairs = cookies.pairsFor(url);
		const headers: Header[] = [
			['Host', url.hostHeader],
			['User-Agent', USER_AGENT],
			['Accept', 'text/html,*/*;q=0.8']
		];
		const login = logins?.get(url.origin);
		if (login !== undefined) headers.push(['Authorization', `Basic ${base64(login)}`]);
		if (pairs.length > 0) headers.push(['Cookie', pairs.join('; ')]);
		if (form !== undefined) headers.push(['Content-Type', 'application/x-www-form-urlencoded']);
		const method = form === undefined ? 'GET' : 'POST';
		let isKept = false;
		try {
			const response = yield* sendHttpRequest(connection, { method, target: url.path, headers, body: form ?? '' });
			if (typeof response === 'string') return response === 'short' ? 'reset' : 'empty';
			const answer = trust === 'trusted' ? response : { ...response, distrust: trust };
			if (!kept) return answer;
			isKept = !/close/i.test(headerOf(response.headers, 'connection') ?? '') && connection.poll() === '';
			if (!isKept) return { ...answer, connection: 'closed' };
			const open: OpenConnection = { connection, trust };
			open.idle = this.net.sim.after(IDLE_CONNECTION_MS, () => {
				open.idle = undefined;
				connection.close();
			});
			kept.keep(url, open);
			return { ...answer, connection: idle ? 'reused' : 'new' };
		} finally {
			if (!isKept) connection.close();
		}
	}
}

export function failedPage(url: string, failure: PageFailure, ms: number): PageResult {
	return { url, status: 0, contentType: '', body: '', ms, failure };
}
