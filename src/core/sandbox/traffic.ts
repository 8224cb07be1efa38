import type { SeenEvent } from '../view/cluster.ts';
import { parseVisitorsArgs } from '../world/outside/visitors-args.ts';
import type { World } from '../world/world.ts';

type Visit = Extract<SeenEvent, { type: 'visit' }>;

/** A visitor who gets no answer counts as failed after this time, which is sooner than the command's default. */
const TIMEOUT = '3s';

/** Sends visitors to a copy's ports, and notes every visit from now on, including those of the user's own visitors. */
export class Traffic {
	private readonly visits = new Map<string, Visit[]>();

	constructor(private readonly world: World) {
		world.sim.trace.listen((event) => {
			if (event.type !== 'visit') return;
			if (!this.visits.has(event.site)) this.visits.set(event.site, []);
			this.visits.get(event.site)!.push(event);
		});
	}

	get sites(): string[] {
		return [...this.visits.keys()];
	}

	/**
	 * Starts visitors to a port, which is also their site's name. The simulation ignores sites beyond `STREAMS_MAX`.
	 * @param expected text that the page has to contain
	 */
	start(port: number, expected = ''): void {
		this.world.sendVisitors(parseVisitorsArgs([String(port), '--timeout', TIMEOUT, '--expect', expected]));
	}

	/** Stops the visitors of one site, or of all. */
	stop(site?: string): void {
		this.world.sendVisitors({ type: 'off', site });
	}

	/** Returns a site's visits that have ended after the virtual time `from`. */
	since(site: string | number, from: number): Visit[] {
		const all = this.visits.get(String(site)) ?? [];
		return all.slice(all.findLastIndex(({ t }) => t <= from) + 1);
	}

	/** Returns true if a site has had visits in the last `ms`, and has served them all. */
	isServed(site: string | number, ms: number): boolean {
		const visits = this.since(site, this.world.sim.now - ms);
		return visits.length > 0 && visits.every(({ failure }) => !failure);
	}
}
