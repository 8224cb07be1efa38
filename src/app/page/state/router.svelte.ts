import type { Address } from '../routing/address.ts';
import type { Route } from '../routing/route.ts';

/** Opens a place. It gives up once `isWanted` is false, because the learner has gone somewhere else. */
type Show = (route: Route, isWanted: () => boolean) => Promise<void>;

/** Where the learner is, and where they're going. The last click wins. */
export class Router {
	/** What's in view. */
	route: Route;
	/** Settles when the place that was asked for last is in view, with its machines. */
	private following: Promise<void> = Promise.resolve();
	private turn = 0;

	constructor(
		private readonly address: Pick<Address, 'route' | 'listen' | 'go' | 'write' | 'arrived'>,
		private readonly show: Show
	) {
		this.route = $state.raw(address.route);
		address.listen((route) => void this.follow(route));
	}

	/** Goes there as a link does. */
	go(route: Route): void {
		if (!this.address.go(route)) void this.follow(route);
	}

	/** Opens a place without changing the address. */
	follow(route: Route): Promise<void> {
		return (this.following = this.show(route, this.overtake()));
	}

	/** Names what is in view already. */
	write(route: Route, as: 'push' | 'replace'): void {
		this.address.write(route, as);
	}

	/** Whatever is being opened gives up. @returns whether nothing else has overtaken the caller since */
	overtake(): () => boolean {
		const turn = ++this.turn;
		return () => turn === this.turn;
	}

	/** Settles when the learner is where the last click leads. */
	async arrived(): Promise<void> {
		await this.address.arrived();
		for (let last; last !== this.following;) {
			last = this.following;
			await last;
		}
	}
}
