import type { Net } from '../../sim/net/net.ts';
import type { ClusterView } from '../../view/cluster.ts';
import { Browser } from './browser.ts';
import { Visitors } from './visitors.ts';

export { visitorsCommand } from './visitors-command.ts';

/**
 * The cluster's external clients: the learner's browser and simulated visitors. Each is attached to the network on
 * first use.
 */
export class ExternalClients {
	private ownBrowser: Browser | undefined;
	readonly visitors: Visitors;

	constructor(
		private readonly net: Net,
		private readonly network: string,
		view: ClusterView
	) {
		this.visitors = new Visitors(net, network, view);
	}

	get browser(): Browser {
		return (this.ownBrowser ??= new Browser(this.net, this.network));
	}
}
