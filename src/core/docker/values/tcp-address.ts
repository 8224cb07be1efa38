import { ValueError } from '../errors.ts';
import { goQuote } from '../../formats/go-quote.ts';

/**
 * Normalises a TCP address to 'host:port' plus any path, filling in defaults. Source: docker/cli opts/hosts.go,
 * ParseTCPAddr.
 * @param rest the address without 'tcp://'
 * @param given the original input, for error messages
 * @throws ValueError
 */
export function parseTcpAddress(rest: string, given: string, defaults: { host: string; port: string }): string {
	const [, authority = '', path = ''] = /^([^/?#]*)([^?#]*)/.exec(rest) ?? [];
	const address = authority.slice(authority.lastIndexOf('@') + 1);
	const wrong = urlHostError(address);
	if (wrong !== undefined) throw new ValueError(`parse ${goQuote(`tcp://${rest}`)}: ${wrong}`);
	const found = splitHostPort(address) ?? splitHostPort(joinHostPort(address, defaults.port));
	if (!found) throw new ValueError(`invalid bind address format: ${given}`);
	return joinHostPort(found.host || defaults.host, found.port || defaults.port) + path;
}

/** Normalises a `--listen-addr` value to 'host:port'. @throws ValueError */
export function parseNodeAddress(text: string): string {
	const rest = text.startsWith('tcp://') ? text.slice(6) : text;
	if (rest.includes('://')) throw new ValueError(`invalid proto, expected tcp: ${text}`);
	return rest === '' ? '0.0.0.0:2377' : parseTcpAddress(rest, text, { host: '0.0.0.0', port: '2377' });
}

/** Returns the error message of Go's url.Parse for an invalid 'host:port', or undefined if it's valid. */
function urlHostError(address: string): string | undefined {
	const close = address.lastIndexOf(']');
	if (address.startsWith('[') && close < 0) return "missing ']' in host";
	const colon = address.startsWith('[') ? close + 1 : address.lastIndexOf(':');
	const port = colon < 0 ? '' : address.slice(colon);
	if (port !== '' && !/^:\d*$/.test(port)) return `invalid port ${goQuote(port)} after host`;
	const escape = /%.{0,2}/s.exec(address);
	const odd = /[\0-\x20\\^`{|}\x7f]/.exec(address);
	if (escape && !(odd && odd.index < escape.index)) return `invalid URL escape ${goQuote(escape[0])}`;
	return odd ? `invalid character ${goQuote(odd[0])} in host name` : undefined;
}

function splitHostPort(address: string): { host: string; port: string } | undefined {
	const found = /^(?:\[([^[\]]*)\]|([^:[\]]*)):([^:[\]]*)$/.exec(address);
	return found ? { host: found[1] ?? found[2]!, port: found[3]! } : undefined;
}

function joinHostPort(host: string, port: string): string {
	return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}
