import type { VisitFailure } from '../../trace-events.ts';
import { STREAMS_MAX } from '../../world/outside/visitors-args.ts';
import { shellQuote } from '../../formats/shell-quote.ts';
import type { SwarmCopy, Steps } from './swarm-copy.ts';
import type { Visits } from '../report.ts';
import type { Site } from '../stack/sites.ts';

export interface Visit {
	address: string;
	/** Virtual time at which the request started. */
	t: number;
	failure: VisitFailure | undefined;
}

const STRIP_INTERVALS = 24;
const TIMEOUT_MS = 3000;
/** Number of consecutive successful requests after which a site counts as working. */
const REQUIRED_SUCCESSES = 3;

/** Sends simulated visitors to sites during one test, and records the results of their requests. */
export class TrafficMonitor {
	readonly visits: Visit[] = [];
	private readonly from: number;
	private readonly stopListening: () => void;

	private constructor(
		private readonly copy: SwarmCopy,
		readonly sites: readonly Site[]
	) {
		this.from = copy.now;
		this.stopListening = copy.world.sim.trace.listen((event) => {
			if (event.type === 'visit' && sites.some(({ address }) => address === event.site))
				this.visits.push({ address: event.site, t: event.t - event.ms, failure: event.failure });
		});
	}

	static *start(copy: SwarmCopy, wanted: readonly Site[], everyMs: number): Steps<TrafficMonitor> {
		const sites = wanted.slice(0, STREAMS_MAX);
		const lines = sites.map(
			({ address }) => `visitors ${shellQuote(address)} --every ${everyMs}ms --timeout ${TIMEOUT_MS / 1000}s`
		);
		if (copy.view.visitors.size > 0 && [...copy.view.visitors.values()].some(({ everyMs }) => everyMs > 0))
			lines.unshift('visitors off');
		const traffic = new TrafficMonitor(copy, sites);
		if (lines.length > 0) yield* copy.run(lines.join('; '));
		return traffic;
	}

	isServed({ address }: Site): boolean {
		const last = this.lastAt(address);
		return last.length === REQUIRED_SUCCESSES && last.every(({ failure }) => !failure);
	}

	/** Waits up to `limitMs` for all sites to serve requests again. Returns true if they do. */
	*recover(limitMs: number): Steps<boolean> {
		return yield* this.copy.until(() => this.sites.every((site) => this.isServed(site)), limitMs);
	}

	/**
	 * Waits for one more request to each site. If a site is behind a proxy, also waits up to `proxyMs` for the proxy to
	 * pick up changes.
	 */
	*recheck(proxyMs: number): Steps<void> {
		const { now } = this.copy;
		const hasCome = ({ address }: Site): boolean =>
			this.visits.some((visit) => visit.address === address && visit.t >= now);
		yield* this.copy.until(() => this.sites.every(hasCome), proxyMs);
		if (this.sites.some(({ proxy }) => proxy !== '')) yield* this.recover(proxyMs);
	}

	isFailing(): boolean {
		return this.sites.some(({ address }) => this.lastAt(address).some(({ failure }) => failure));
	}

	private lastAt(address: string): Visit[] {
		return this.visits.filter((visit) => visit.address === address).slice(-REQUIRED_SUCCESSES);
	}

	/**
	 * Stops recording requests. The traffic keeps running, so that it's still there if the user continues from the
	 * recording.
	 */
	close(): void {
		this.stopListening();
	}

	summary(sites = this.sites): Visits {
		const visits = this.visits.filter((visit) => sites.some(({ address }) => address === visit.address));
		const failed = visits.filter(({ failure }) => failure);
		const length = Math.min(STRIP_INTERVALS, visits.length);
		const intervalMs = (this.copy.now + 1 - this.from) / length;
		const bad = new Set(failed.map(({ t }) => Math.floor(Math.max(0, t - this.from) / intervalMs)));
		const strip = Array.from({ length }, (_, i) => bad.has(i));
		return { served: visits.length - failed.length, failed: failed.length, strip };
	}
}
