import type { Chain } from '../../sim/net/firewall.ts';
import { entryOf } from '../../sim/table.ts';
import { MODULES, PROTOCOLS, type Module, type ModuleOption, type ParsedRule } from './modules.ts';
import { FIELDS } from './read-rule.ts';

export interface ListStyle {
	isNumeric: boolean;
	isVerbose: boolean;
	isExact: boolean;
	hasNumbers: boolean;
}

type Chains = ReadonlyMap<string, Chain>;

const split = (value: string): [not: string, value: string] =>
	value.startsWith('!') ? ['!', value.slice(1)] : ['', value];

/** Returns the built-in chains first, followed by the other chains in alphabetical order. */
export function chainNames(chains: Chains): string[] {
	const names = [...chains.keys()];
	return [...names.slice(0, 3), ...names.slice(3).sort()];
}

export function references(chains: Chains, name: string): number {
	return [...chains.values()].flatMap(({ rules }) => rules).filter(({ target }) => target === name).length;
}

/** Returns a rule's match extensions. For rules created by `fault block`, they are inferred from the match fields. */
function modulesOf({ modules, match }: ParsedRule): Module[] {
	const implied = [match.protocol ?? '', 'conntrack'].map((name) => ({ name, options: match }));
	return modules ?? implied.filter((module) => optionsOf(module).length > 0);
}

function optionsOf({ name, options }: Module): (ModuleOption & { key: string; not: string; value: string })[] {
	return Object.entries(entryOf(MODULES, name) ?? {}).flatMap(([key, option]) => {
		if (options[key] === undefined) return [];
		const [not, value] = option.isText ? ['', options[key]] : split(options[key]);
		return [{ ...option, key, not, value }];
	});
}

const targetOf = ({ target, targetOptions = {} }: ParsedRule): Module => ({ name: target, options: targetOptions });

/** Formats a rule like `iptables -S`, without the `-A CHAIN` prefix. The result is also used to compare rules. */
export function ruleText(rule: ParsedRule): string {
	const written = (module: Module): string[] =>
		optionsOf(module).flatMap(({ key, not, value, isText }) => [
			not,
			`--${key}`,
			isText && !/^[\w-]+$/.test(value) ? `"${value.replace(/["'\\]/g, '\\$&')}"` : value
		]);
	return [
		...Object.entries(FIELDS).flatMap(([flag, field]) => {
			const [not, value] = split(rule.match[field] ?? '');
			return value ? [not, flag, value] : [];
		}),
		...modulesOf(rule).flatMap((module) => ['-m', module.name, ...written(module)]),
		...(rule.target ? ['-j', rule.target, ...written(targetOf(rule))] : [])
	]
		.filter(Boolean)
		.join(' ');
}

export function appendLines(chains: Chains, names: readonly string[]): string[] {
	return names.flatMap((name) => chains.get(name)!.rules.map((rule) => `-A ${name} ${ruleText(rule)}`.trim()));
}

/** Formats a chain like `iptables -L`. */
export function listChain(chains: Chains, name: string, style: ListStyle): string[] {
	const { isNumeric, isVerbose, isExact, hasNumbers } = style;
	const { rules, policy } = chains.get(name)!;
	const count = (n = 0): string =>
		isExact || n < 1e5 ? String(n) : n < 1e7 ? `${Math.round(n / 1e3)}K` : `${Math.round(n / 1e6)}M`;
	const line = (
		number: string,
		counts: string[],
		target: string,
		protocol: string,
		opt: string,
		cards: string[],
		ends: string[]
	): string =>
		(hasNumbers ? `${number.padEnd(4)} ` : '') +
		(isVerbose ? counts.map((text) => `${text.padStart(isExact ? 8 : 5)} `).join('') : '') +
		`${target.padEnd(9)} ${negatable(protocol, 4)}${opt}` +
		(isVerbose ? ` ${cards[0]!.padEnd(6)} ${cards[1]!.padEnd(6)} ` : '') +
		ends.map((text) => negatable(text, 19)).join('');
	const counted = isVerbose ? ` ${count(policy?.packets)} packets, ${count(policy?.bytes)} bytes` : '';
	return [
		`Chain ${name} (${policy ? `policy ${policy.target}${counted}` : `${references(chains, name)} references`})`,
		line('num', ['pkts', 'bytes'], 'target', 'prot', 'opt', ['in', 'out'], ['source', 'destination']),
		...rules.map((rule, i) => {
			const { protocol = 'all', source, destination, in: from, out } = rule.match;
			const start = line(
				String(i + 1),
				[count(rule.packets), count(rule.bytes)],
				rule.target,
				isNumeric ? protocol.replace(/[a-z]+/, (word) => String(PROTOCOLS[word])) : protocol,
				'-- ',
				[from, out].map((card) => card ?? (isNumeric ? '*' : 'any')),
				[source, destination].map((end) => end?.replace('/32', '') ?? (isNumeric ? '0.0.0.0/0' : 'anywhere'))
			);
			return [start, ...[...modulesOf(rule), targetOf(rule)].flatMap((module) => listed(module, isNumeric))].join(' ');
		})
	];
}

function negatable(text: string, width: number): string {
	const [not, value] = split(text);
	return `${not || ' '}${value.padEnd(width)} `;
}

function listed(module: Module, isNumeric: boolean): string[] {
	const options = optionsOf(module).map(
		({ key, not, value, list }) => list?.(value, not, isNumeric) ?? `${not} ${key} ${value}`.trim()
	);
	return /^(tcp|udp|multiport)$/.test(module.name) ? [module.name, ...options] : options;
}
