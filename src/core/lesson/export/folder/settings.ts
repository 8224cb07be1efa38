import { escapeRegExp } from '../../../formats/regex/escape.ts';
import { addressOf, type ClusterShape } from '../../../world/cluster-shape.ts';
import type { ProjectFolderTexts } from './texts.ts';

/** A value that differs on real servers. Exported files and commands contain `__NAME__` instead. */
export interface Setting {
	name: string;
	comment: string;
	/** Matches the value used in the simulation. */
	pattern: RegExp;
}

export const variableOf = (machine: string): string => machine.toUpperCase().replace(/\W/g, '_');
export const domainOf = ({ machines }: ClusterShape): string | undefined =>
	machines
		.flatMap(({ names }) => names ?? [])[0]
		?.split('.')
		.slice(-2)
		.join('.');

/** Returns all settings that may apply to the cluster, in replacement order. */
export function settingsOf(cluster: ClusterShape, t: ProjectFolderTexts['settings']): Setting[] {
	const servers = cluster.machines.filter(({ outside }) => !outside);
	const domain = domainOf(cluster);
	const isHosted = servers.some((one) => one.public);
	const mtu = servers.find((one) => one.mtu)?.mtu;
	const setting = (name: string, comment: string, value: string | false | undefined, pattern?: RegExp): Setting[] =>
		value
			? [
					{
						name,
						comment: `${comment} ${t.inPractice(value)}`,
						pattern: pattern ?? new RegExp(`\\b${escapeRegExp(value)}\\b`, 'g')
					}
				]
			: [];
	return [
		...servers.flatMap((one) =>
			setting(`ADDRESS_${variableOf(one.name)}`, t.address(one.name), addressOf(cluster, one))
		),
		...servers.flatMap((one) => setting(`PUBLIC_${variableOf(one.name)}`, t.publicAddress(one.name), one.public)),
		...setting('NETWORK', t.network, `${cluster.network}0/24`),
		...setting('PUBLIC_INTERFACE', t.publicInterface, isHosted && 'eth0'),
		...setting('PRIVATE_INTERFACE', t.privateInterface, isHosted ? 'eth1' : 'eth0'),
		...setting('MTU', t.mtu, mtu?.toString(), /(?<=driver\.mtu["']?[=:] {0,40}["']?)\d+/g),
		...setting('EMAIL', t.email, domain && `you@${domain}`, /(?<=email {0,40}[=:] {0,40}["']?)[\w.+-]+@[\w.-]+/gi),
		...setting('DOMAIN', t.domain, domain)
	];
}

/** Replaces the simulation's values in a text with placeholders. */
export function withPlaceholders(text: string, settings: readonly Setting[]): string {
	return settings.reduce(
		(result, { name, pattern }) => result.replace(pattern, `__${name}__`),
		withWholeAddresses(text)
	);
}

/** Matches a variable, and the start of an address before it. */
const usesOf = (name: string): RegExp =>
	new RegExp(`((?:\\d{1,3}\\.){3}\\d{0,2})?(\\$${name}\\b|\\$\\{${name}\\})`, 'g');

/** Returns the value that a loop's variable has after `withWholeAddresses`. */
export const wholeAddressOf = (command: string, name: string, value: string): string =>
	(usesOf(name).exec(command)?.[1] ?? '') + value;

/**
 * Rewrites loops like `for n in 11 12; do ssh 203.0.113.$n` to iterate over full addresses, because real servers may
 * not share a prefix.
 */
function withWholeAddresses(text: string): string {
	return text.replace(
		/\bfor (\w+) in (\d[\d ]*)([;\n][^]{0,5000}?\bdone\b)/g,
		(loop, name: string, numbers: string, body: string) => {
			const uses = usesOf(name);
			const [prefix, ...others] = new Set([...body.matchAll(uses)].map((use) => use[1]));
			if (prefix === undefined || others.length > 0) return loop;
			return `for ${name} in ${numbers.replace(/\d+/g, (number) => prefix + number)}${body.replace(uses, '$2')}`;
		}
	);
}
