import { parseRoute, writeRoute, type Route } from './route.ts';

/** An embedded lesson has no address to follow: it would fill the history of the page around it. */
export const isEmbedded = document.documentElement.hasAttribute('data-embed');

/**
 * The page's address. The browser only reports a followed link after everything else that's already due, so until then the
 * page mustn't write an address of its own over it.
 */
export class Address {
	/** The part after the # that the page last followed or wrote. */
	private known = location.hash;

	get route(): Route {
		return parseRoute(this.known);
	}

	listen(follow: (route: Route) => void): void {
		addEventListener('hashchange', () => {
			this.known = location.hash;
			follow(this.route);
		});
	}

	/** Settles when the page has been told about the link that was followed last. */
	async arrived(): Promise<void> {
		if (location.hash !== this.known)
			await new Promise((resolve) => addEventListener('hashchange', resolve, { once: true }));
	}

	/** Goes there as a link does. @returns false if the page is there already */
	go(route: Route): boolean {
		const hash = writeRoute(route);
		if (isEmbedded || location.hash === hash) return false;
		location.hash = hash;
		return true;
	}

	/** Names what is in view already. */
	write(route: Route, as: 'push' | 'replace'): void {
		const hash = writeRoute(route);
		if (isEmbedded || location.hash !== this.known || location.hash === hash) return;
		if (as === 'push') history.pushState(null, '', hash);
		else history.replaceState(null, '', hash);
		this.known = location.hash;
	}
}
