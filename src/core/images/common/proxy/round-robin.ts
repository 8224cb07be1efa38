/**
 * Smooth weighted round-robin. Servers with higher weights are chosen more often, but interleaved with the other
 * servers.
 */
export class RoundRobin<Server extends object> {
	private readonly credits = new WeakMap<Server, number>();

	choose(servers: readonly Server[], weightOf: (server: Server) => number): Server | undefined {
		let best: { server: Server; credit: number } | undefined;
		let total = 0;
		for (const server of servers) {
			const credit = (this.credits.get(server) ?? 0) + weightOf(server);
			this.credits.set(server, credit);
			total += weightOf(server);
			if (!best || credit > best.credit) best = { server, credit };
		}
		if (best) this.credits.set(best.server, best.credit - total);
		return best?.server;
	}
}
