import { references } from './print-rules.ts';
import { FirewallError, ufwError } from './errors.ts';
import { restore } from './save-restore.ts';
import type { FilterTable } from './filter-table.ts';
import { DIRECTIONS, UfwFiles } from './ufw-files.ts';

/** The ufw chains that the built-in chains jump to. Stopping ufw flushes them but doesn't delete them. */
const STAGES = ['before-logging', 'before', 'after', 'after-logging', 'reject', 'track'];

export const isActive = ({ chains }: FilterTable): boolean => chains.has('ufw-user-input');

/**
 * Loads ufw's rule files. ufw's chains are appended, so Docker's existing rules take precedence.
 * @throws FirewallError
 */
export function startUfw(table: FilterTable): void {
	const files = new UfwFiles(table.machine.files);
	table.atomically(() => {
		for (const direction of DIRECTIONS) {
			const policy = files.policy(direction);
			const { rules } = table.chain(direction.toUpperCase());
			const names = STAGES.map((stage) => `ufw-${stage}-${direction}`);
			if (!table.chains.has(names[0]!)) rules.push(...table.read(names.map((name) => `-j ${name}`)));
			for (const name of names)
				table.setChain(name, policy === 'REJECT' && name.includes('reject') ? ['-j REJECT'] : []);
			table.setPolicy(direction.toUpperCase(), policy === 'ACCEPT' ? policy : 'DROP');
		}
		table.setChain('ufw-user-limit', ['-j REJECT']);
		table.setChain('ufw-user-limit-accept', ['-j ACCEPT']);
		for (const stage of ['before', 'after', 'user']) loadRules(table, stage);
		for (const direction of DIRECTIONS)
			table.chain(`ufw-before-${direction}`).rules.push(...table.read([`-j ufw-user-${direction}`]));
	});
}

/** @throws FirewallError if the rules file is invalid */
export function loadRules(table: FilterTable, stage: string): void {
	const path = `/etc/ufw/${stage}.rules`;
	try {
		restore(table, table.machine.files.read(path), true);
	} catch (error) {
		throw error instanceof FirewallError
			? ufwError(`problem running ufw-init\n${error.message}\n\nProblem running '${path}'\n`)
			: error;
	}
}

export function stopUfw(table: FilterTable): void {
	const own = [...table.chains.keys()].filter((name) => /^ufw-(before|after|reject|track|user)-/.test(name));
	for (const name of own) table.setChain(name);
	for (const name of own)
		if (name.startsWith('ufw-user') && references(table.chains, name) === 0) table.chains.delete(name);
	for (const direction of DIRECTIONS) table.setPolicy(direction.toUpperCase(), 'ACCEPT');
}
