import { isProjector, isProjectorHash } from './projector-address.ts';
import { parseRoute, writeRoute, type Route } from './route.ts';

/** True in an embedded lab. It must not change its URL, because that would fill the host page's history. */
export const isEmbedded = document.documentElement.hasAttribute('data-embed');

/** True if routes stay out of the URL. The projector's window keeps its place in the plan there instead. */
const isDetached = isEmbedded || isProjector;

/**
 * Reads and writes the URL fragment. The browser fires `hashchange` asynchronously, so writes are skipped while that
 * event is pending, to avoid overwriting a link that the user has just followed.
 */
export class Address {
	/** The fragment that the page last handled or wrote. */
	private known = location.hash;

	get route(): Route {
		return parseRoute(this.known);
	}

	listen(follow: (route: Route) => void): void {
		if (isProjector) return;
		addEventListener('hashchange', () => {
			// The projector starts as a page of its own, which has never read anybody's name or work.
			if (isProjectorHash(location.hash) && !isEmbedded) return location.reload();
			this.known = location.hash;
			follow(this.route);
		});
	}

	/** Resolves once any pending `hashchange` event has fired. */
	async arrived(): Promise<void> {
		if (location.hash !== this.known && !isProjector)
			await new Promise((resolve) => addEventListener('hashchange', resolve, { once: true }));
	}

	/**
	 * Navigates to `route`, as a link would.
	 * @returns false if the URL wasn't changed
	 */
	go(route: Route): boolean {
		const hash = writeRoute(route);
		if (isDetached || location.hash === hash) return false;
		location.hash = hash;
		return true;
	}

	/** Updates the URL to `route` without triggering navigation. */
	write(route: Route, as: 'push' | 'replace'): void {
		const hash = writeRoute(route);
		if (isDetached || location.hash !== this.known || location.hash === hash) return;
		if (as === 'push') history.pushState(null, '', hash);
		else history.replaceState(null, '', hash);
		this.known = location.hash;
	}
}
