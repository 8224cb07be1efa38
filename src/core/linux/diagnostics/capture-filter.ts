import { isInSubnet, isIpAddress } from '../../sim/net/ip-address.ts';
import { Failure } from '../../programs/common/options.ts';
import { entryOf } from '../../sim/table.ts';
import type { Endpoint, Frame } from './capture.ts';

type Test = (frame: Frame) => boolean;

/** Port names from Debian's /etc/services. */
// prettier-ignore
export const SERVICES: Readonly<Record<string, number>> = {
	ssh: 22, domain: 53, http: 80, https: 443, nfs: 2049, mysql: 3306, postgresql: 5432, amqp: 5672, redis: 6379, 'http-alt': 8080
};
const PROTOCOLS: Readonly<Record<string, string>> = { 1: 'icmp', 6: 'tcp', 17: 'udp', 50: 'esp' };
const UNSIMULATED = /\[|^(ether|vlan|gateway|less|greater|len|broadcast|multicast|inbound|outbound|mask|sctp|vrrp)$/;
const MAX_TOKENS = 500;

const syntaxError = (): Failure => new Failure("can't parse filter expression: syntax error", 1);

/**
 * Compiles the subset of pcap-filter(7) that covers protocols, hosts, networks and ports. As in libpcap, `and` and `or`
 * have equal precedence, and a bare value reuses the previous qualifiers (`port 80 or 443`).
 * @throws Failure
 */
export function captureFilter(text: string, resolve: (name: string) => string[]): Test {
	const words: string[] = text.match(/&&|\|\||[^\s()!&|]+|\S/g) ?? [];
	if (words.length === 0) return () => true;
	const unsupported = words.find((word) => UNSIMULATED.test(word));
	if (unsupported !== undefined || words.length > MAX_TOKENS)
		throw new Failure(`swarmlab does not simulate ${unsupported ?? 'so many words'} in a filter`, 1);
	const take = (...wanted: string[]): string | undefined =>
		wanted.includes(words[0] ?? '') ? words.shift() : undefined;
	let last: ((value: string) => Test) | undefined;

	function expression(): Test {
		let test = term();
		for (let word; (word = take('and', '&&', 'or', '||'));) {
			const [left, right] = [test, term()];
			test = /and|&/.test(word) ? (frame) => left(frame) && right(frame) : (frame) => left(frame) || right(frame);
		}
		return test;
	}

	function term(): Test {
		if (take('not', '!')) {
			const test = term();
			return (frame) => !test(frame);
		}
		if (take('(')) {
			const test = expression();
			if (!take(')')) throw syntaxError();
			return test;
		}
		const protocol = take('ip', 'ip6', 'arp', 'icmp6', ...Object.values(PROTOCOLS));
		const isOf: Test = (frame) => [undefined, 'ip', frame.protocol].includes(protocol);
		const [side, kind] = [take('src', 'dst'), take('host', 'net', 'port', 'portrange', 'proto')];
		if (side ?? kind) {
			last = (value) => {
				const fits = endpointTest(kind ?? 'host', value, resolve);
				return (frame) =>
					isOf(frame) &&
					((side !== 'dst' && fits(frame.source, frame)) || (side !== 'src' && fits(frame.destination, frame)));
			};
			return term();
		}
		if (protocol) return isOf;
		if (!last || !/^\\?\w/.test(words[0] ?? '')) throw syntaxError();
		return last(words.shift()!);
	}

	const test = expression();
	if (words.length > 0) throw syntaxError();
	return test;
}

function endpointTest(
	kind: string,
	value: string,
	resolve: (name: string) => string[]
): (end: Endpoint, frame: Frame) => boolean {
	if (kind === 'proto') return (_, { protocol }) => protocol === (entryOf(PROTOCOLS, value) ?? value.replace('\\', ''));
	if (kind === 'host') {
		const addresses = isIpAddress(value) ? [value] : value === 'localhost' ? ['127.0.0.1'] : resolve(value);
		if (addresses.length === 0) throw new Failure(`unknown host '${value}'`, 1);
		return ({ address }) => addresses.includes(address);
	}
	if (kind === 'net') {
		if (!/^\d+(\.\d+){0,3}(\/\d\d?)?$/.test(value)) throw new Failure(`unknown network '${value}'`, 1);
		const [start = '', prefix] = value.split('/');
		if (Number(prefix) > 32) throw new Failure('mask length must be <= 32', 1);
		const parts = start.split('.').length;
		return ({ address }) => isInSubnet(address, `${start}${'.0'.repeat(4 - parts)}/${prefix ?? 8 * parts}`);
	}
	const ports = (kind === 'port' ? [value] : value.split('-')).map((name) => {
		const port = /^\d+$/.test(name) ? Number(name) : entryOf(SERVICES, name);
		if (port === undefined) throw new Failure(`unknown port '${name}'`, 1);
		if (port > 65535) throw new Failure(`illegal port number ${port} > 65535`, 1);
		return port;
	});
	return ({ port }, { protocol }) => /tcp|udp/.test(protocol) && port >= ports[0]! && port <= ports.at(-1)!;
}
