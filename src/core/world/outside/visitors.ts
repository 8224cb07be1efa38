import { CookieJar } from '../../programs/http/cookies.ts';
import { parseUrl, type Url } from '../../programs/http/url.ts';
import { Journey, WAITING_MS } from '../../sim/net/journey.ts';
import type { Net } from '../../sim/net/net.ts';
import { andThen } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import { JsonOmitted } from '../../sim/json-omitted.ts';
import { reasonOfVisit } from '../../view/requests/request-summary.ts';
import type { ClusterView } from '../../view/cluster.ts';
import { WebClient, failedPage } from './web-client.ts';
import { diagnose, servicesOn } from './diagnose.ts';
import type { PageResult } from './page.ts';
import { VisitCounter } from './visit-counter.ts';
import { ANY_MACHINE, STREAMS_MAX, type VisitorsRequest, type VisitorStream } from './visitors-args.ts';
import { memoized } from '../../sim/memo.ts';

interface RunningStream extends VisitorStream {
	readonly scope: Scope;
	/** The trace event that started this stream. */
	readonly begun: number;
	/** Returns the URL to request from the machine with the given address. */
	readonly urlAt: (address: string) => Url;
	turn: number;
	/** The number of requests that have been waiting for longer than `WAITING_MS`. */
	hanging: number;
	readonly count: VisitCounter;
	/** IDs of the services that handled the last successful request. */
	services: string[];
}

/**
 * Simulates users who request a page at regular intervals. Each request uses a new connection and an empty cookie jar.
 */
export class Visitors {
	private readonly streams = new Map<string, RunningStream>();
	private client: WebClient | undefined;

	constructor(
		private readonly net: Net,
		private readonly network: string,
		readonly view: ClusterView
	) {}

	/** Starts or stops traffic. Returns an error message, or undefined on success. */
	apply(request: VisitorsRequest): string | undefined {
		const sites = [...this.streams.keys()];
		if (request.type === 'on') {
			if (!sites.includes(request.site) && sites.length >= STREAMS_MAX)
				return `up to ${STREAMS_MAX} sites can have visitors at the same time`;
			this.start(request);
			return undefined;
		}
		if (request.site !== undefined && !sites.includes(request.site))
			return `nobody is visiting ${request.site}. Sites with visitors: ${sites.join(', ') || 'none'}`;
		for (const site of request.site === undefined ? sites : [request.site]) {
			this.streams.get(site)!.scope.end();
			this.streams.delete(site);
			this.net.sim.trace.emit({ type: 'visitors', site, everyMs: 0 });
		}
		return undefined;
	}

	private start(stream: VisitorStream): void {
		const { sim } = this.net;
		const { site, everyMs } = stream;
		this.streams.get(site)?.scope.end();
		const running: RunningStream = {
			...stream,
			scope: sim.root.child(`visitors of ${site}`),
			begun: sim.trace.emit({ type: 'visitors', site, everyMs }),
			urlAt: memoized((address: string) => parseUrl(stream.url.text.replace(`//${ANY_MACHINE}`, `//${address}`))!),
			turn: 0,
			hanging: 0,
			count: new VisitCounter(sim.now),
			services: []
		};
		this.streams.set(site, running);
		const client = (this.client ??= new WebClient(this.net, this.network, 'visitors'));
		running.scope.every(everyMs, () => this.visit(client, running), 0);
	}

	private visit(client: WebClient, stream: RunningStream): void {
		const { net } = this;
		const { trace } = net.sim;
		const { scope, timeoutMs } = stream;
		const turn = stream.turn++;
		const { host, port } = stream.url;
		const addresses = net.resolve(host).length;
		const only = addresses === 1 ? net.find(host) : undefined;
		const via = only ?? client.pickEntryNode(port, turn, net.find(host) && host);
		const url = stream.urlAt(via.address);
		const journey = new Journey(net.sim, 'visitor', url.text);
		if (!only) journey.entry = addresses > 1 ? 'addresses' : 'balancer';
		let isHanging = false;
		const setHanging = (value: boolean): void => {
			isHanging = value;
			stream.hanging += value ? 1 : -1;
			if (stream.hanging === Number(value)) trace.emit({ type: 'life', what: 'hanging', site: stream.site, isHanging });
		};
		const waiting = scope.after(WAITING_MS, () => setHanging(true));
		const end = (page: PageResult): void => {
			timeout.cancel();
			waiting.cancel();
			this.count(stream, page, journey, via.machine);
			if (isHanging) setHanging(false);
		};
		const options = {
			cookies: new CookieJar(net.sim),
			turn,
			machineOf: ({ port }: { port: number }) => client.pickEntryNode(port, turn)
		};
		trace.journey = journey;
		const loading = scope.spawn(
			andThen(() => client.load(url, undefined, options), end),
			{ name: 'visitor' }
		);
		trace.journey = undefined;
		const timeout = scope.after(timeoutMs, () => {
			end(failedPage(url.text, 'timeout', timeoutMs));
			loading.kill('SIGTERM');
		});
	}

	private count(stream: RunningStream, page: PageResult, journey: Journey, via: string): void {
		const { net, view } = this;
		const { trace, now } = net.sim;
		const { site, expect, ignoresCase } = stream;
		const hasText = ignoresCase ? page.body.toLowerCase().includes(expect.toLowerCase()) : page.body.includes(expect);
		const isServed = !page.failure && page.status < 400 && hasText;
		journey.visit = { site, isServed };
		journey.end();
		if (isServed) stream.services = servicesOn(journey, view);
		const counted = stream.count.add(isServed, now, page.ms);
		const blame = (services: RunningStream['services']): ReturnType<typeof diagnose> =>
			diagnose({ net, view, journey, page, via, expect, services });
		const found = isServed ? undefined : blame(stream.services);
		// If the response was a 200 with the wrong content, report the container that sent it rather than a missing
		// service.
		const shown = found && page.status === 200 ? blame([]) : undefined;
		trace.because(found ? found.cause || stream.begun : 0, () =>
			trace.emit({
				type: 'visit',
				site,
				via,
				status: page.status,
				ms: page.ms,
				...(found && {
					failure: found.failure,
					reason: new JsonOmitted(reasonOfVisit(journey.report, (shown ?? found).failure))
				}),
				...counted
			})
		);
	}
}
