import { absolutePath } from '../../sim/fs/paths.ts';
import type { Host } from '../../sim/net/host.ts';
import { ipToNumber, isSameSubnet } from '../../sim/net/ip-address.ts';
import { matches } from '../../shell/expansion/pattern.ts';
import { EXPORTS_FILE } from './machine-nfs.ts';

/** A directory exported to a set of clients. Source: exports(5). */
export interface Export {
	path: string;
	/** The client pattern, e.g. '*', '10.0.0.0/24', '10.0.0.2', 'wrk1' or 'wrk*'. */
	client: string;
	options: readonly string[];
}

export interface ExportsFile {
	exports: Export[];
	/** Warnings and errors for exportfs to print. */
	messages: string[];
	/** True if parsing stopped because of an error. */
	isWrong: boolean;
}

const KEYWORD =
	/^(ro|rw|a?sync|(in)?secure(_locks)?|(no_)?(wdelay|root_squash|all_squash|subtree_check|auth_nlm|acl|pnfs)|(no)?(hide|crossmnt)|nordirplus|security_label|anon[ug]id=\d+|(fsid|sec|refer|replicas)=.+|(mp|mountpoint)(=.*)?)$/;

/** Parses /etc/exports. Warnings and errors match nfs-utils 2.6.2. */
export function parseExports(text: string): ExportsFile {
	const file: ExportsFile = { exports: [], messages: [], isWrong: false };
	for (const [index, line] of text.replaceAll('\\\n', ' ').split('\n').entries()) {
		const [quoted, ...words] = line.replace(/#.*/, '').match(/"[^"]*"|\S+/g) ?? [];
		if (quoted === undefined) continue;
		const path = absolutePath('/', quoted.replaceAll('"', ''));
		const defaults = words[0]?.startsWith('-') ? words.shift()!.slice(1).split(',') : [];
		for (const word of words.length > 0 ? words : ['']) {
			const [, client, list] = /^([^(]*)(?:\(([^)]*)\))?$/.exec(word) ?? [];
			const options = [...defaults, ...(list?.split(',') ?? [])].filter((option) => option !== '');
			const error = client === undefined ? 'syntax error: bad option list' : optionError(options);
			if (client === undefined || error !== undefined) {
				file.messages.push(`${EXPORTS_FILE}:${index + 1}: ${error}`);
				return { ...file, isWrong: true };
			}
			if (list === undefined && defaults.length === 0)
				file.messages.push(`No options for ${path} ${client}: suggest ${client}(sync) to avoid warning`);
			// Warn about a space before the parenthesis, which applies the options to all hosts.
			if (list !== undefined && client === '')
				file.messages.push(`No host name given with ${path} ${word}, suggest *${word} to avoid warning`);
			if (!options.some((option) => option.endsWith('subtree_check')))
				file.messages.push(subtreeWarning(index + 1, `${client}:${path}`));
			file.exports.push({ path, client: client || '*', options });
		}
	}
	return file;
}

export function optionError(options: readonly string[]): string | undefined {
	const unknown = options.find((option) => !KEYWORD.test(option));
	return unknown && `unknown keyword "${unknown}"\n`;
}

function subtreeWarning(line: number, what: string): string {
	return `${EXPORTS_FILE} [${line}]: Neither 'subtree_check' or 'no_subtree_check' specified for export "${what}".
  Assuming default behaviour ('no_subtree_check').
  NOTE: this default has changed since nfs-utils version 1.0.x\n`;
}

/** Returns whichever of two opposite options was given last, defaulting to `usual`. */
export function choice({ options }: Export, usual: string, other: string): string {
	return options.findLast((option) => option === usual || option === other) ?? usual;
}

export function valueOf({ options }: Export, name: string): string | undefined {
	return options.findLast((option) => option.startsWith(`${name}=`))?.slice(name.length + 1);
}

/** Sorts exports by precedence: single hosts, then networks, then wildcards, then '*'. */
export function byPrecedence(exports: readonly Export[]): Export[] {
	const rank = ({ client }: Export): number =>
		client === '*' ? 3 : /[*?]/.test(client) ? 2 : client.includes('/') ? 1 : 0;
	return [...exports].sort((a, b) => rank(a) - rank(b));
}

export function matchesClient({ client }: Export, { name, address }: Host): boolean {
	const [, network, mask] = /^(\d+\.\d+\.\d+\.\d+)\/([\d.]+)$/.exec(client) ?? [];
	if (network === undefined || mask === undefined) return client === address || matches(name, client);
	const prefix = mask.includes('.')
		? ipToNumber(mask).toString(2).replaceAll('0', '').length
		: Math.min(32, Number(mask));
	return isSameSubnet(address, network, prefix);
}
