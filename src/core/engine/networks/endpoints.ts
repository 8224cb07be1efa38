import { ipToNumber } from '../../sim/net/ip-address.ts';

/** One attachment to a network: of a container, or of the machine's own load balancer. */
export interface NetworkEndpoint {
	readonly id: string;
	/** Name in `docker network inspect`. */
	readonly name: string;
	/** Without prefix; '' on host and none. */
	readonly address: string;
}

/**
 * What's attached to a network, by container ID, or 'ingress-sbox', 'lb-<network>'. It keeps the addresses in use, because
 * each new container needs the lowest free one.
 */
export class Endpoints extends Map<string, NetworkEndpoint> {
	/** How many endpoints have an address: a user may give the same one twice. */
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
