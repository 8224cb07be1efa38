import { ipToNumber, subnetContaining, type Subnet } from '../sim/net/ip-address.ts';
import type { IpamConfig, NetworkStatus } from './wire/network.ts';

/**
 * Counts the used and available addresses in each IPv4 subnet. The first address, the last address and the gateway
 * always count as used. Source: moby daemon/libnetwork/ipams/defaultipam, allocationStatus.
 * @param taken the allocated addresses, with or without a prefix length
 */
export function addressUsage(configs: readonly IpamConfig[], taken: readonly string[]): NetworkStatus {
	const subnets = configs.flatMap(({ Subnet = '', IPRange, Gateway = '', AuxiliaryAddresses = {} }) => {
		if (!isIpv4(Subnet)) return [];
		const subnet = spanOf(Subnet);
		const range = spanOf(IPRange || Subnet);
		const given = [Gateway, ...Object.values(AuxiliaryAddresses), ...taken]
			.filter(isIpv4)
			.map((address) => ipToNumber(address.split('/')[0]!));
		// The default bridge doesn't always specify a gateway, so assume the first host address.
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
