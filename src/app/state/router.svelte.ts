import type { Address } from '../routing/address.ts';
import type { Route } from '../routing/route.ts';

/** Opens a route. Must give up once `isCurrent` returns false, which means that a newer navigation has started. */
type Show = (route: Route, isCurrent: () => boolean) => Promise<void>;

/** Tracks the current route. A new navigation cancels any that is still in progress. */
export class Router {
	/** The route that is currently displayed. */
	route: Route;
	/** Settles when the latest navigation has finished, including starting its simulation. */
	private pending: Promise<void> = Promise.resolve();
	private generation = 0;

	constructor(
		private readonly address: Pick<Address, 'route' | 'listen' | 'go' | 'write' | 'arrived'>,
		private readonly show: Show
	) {
		this.route = $state.raw(address.route);
		address.listen((route) => void this.follow(route));
	}

	/** Navigates to `route` and updates the URL. */
	go(route: Route): void {
		if (!this.address.go(route)) void this.follow(route);
	}

	/** Opens `route` without changing the URL. */
	follow(route: Route): Promise<void> {
		return (this.pending = this.show(route, this.cancelPending()));
	}

	/** Updates the URL without navigating. */
	write(route: Route, as: 'push' | 'replace'): void {
		this.address.write(route, as);
	}

	/**
	 * Cancels any navigation in progress.
	 * @returns a function that returns true until the next navigation starts
	 */
	cancelPending(): () => boolean {
		const generation = ++this.generation;
		return () => generation === this.generation;
	}

	/** Resolves when no navigation is in progress. */
	async arrived(): Promise<void> {
		await this.address.arrived();
		for (let last; last !== this.pending;) {
			last = this.pending;
			await last;
		}
	}
}
