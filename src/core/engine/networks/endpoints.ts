import { ipToNumber } from '../../sim/net/ip-address.ts';

/** A network attachment of a container or of the node's load balancer. */
export interface NetworkEndpoint {
	readonly id: string;
	/** Name in `docker network inspect`. */
	readonly name: string;
	/** The IP address without a prefix length, or '' on the `host` and `none` networks. */
	readonly address: string;
}

/**
 * A network's endpoints, keyed by container ID, 'ingress-sbox' or 'lb-<network>'. Also indexes the used addresses, to
 * find a free one quickly.
 */
export class Endpoints extends Map<string, NetworkEndpoint> {
	/** The number of endpoints per address. It can exceed 1, because users can assign an address twice. */
	private readonly users = new Map<number, number>();

	isTaken(address: number): boolean {
		return this.users.has(address);
	}

	override set(key: string, endpoint: NetworkEndpoint): this {
		this.count(this.get(key), -1);
		this.count(endpoint, 1);
		return super.set(key, endpoint);
	}

	override delete(key: string): boolean {
		this.count(this.get(key), -1);
		return super.delete(key);
	}

	private count(endpoint: NetworkEndpoint | undefined, change: 1 | -1): void {
		if (!endpoint || endpoint.address === '') return;
		const address = ipToNumber(endpoint.address);
		const users = (this.users.get(address) ?? 0) + change;
		if (users > 0) this.users.set(address, users);
		else this.users.delete(address);
	}
}
