import type { Net } from '../../sim/net/net.ts';
import type { Sim } from '../../sim/sim.ts';
import { HUB_NAMES } from './hub.ts';
import { DiscoveryService } from './discovery-service.ts';

/** Documentation addresses from RFC 5737, since the real service no longer exists. */
const HUB_ADDRESSES = ['203.0.113.10', '203.0.113.11'];

/** Starts Docker's hosted discovery service on the simulated internet, under both of its hostnames. */
export function openHub(sim: Sim, net: Net): void {
	const hub = new DiscoveryService('hub', sim, 'hub', sim.rng.fork('hub'));
	HUB_NAMES.forEach((name, i) => hub.listen(net.attach(name, HUB_ADDRESSES[i]!), sim.root));
}
