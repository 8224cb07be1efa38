import { formatSubnet, isIpAddress, subnetContaining } from '../../sim/net/ip-address.ts';
import { ValueError } from '../errors.ts';
import { parsePrefixError } from './ip.ts';

/**
 * Parses a CIDR such as '10.10.0.0/16' and clears its host bits. IPv6 subnets are returned unchanged. @throws
 * ValueError
 */
export function parseCidr(text: string): string {
	if (text.includes(':') && parsePrefixError(text.trim()) === undefined) return text.trim();
	const [, address = '', prefix] = /^(.*)\/(\d{1,2})$/.exec(text.trim()) ?? [];
	if (!isIpAddress(address) || Number(prefix) > 32) {
		throw new ValueError(`invalid string being converted to CIDR: ${text}`);
	}
	return formatSubnet(subnetContaining(address, Number(prefix)));
}
