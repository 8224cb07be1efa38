import { numberToIp, parseSubnet } from '../../sim/net/ip-address.ts';

/** An entry of `default-address-pools`: a range from which local networks get their subnets. */
export interface AddressPool {
	readonly base: string;
	/** The prefix length of each subnet. */
	readonly size: number;
}

/** Docker's default pools for local networks. docker0 takes the first subnet. Source: libnetwork ipamutils. */
const DEFAULT_POOLS: readonly AddressPool[] = [
	...Array.from({ length: 15 }, (_, i) => ({ base: `172.${17 + i}.0.0/16`, size: 16 })),
	{ base: '192.168.0.0/16', size: 20 }
];

/**
 * Returns the subnets in allocation order, up to 256 per pool.
 * @param own the machine's address. Docker skips a default 172.x subnet that contains it (libnetwork,
 * FindAvailableNetwork).
 */
export function subnetsOf(pools: readonly AddressPool[], own: string): string[] {
	const usual = DEFAULT_POOLS.filter(({ base, size }) => size > 16 || !own.startsWith(base.replace('0.0/16', '')));
	return (pools.length > 0 ? pools : usual).flatMap(({ base, size }) => {
		const { first, prefix } = parseSubnet(base);
		const count = Math.min(256, 2 ** (size - prefix));
		return Array.from({ length: count }, (_, i) => `${numberToIp(first + i * 2 ** (32 - size))}/${size}`);
	});
}

/** @throws RangeError with Docker 20.10's message if a pool is invalid */
export function validatePools(pools: readonly AddressPool[]): void {
	for (const { base, size } of pools) {
		if (!/^\d{1,3}(\.\d{1,3}){3}\/\d{1,2}$/.test(base))
			throw new RangeError(`invalid base pool ${JSON.stringify(base)}: invalid CIDR address: ${base}`);
		if (size < parseSubnet(base).prefix || size > 32) throw new RangeError(`invalid pools size: ${size}`);
	}
}
