/** Returns true for a valid IPv4 address such as '10.0.0.1'. Leading zeros are allowed. */
export function isIpAddress(text: string): boolean {
	const parts = text.split('.');
	return parts.length === 4 && parts.every((part) => /^\d{1,3}$/.test(part) && Number(part) <= 255);
}

/**
 * Returns true for localhost, 127.0.0.0/8 and 0.0.0.0. Linux treats a connection to 0.0.0.0 as a connection to
 * 127.0.0.1.
 */
export function isLoopback(name: string): boolean {
	return name === 'localhost' || name.startsWith('127.') || name === '0.0.0.0';
}

/** Like `isIpAddress`, but rejects octets with leading zeros, as Go does. */
export function isCanonicalIpAddress(text: string): boolean {
	return isIpAddress(text) && !/\b0\d/.test(text);
}

/** Returns true for four dot-separated numbers of up to three digits, even if they exceed 255. */
export function isDottedQuad(text: string): boolean {
	return /^\d{1,3}(\.\d{1,3}){3}$/.test(text);
}

/** Converts an IPv4 address to an unsigned 32-bit number, without validating it. */
export function ipToNumber(address: string): number {
	return address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
}

export function numberToIp(number: number): string {
	return [24, 16, 8, 0].map((shift) => Math.floor(number / 2 ** shift) % 256).join('.');
}

/** An IPv4 subnet: its first and last address as numbers, and its prefix length in bits. */
export interface Subnet {
	first: number;
	last: number;
	prefix: number;
}

/** Returns the subnet with this prefix length that contains `address`. */
export function subnetContaining(address: string, prefix: number): Subnet {
	const size = 2 ** (32 - prefix);
	const first = Math.floor(ipToNumber(address) / size) * size;
	return { first, last: first + size - 1, prefix };
}

/** Parses CIDR notation such as '172.17.0.0/16', without validating it. The prefix length defaults to 32. */
export function parseSubnet(cidr: string): Subnet {
	const [address = '0.0.0.0', bits = '32'] = cidr.split('/');
	return subnetContaining(address, Number(bits));
}

/** Formats a subnet in CIDR notation. */
export function formatSubnet({ first, prefix }: Subnet): string {
	return `${numberToIp(first)}/${prefix}`;
}

export function isInSubnet(address: string, cidr: string): boolean {
	const { first, last } = parseSubnet(cidr);
	const number = ipToNumber(address);
	return number >= first && number <= last;
}

/** Returns true if the first `prefix` bits of two IPv4 addresses are equal. */
export function isSameSubnet(a: string, b: string, prefix: number): boolean {
	const size = 2 ** (32 - prefix);
	return Math.floor(ipToNumber(a) / size) === Math.floor(ipToNumber(b) / size);
}
