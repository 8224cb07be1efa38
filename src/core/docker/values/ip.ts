import { goQuote } from '../../formats/go-quote.ts';
import { isIpAddress } from '../../sim/net/ip-address.ts';
import { ValueError } from '../errors.ts';
import { splitCsv } from './csv.ts';

/** Source: spf13/pflag ip.go. @throws ValueError */
export function parseIp(text: string): string {
	if (text !== '' && !isIpAddress(text.trim())) throw new ValueError(`failed to parse IP: ${goQuote(text)}`);
	return text.trim();
}

/** Parses a comma-separated list of IP addresses. Source: spf13/pflag ip_slice.go. @throws ValueError */
export function parseIps(text: string): string[] {
	if (text === '') return [];
	return splitCsv(text.replace(/["'`]/g, '')).map((address) => {
		if (!isIpAddress(address.trim())) throw new ValueError(`invalid string being converted to IP address: ${address}`);
		return address.trim();
	});
}

/**
 * Returns the error message of Go's netip.ParseAddr, or undefined for a valid address. All IPv6 errors get a generic
 * message.
 */
export function parseAddrError(text: string): string | undefined {
	if (isIpAddress(text)) return undefined;
	const isIpv4 = /[.:]/.exec(text)?.[0] === '.';
	return `ParseAddr(${goQuote(text)}): ${isIpv4 ? ipv4Error(text) : 'unable to parse IP'}`;
}

function ipv4Error(text: string): string {
	let fields = 1;
	let digits = '';
	for (const [i, char] of [...text].entries()) {
		if (/\d/.test(char)) {
			if (digits === '0') return 'IPv4 field has octet with leading zero';
			digits += char;
			if (Number(digits) > 255) return 'IPv4 field has value >255';
			continue;
		}
		const at = `(at ${goQuote(text.slice(i))})`;
		if (char !== '.') return `unexpected character ${at}`;
		if (digits === '' || i === text.length - 1) return `IPv4 field must have at least one digit ${at}`;
		if (++fields > 4) return 'IPv4 address too long';
		digits = '';
	}
	return 'IPv4 address too short';
}

/** Returns the error message of Go's netip.ParsePrefix, or undefined for a valid prefix such as '10.0.0.0/24'. */
export function parsePrefixError(text: string): string | undefined {
	const message = (why: string): string => `netip.ParsePrefix(${goQuote(text)}): ${why}`;
	const slash = text.lastIndexOf('/');
	if (slash < 0) return message("no '/'");
	const [address, bits] = [text.slice(0, slash), text.slice(slash + 1)];
	const ofAddress = parseAddrError(address);
	if (ofAddress !== undefined) return message(ofAddress);
	if (!/^(0|[1-9]\d*)$/.test(bits)) return message(`bad bits after slash: ${goQuote(bits)}`);
	return Number(bits) > (address.includes(':') ? 128 : 32) ? message('prefix length out of range') : undefined;
}
