import {
	contains,
	formatAddress,
	formatPrefix,
	overlaps,
	parseAddress,
	parsePrefix,
	prefixAt,
	type Prefix
} from './address.ts';

/** Thrown when an allocation fails. The messages match libnetwork's and SwarmKit's. */
export class AllocationError extends Error {
	override name = 'AllocationError';
}

export const NO_ADDRESSES = 'no available addresses on this pool';
export const OUT_OF_RANGE = 'requested address is out of range';
const OVERLAP = 'invalid pool request: Pool overlaps with other one on this address space';

/**
 * A default address pool. `base` is split into subnets with prefix length `size`, which are allocated in address order.
 */
export interface PoolSource {
	base: string;
	size: number;
}

interface Pool {
	prefix: Prefix;
	/** The part of the subnet that dynamic addresses are allocated from. */
	range: Prefix;
	taken: Set<bigint>;
	/** Where the search for the next address begins. */
	cursor: bigint;
}

interface SubnetCursor {
	/** Index into the address space's list of default pools. */
	source: number;
	value: bigint;
}

/**
 * Allocates subnets and the IP addresses in them. Addresses are allocated sequentially, so a released address isn't
 * reused until the search wraps around.
 *
 * Source: moby daemon/libnetwork/ipams/defaultipam.
 */
export class Ipam {
	/** Allocated pools, keyed by `space/subnet[/range]`. */
	private readonly pools = new Map<string, Pool>();

	/** Where the search for the next free subnet starts, for each address space. */
	private readonly starts = new Map<string, SubnetCursor>();

	/** @param isSerial true to allocate subnets sequentially instead of reusing released subnets first */
	constructor(
		private readonly sources: Readonly<Record<string, readonly PoolSource[]>>,
		private readonly isSerial = false
	) {}

	/**
	 * Allocates a subnet, and returns its pool ID and CIDR.
	 * @param pool a CIDR, '' for any free subnet, or for example `0.0.0.0/25` for any free /25
	 * @param range the range for dynamic addresses, or '' for the whole subnet
	 * @throws AllocationError
	 */
	requestPool(space: string, pool: string, range = ''): { id: string; pool: string } {
		const malformed = (what: string): AllocationError =>
			new AllocationError(
				`failed to parse pool request for address space "${space}" pool "${pool}" subpool "${range}": invalid address ${what}`
			);
		if (space === '') throw malformed('space');
		if (pool === '' && range !== '') throw malformed('subpool');
		const wanted = pool === '' ? undefined : parsePrefix(pool);
		if (pool !== '' && !wanted) throw malformed('pool');
		const rangePrefix = range === '' ? undefined : parsePrefix(range);
		if (range !== '' && !rangePrefix) throw malformed('subpool');
		const anywhere = !wanted || (wanted.family === 4 && wanted.first === 0n);
		const prefix = anywhere ? this.nextSubnet(space, wanted?.length) : wanted;
		const text = formatPrefix(prefix);
		const id = `${space}/${text}${rangePrefix ? `/${formatPrefix(rangePrefix)}` : ''}`;
		if (this.pools.has(id)) throw new AllocationError(OVERLAP);
		for (const other of this.poolsOf(space)) {
			// Allow the same subnet to be requested again with a different range.
			if (formatPrefix(other) !== text && overlaps(other, prefix)) throw new AllocationError(OVERLAP);
		}
		this.pools.set(id, { prefix, range: rangePrefix ?? prefix, taken: reserved(prefix), cursor: prefix.first });
		return { id, pool: text };
	}

	/** @throws AllocationError if the pool doesn't exist */
	releasePool(id: string): void {
		if (!this.pools.delete(id)) throw new AllocationError('address space does not contain specified address pool');
	}

	/**
	 * Allocates an address from a pool, and returns it in CIDR notation.
	 * @param address a specific address, or undefined for the next free address
	 * @throws AllocationError
	 */
	requestAddress(id: string, address?: string): string {
		const pool = this.poolAt(id);
		const { family, length } = pool.prefix;
		if (address !== undefined) {
			const wanted = parseAddress(address);
			if (!wanted || !contains(pool.prefix, wanted)) throw new AllocationError(OUT_OF_RANGE);
			if (pool.taken.has(wanted.value)) throw new AllocationError('Address already in use');
			pool.taken.add(wanted.value);
			return `${formatAddress(wanted)}/${length}`;
		}
		const value = nextFree(pool);
		if (value === undefined) throw new AllocationError(NO_ADDRESSES);
		pool.taken.add(value);
		pool.cursor = value + 1n;
		return `${formatAddress({ family, value })}/${length}`;
	}

	/** @throws AllocationError if the pool or the address is invalid */
	releaseAddress(id: string, address: string | undefined): void {
		const pool = this.poolAt(id);
		const value = address === undefined ? undefined : parseAddress(address)?.value;
		if (value === undefined) throw new AllocationError(`invalid address: ${address ?? '<nil>'}`);
		pool.taken.delete(value);
	}

	private poolAt(id: string): Pool {
		const pool = this.pools.get(id);
		if (!pool) throw new AllocationError(`invalid pool id: ${id}`);
		return pool;
	}

	private poolsOf(space: string): Prefix[] {
		return [...this.pools].filter(([id]) => id.startsWith(`${space}/`)).map(([, pool]) => pool.prefix);
	}

	private nextSubnet(space: string, length?: number): Prefix {
		const start = this.starts.get(space);
		const found = (start && this.findFreeSubnet(space, length, start)) ?? this.findFreeSubnet(space, length);
		if (!found) throw new AllocationError('all predefined address pools have been fully subnetted');
		if (this.isSerial) this.starts.set(space, { source: found.source, value: found.slice.last + 1n });
		return found.slice;
	}

	private findFreeSubnet(
		space: string,
		length?: number,
		start?: SubnetCursor
	): { slice: Prefix; source: number } | undefined {
		const used = this.poolsOf(space);
		for (const [i, { base, size }] of (this.sources[space] ?? []).entries()) {
			const source = parsePrefix(base);
			if (!source || i < (start?.source ?? 0)) continue;
			const bits = Math.max(size, length ?? size, source.length);
			const value = i === start?.source ? start.value : source.first;
			let slice = prefixAt({ family: source.family, value }, bits);
			while (slice.first <= source.last) {
				const taken = used.find((other) => overlaps(other, slice));
				if (!taken) return { slice, source: i };
				const behind = taken.last > slice.last ? taken.last : slice.last;
				slice = prefixAt({ family: source.family, value: behind + 1n }, bits);
			}
		}
		return undefined;
	}
}

/** Returns a subnet's reserved network and broadcast addresses. Subnets with one or two addresses have none. */
function reserved({ family, first, last }: Prefix): Set<bigint> {
	if (last - first < 2n) return new Set();
	return new Set(family === 4 ? [first, last] : [first]);
}

function nextFree({ range, taken, cursor }: Pool): bigint | undefined {
	const from = cursor < range.first || cursor > range.last ? range.first : cursor;
	for (let value = from; value <= range.last; value++) if (!taken.has(value)) return value;
	for (let value = range.first; value < from; value++) if (!taken.has(value)) return value;
	return undefined;
}
