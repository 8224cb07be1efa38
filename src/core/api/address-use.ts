import { ipToNumber, subnetContaining, type Subnet } from '../sim/ip-address.ts';
import type { IpamConfig, NetworkStatus } from './wire/network.ts';

/**
 * How many addresses of each IPv4 subnet are taken. The first and the last one always are, and so is the gateway.
 * Source: moby daemon/libnetwork/ipams/defaultipam, allocationStatus.
 * @param taken with or without the length of the prefix
 */
export function addressUse(configs: readonly IpamConfig[], taken: readonly string[]): NetworkStatus {
	const subnets = configs.flatMap(({ Subnet = '', IPRange, Gateway = '', AuxiliaryAddresses = {} }) => {
		if (!isIpv4(Subnet)) return [];
		const subnet = spanOf(Subnet);
		const range = spanOf(IPRange || Subnet);
		const given = [Gateway, ...Object.values(AuxiliaryAddresses), ...taken]
			.filter(isIpv4)
			.map((address) => ipToNumber(address.split('/')[0]!));
		// The default bridge doesn't always name its gateway.
		const gateway = Gateway === '' ? [subnet.first + 1] : [];
		const used = [...new Set([subnet.first, subnet.last, ...gateway, ...given])];
		const usedIn = ({ first, last }: Subnet): number => used.filter((each) => each >= first && each <= last).length;
		const available = range.last - range.first + 1 - usedIn(range);
		return [[Subnet, { IPsInUse: usedIn(subnet), DynamicIPsAvailable: available }] as const];
	});
	return { IPAM: subnets.length > 0 ? { Subnets: Object.fromEntries(subnets) } : {} };
}

function isIpv4(text: string): boolean {
	return text !== '' && !text.includes(':');
}

function spanOf(cidr: string): Subnet {
	const [address = '', prefix] = cidr.split('/');
	return subnetContaining(address, Number(prefix));
}
