import { formatSubnet, ipToNumber, isIpAddress, subnetContaining } from '../../sim/net/ip-address.ts';
import { nameOfPort, parsePort } from '../../formats/port-names.ts';
import type { Header, Rule } from '../../sim/net/firewall.ts';
import { entryOf } from '../../sim/table.ts';
import { badUsage, unsimulated } from './errors.ts';

/** An iptables extension (`-m NAME` or a target) with its options. A leading '!' negates an option's value. */
export interface Module {
	name: string;
	options: Record<string, string>;
}

/** A firewall rule plus the parsed options needed to print it again. */
export interface ParsedRule extends Rule {
	modules?: Module[];
	targetOptions?: Record<string, string>;
}

export interface ModuleOption {
	/** The packet header field that this option matches. */
	field?: keyof Header;
	/** Number of arguments that the option takes. Defaults to 1. */
	words?: number;
	/**
	 * Validates a value and normalizes it to the form that `iptables -S` prints.
	 * @throws FirewallError
	 */
	read?: (text: string) => string;
	/** Formats the option for `iptables -L`. By default, its name and value are printed. */
	list?: (value: string, not: string, isNumeric: boolean) => string;
	/** True if the value is free text that may need quoting. */
	isText?: true;
}

export const PROTOCOLS: Readonly<Record<string, number>> = {
	all: 0,
	icmp: 1,
	igmp: 2,
	tcp: 6,
	udp: 17,
	gre: 47,
	esp: 50,
	ah: 51,
	vrrp: 112,
	sctp: 132
};
export const SYN = 'FIN,SYN,RST,ACK SYN';
const STATES = ['INVALID', 'NEW', 'RELATED', 'ESTABLISHED', 'UNTRACKED'];
const ICMP_TYPES: Readonly<Record<string, string>> = {
	'echo-reply': '0',
	'destination-unreachable': '3',
	'echo-request': '8',
	ping: '8',
	'time-exceeded': '11',
	'parameter-problem': '12',
	any: 'any'
};

/**
 * Normalizes a network to CIDR notation, e.g. '10.0.0.7/255.255.255.0' → '10.0.0.0/24'.
 * @throws FirewallError
 */
export function readNetwork(text: string): string {
	const [address = '', mask = '32'] = text === '0/0' ? ['0.0.0.0', '0'] : text.split(/\/(.*)/);
	const prefix = isIpAddress(mask)
		? 32 - Math.log2(2 ** 32 - ipToNumber(mask))
		: /^\d+$/.test(mask)
			? Number(mask)
			: NaN;
	if (!Number.isInteger(prefix) || prefix > 32) throw badUsage(`invalid mask \`${mask}' specified`);
	if (!isIpAddress(address)) throw badUsage(`host/network \`${address}' not found`);
	return formatSubnet(subnetContaining(address, prefix));
}

function readRange(text: string): string {
	const ports = text.split(':').map((part, i) => (part === '' && text !== '' ? i * 65535 : parsePort(part)));
	if (ports.length > 2 || ports.includes(undefined)) throw badUsage(`invalid port/service \`${text}' specified`);
	if (ports[0]! > ports.at(-1)!) throw badUsage('invalid portrange (min > max)');
	return ports.join(':');
}

function readStates(text: string): string {
	const given = text.toUpperCase().split(',');
	if (given.includes('DNAT') || given.includes('SNAT')) throw unsimulated(`the state ${text}`);
	if (!given.every((state) => STATES.includes(state))) throw badUsage(`Bad ctstate "${text}"`);
	return STATES.filter((state) => given.includes(state)).join(',');
}

function checked(pattern: RegExp, what: string): (text: string) => string {
	return (text) => {
		if (!pattern.test(text)) throw unsimulated(`${what} ${text}`);
		return text;
	};
}

const named = (ports: string, isNumeric: boolean): string =>
	isNumeric ? ports : ports.replace(/\d+/g, (port) => nameOfPort(Number(port)) ?? port);
const port = (field: 'sport' | 'dport'): ModuleOption => ({
	field,
	read: readRange,
	list: (value, not, isNumeric) => `${field[0]}pt${value.includes(':') ? 's' : ''}:${not}${named(value, isNumeric)}`
});
const ports = (field: 'sport' | 'dport'): ModuleOption => ({
	field,
	read: (text) => text.split(',').map(readRange).join(','),
	list: (value, not, isNumeric) => `${field}s ${not}${named(value, isNumeric)}`
});
const labelled = (label: string): ModuleOption => ({ list: (value) => `${label} ${value}` });
const flag = (label: string): ModuleOption => ({ words: 0, list: () => label });

/**
 * The supported iptables extensions. Options are listed in the order that iptables prints them. Uppercase names are
 * targets.
 */
export const MODULES: Readonly<Record<string, Readonly<Record<string, ModuleOption>>>> = {
	tcp: {
		sport: port('sport'),
		dport: port('dport'),
		'tcp-flags': {
			words: 2,
			read: checked(new RegExp(`^${SYN}$`), '--tcp-flags'),
			list: (value, not, isNumeric) => `flags:${not}${isNumeric ? '0x17/0x02' : value.replace(' ', '/')}`
		}
	},
	udp: { sport: port('sport'), dport: port('dport') },
	multiport: { sports: ports('sport'), dports: ports('dport') },
	icmp: {
		'icmp-type': {
			read: (text) => entryOf(ICMP_TYPES, text) ?? checked(/^\d{1,3}$/, '--icmp-type')(text),
			list(value, not, isNumeric) {
				const name = Object.keys(ICMP_TYPES).find((key) => ICMP_TYPES[key] === value);
				return isNumeric || !name ? `icmp${not && ' !'}type ${value}` : `icmp ${not}${name}`;
			}
		}
	},
	state: { state: { field: 'ctstate', read: readStates } },
	conntrack: {
		ctstate: { field: 'ctstate', read: readStates },
		ctorigdst: { field: 'ctorigdst', read: (text) => readNetwork(text).replace('/32', '') },
		ctorigdstport: { field: 'ctorigdstport', read: readRange },
		ctdir: { field: 'ctdir', read: (text) => checked(/^(ORIGINAL|REPLY)$/, '--ctdir')(text.toUpperCase()) }
	},
	comment: { comment: { isText: true, list: (value) => `/* ${value} */` } },
	recent: {
		set: flag('recent: SET'),
		update: flag('recent: UPDATE'),
		seconds: { ...labelled('seconds:'), read: checked(/^\d+$/, '--seconds') },
		hitcount: { ...labelled('hit_count:'), read: checked(/^\d\d?$/, '--hitcount') },
		name: labelled('name:'),
		mask: { ...labelled('mask:'), read: checked(/^(255\.){3}255$/, '--mask') },
		rsource: flag('side: source')
	},
	limit: { limit: labelled('limit: avg'), 'limit-burst': labelled('burst') },
	REJECT: {
		'reject-with': {
			read: checked(/^(tcp-reset|icmp-(port-unreachable|host-unreachable|(host|admin)-prohibited))$/, '--reject-with')
		}
	},
	LOG: { 'log-prefix': { isText: true, list: (value) => `LOG prefix "${value}"` }, 'log-level': labelled('level') }
};
