import { isLoopback, isSameSubnet } from '../../sim/net/ip-address.ts';
import type { NetworkInterface } from '../../sim/sys.ts';

export const isLocal = (to: string, all: readonly NetworkInterface[]): boolean =>
	isLoopback(to) || all.some(({ address }) => address === to);

export const isNeighbour = (to: string, { address, prefix }: NetworkInterface): boolean =>
	isSameSubnet(address, to, prefix);

/** Returns the interface through which packets to this address are routed. */
export function interfaceTo(to: string, all: readonly NetworkInterface[]): NetworkInterface | undefined {
	return all.find((one) => isNeighbour(to, one)) ?? all.find(({ gateway }) => gateway !== '');
}
