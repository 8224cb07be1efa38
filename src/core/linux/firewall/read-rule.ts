import type { Header, Match } from '../../sim/net/firewall.ts';
import { entryOf } from '../../sim/table.ts';
import { MODULES, PROTOCOLS, readNetwork, SYN, type Module, type ParsedRule } from './modules.ts';
import { badUsage, FirewallError, TRY_HELP, unsimulated } from './errors.ts';

/** Machine state that is needed to parse rules. */
export interface RuleContext {
	addressOf(name: string): string | undefined;
	/** Creates the stateful packet predicate for a `-m recent` match. */
	recent(options: Module['options']): NonNullable<ParsedRule['when']>;
}

const SYNONYMS: Readonly<Record<string, string>> = {
	'--protocol': '-p',
	'--source': '-s',
	'--src': '-s',
	'--destination': '-d',
	'--dst': '-d',
	'--in-interface': '-i',
	'--out-interface': '-o',
	'--match': '-m',
	'--jump': '-j',
	'--destination-port': '--dport',
	'--source-port': '--sport',
	'--destination-ports': '--dports',
	'--source-ports': '--sports'
};
/** Maps the basic match flags to header fields, in the order that iptables prints them. */
export const FIELDS = { '-s': 'source', '-d': 'destination', '-i': 'in', '-o': 'out', '-p': 'protocol' } as const;
const OTHER_OPTIONS = /^(-[gfc]|--(goto|fragment|ports|rcheck|ct(proto|origsrc|origsrcport|repl\w+|status|expire)))$/;
const OTHER_TARGETS = /^([DS]NAT|MASQUERADE|REDIRECT|(CONN)?MARK|TCPMSS|NFLOG|NFQUEUE|CHECKSUM|TRACE)$/;
/** Maximum number of addresses in a single -s or -d option. */
const ADDRESSES_MAX = 64;

/**
 * Parses a rule specification. Returns one rule for each combination of source and destination address.
 * @throws FirewallError
 */
export function readRule(args: readonly string[], context: RuleContext): ParsedRule[] {
	const words = args.flatMap((word) => (word === '--syn' ? ['--tcp-flags', ...SYN.split(' ')] : [word]));
	const match: Match = {};
	const modules: Module[] = [];
	const target: Module = { name: '', options: {} };
	while (words.length > 0) {
		const not = words[0] === '!' ? words.shift()! : '';
		const typed = words.shift() ?? '!';
		const word = entryOf(SYNONYMS, typed) ?? typed;
		const take = (count = 1): string => {
			if (words.length < count) throw badUsage(`option "${typed}" requires an argument`);
			return words.splice(0, count).join(' ');
		};
		const field = entryOf(FIELDS, word);
		if (field) {
			if (field in match) throw badUsage(`multiple ${word} flags not allowed`);
			match[field] = not + (field === 'protocol' ? readProtocol(take()) : take());
		} else if (word === '-j') {
			target.name = take();
			if (OTHER_TARGETS.test(target.name)) throw unsimulated(`the target ${target.name}`);
			if (target.name === 'REJECT') target.options['reject-with'] = 'icmp-port-unreachable';
		} else if (word === '-m') {
			const name = take();
			if (!entryOf(MODULES, name)) throw unsimulated(`the match ${name}`);
			modules.push({ name, options: {} });
		} else if (!word.startsWith('-')) throw new FirewallError(`Bad argument \`${word}'\n${TRY_HELP}`, 2);
		else {
			const isList = modules.at(-1)?.name === 'multiport' && /^--[sd]port$/.test(word);
			const key = word.slice(2) + (isList ? 's' : '');
			const implied: Module = { name: match.protocol ?? '', options: {} };
			const owner = [implied, ...modules, target].findLast(({ name }) => entryOf(entryOf(MODULES, name) ?? {}, key));
			if (!owner) throw OTHER_OPTIONS.test(word) ? unsimulated(word) : badUsage(`unknown option "${typed}"`);
			if (owner === implied) modules.push(implied);
			const option = MODULES[owner.name]![key]!;
			const text = take(option.words);
			owner.options[key] = not + (option.read?.(text) ?? text);
			if (option.field && option.field in match) throw unsimulated(`two conditions such as ${word} in one rule`);
			if (option.field) match[option.field] = owner.options[key];
		}
	}
	checkModules(modules, match, target.name);
	if (match.protocol === 'all') delete match.protocol;
	const conditions = modules.flatMap((module) => conditionOf(module, context) ?? []);
	const { source, destination, ...rest } = match;
	return networks(source, context).flatMap((from) =>
		networks(destination, context).map((to) => ({
			match: { ...rest, ...(from && { source: from }), ...(to && { destination: to }) },
			target: target.name,
			by: 0,
			modules,
			targetOptions: target.options,
			isProhibited: /host|admin/.test(target.options['reject-with'] ?? ''),
			when: (header: Header, isSent: boolean) => conditions.every((holds) => holds(header, isSent))
		}))
	);
}

function checkModules(modules: readonly Module[], { protocol = '' }: Match, target: string): void {
	for (const { name } of modules) {
		if (name === 'multiport' && !/^(tcp|udp|sctp)$/.test(protocol))
			throw badUsage("multiport needs `-p tcp', `-p udp', `-p udplite', `-p sctp' or `-p dccp'");
		if (name in PROTOCOLS && name !== protocol) throw unsimulated(`-m ${name} without -p ${name}`);
		if (name === 'limit' && target !== 'LOG') throw unsimulated('the match limit');
	}
}

function readProtocol(text: string): string {
	const name = Object.keys(PROTOCOLS).find((key) => key === text.toLowerCase() || String(PROTOCOLS[key]) === text);
	if (!name && !(/^\d+$/.test(text) && Number(text) < 256)) throw badUsage(`unknown protocol "${text}" specified`);
	return name ?? text;
}

/** Parses a comma-separated list of networks. In the result, '' matches any address. */
function networks(text: string | undefined, context: RuleContext): string[] {
	if (text === undefined) return [''];
	const not = text.startsWith('!') ? '!' : '';
	const all = text.slice(not.length).split(',');
	if (not && all.length > 1) throw badUsage('! not allowed with multiple source or destination IP addresses');
	if (all.length > ADDRESSES_MAX) throw unsimulated(`more than ${ADDRESSES_MAX} addresses in one rule`);
	return all.map((one) => (not + readNetwork(context.addressOf(one) ?? one)).replace(/^0\.0\.0\.0\/0$/, ''));
}

/** Returns a predicate for match options that can't be checked by comparing a single header field. */
function conditionOf({ name, options }: Module, context: RuleContext): ParsedRule['when'] {
	if (name === 'recent') return context.recent(options);
	const { 'tcp-flags': flags, 'icmp-type': type } = options;
	if (flags) return ({ ctstate }) => (ctstate === 'NEW') !== flags.startsWith('!');
	if (!type || type === 'any') return undefined;
	return ({ ctdir }) => (type.replace('!', '') === (ctdir === 'REPLY' ? '0' : '8')) !== type.startsWith('!');
}
