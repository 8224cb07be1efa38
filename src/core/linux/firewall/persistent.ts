import type { FirewallMachine } from './lazy.ts';
import { FirewallError } from './errors.ts';
import { restore, save } from './save-restore.ts';
import type { FilterTable } from './filter-table.ts';
import { readStatus } from '../../programs/packages/dpkg-status.ts';

const RULES = '/etc/iptables/rules.v4';

/** Whether the package iptables-persistent is installed. */
export const isPersistent = ({ files }: FirewallMachine): boolean => readStatus(files).has('iptables-persistent');

/**
 * Loads the rules saved by iptables-persistent, if any.
 * @throws FirewallError
 */
export function loadSaved(table: FilterTable): void {
	const { files } = table.machine;
	if (files.exists(RULES)) restore(table, files.read(RULES), false);
}

/**
 * Implements `netfilter-persistent`, and returns the output lines.
 * @throws FirewallError
 */
export function netfilterPersistent(table: FilterTable, verb: string): string[] {
	const { files } = table.machine;
	const action = /^(restart|(force-)?reload)$/.test(verb) ? 'start' : verb;
	if (action === 'save') {
		files.mkdir('/etc/iptables', { parents: true });
		files.write(RULES, `${save(table).join('\n')}\n`, 0o640);
	} else if (action === 'start') loadSaved(table);
	else if (action === 'flush') table.clear();
	else if (action === 'stop') return ["Automatic flush disabled; use '/usr/sbin/netfilter-persistent flush'"];
	else throw new FirewallError('Usage: /usr/sbin/netfilter-persistent (start|stop|restart|reload|flush|save)');
	return ['15-ip4tables', '25-ip6tables'].map(
		(plugin) => `run-parts: executing /usr/share/netfilter-persistent/plugins.d/${plugin} ${action}`
	);
}
