import { DIRECTIONS, type UfwFiles } from './ufw-files.ts';
import type { UfwEndpoint, UfwRule } from './ufw-rule.ts';

export const POLICIES: ReadonlyMap<string, string> = new Map([
	['allow', 'ACCEPT'],
	['deny', 'DROP'],
	['reject', 'REJECT']
]);
export const DIRECTION_WORDS = { input: 'incoming', output: 'outgoing', forward: 'routed' } as const;

/** Returns all rules in the order of `ufw status numbered`: IPv4 first, then IPv6. */
export function numberedRules(files: UfwFiles): { rule: UfwRule; isV6: boolean }[] {
	return [false, true].flatMap((isV6) => files.rules(isV6).map((rule) => ({ rule, isV6 })));
}

const columns = (to: string, action: string, from: string): string => `${to.padEnd(26)} ${action.padEnd(12)}${from}`;

/**
 * Returns the output of `ufw status` for an active firewall.
 * @param style 'verbose', 'numbered' or ''
 */
export function ufwStatus(files: UfwFiles, style: string): string[] {
	const lines = ['Status: active'];
	if (style === 'verbose') {
		const level = files.setting('LOGLEVEL');
		const defaults = DIRECTIONS.map(
			(direction) =>
				`${[...POLICIES].find(([, target]) => target === files.policy(direction))?.[0] ?? 'deny'} (${DIRECTION_WORDS[direction]})`
		);
		lines.push(
			`Logging: ${level === 'off' ? level : `on (${level})`}`,
			`Default: ${defaults.join(', ')}`,
			'New profiles: skip'
		);
	}
	const all = numberedRules(files);
	if (all.length === 0) return lines;
	const isNumbered = style === 'numbered';
	const indent = isNumbered ? '     ' : '';
	lines.push('', indent + columns('To', 'Action', 'From'), indent + columns('--', '------', '----'));
	for (const group of isNumbered ? [all] : DIRECTIONS.map((chain) => all.filter(({ rule }) => rule.chain === chain))) {
		const rows = group.map(
			({ rule, isV6 }, i) => (isNumbered ? `[${String(i + 1).padStart(2)}] ` : '') + row(rule, isV6, style)
		);
		if (rows.length > 0) lines.push(...rows, '');
	}
	return lines;
}

function row(rule: UfwRule, isV6: boolean, style: string): string {
	const { from, to, chain, comment } = rule;
	const protocol = rule.protocol && `/${rule.protocol}`;
	const six = isV6 ? ' (v6)' : '';
	const place = ({ address, port }: UfwEndpoint, card: string, app = ''): string => {
		const namesProtocol = !(from.port + to.port) && (address || from.address === to.address);
		const profile = style === 'verbose' ? `${port}${protocol} (${app}${six})` : app + six;
		const text = port
			? `${address} ${app ? profile : port + protocol + six}`.trim()
			: (address || 'Anywhere') + (namesProtocol ? protocol : '') + six;
		return text + (card && ` on ${card}`);
	};
	const [toCard, fromCard] = chain === 'forward' ? [rule.out, rule.in] : [rule.in, rule.out];
	const action = `${rule.action.toUpperCase()} ${{ input: style && 'IN', output: 'OUT', forward: 'FWD' }[chain]}`;
	const remarks = (style === 'numbered' && chain === 'output' ? ' (out)' : '') + (comment && ` # ${comment}`);
	return columns(place(to, toCard, rule.app), action, place(from, fromCard).padEnd(26)) + remarks;
}
