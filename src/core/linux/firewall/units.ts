import { isPersistent, loadSaved } from './persistent.ts';
import { FirewallError } from './errors.ts';
import type { FilterTable } from './filter-table.ts';
import { startUfw, stopUfw } from './ufw-chains.ts';
import { UfwFiles } from './ufw-files.ts';

interface FirewallUnit {
	description: string;
	/** @throws FirewallError or FileError if the rules can't be loaded */
	start(table: FilterTable): void;
	stop?(table: FilterTable): void;
}

/** The firewall's systemd units, in boot order. */
export const UNITS = {
	'netfilter-persistent': { description: 'netfilter persistent configuration', start: loadSaved },
	ufw: {
		description: 'Uncomplicated firewall',
		start(table) {
			const { files } = table.machine;
			if (files.exists('/etc/ufw') && new UfwFiles(files).isEnabled) startUfw(table);
		},
		stop: stopUfw
	}
} satisfies Record<string, FirewallUnit>;
export type UnitName = keyof typeof UNITS;

/** The disabled firewall units of each machine. */
const disabled = new WeakMap<object, Set<UnitName>>();

export function startsAtBoot({ machine }: FilterTable, name: UnitName): boolean {
	return (name === 'ufw' || isPersistent(machine)) && !disabled.get(machine)?.has(name);
}

/**
 * Runs a `systemctl` command on a firewall unit.
 * @returns the output lines and the exit code
 * @throws FirewallError
 */
export function controlUnit(table: FilterTable, name: UnitName, verb: string, isNow: boolean): [string[], number] {
	const { machine, stopped } = table;
	if (name !== 'ufw' && !isPersistent(machine)) throw new FirewallError(`Unit ${name}.service could not be found.`, 4);
	const unit: FirewallUnit = UNITS[name];
	const off = disabled.get(machine) ?? new Set();
	disabled.set(machine, off);
	const [atBoot, isActive] = [off.has(name) ? 'disabled' : 'enabled', !stopped.has(name)];
	if (verb === 'is-enabled') return [[atBoot], Number(off.has(name))];
	if (verb === 'is-active') return isActive ? [['active'], 0] : [['inactive'], 3];
	if (verb === 'status') {
		const lines = [
			`${isActive ? '●' : '○'} ${name}.service - ${unit.description}`,
			`     Loaded: loaded (/lib/systemd/system/${name}.service; ${atBoot}; preset: enabled)`,
			`     Active: ${isActive ? 'active (exited)' : 'inactive (dead)'}`
		];
		return [lines, isActive ? 0 : 3];
	}
	if (verb === 'reload')
		throw new FirewallError(
			`Failed to reload ${name}.service: Job type reload is not applicable for unit ${name}.service.`,
			3
		);
	if (verb === 'enable') off.delete(name);
	if (verb === 'disable') off.add(name);
	const action = isNow ? ({ enable: 'start', disable: 'stop' }[verb] ?? verb) : verb;
	if (action === 'stop') {
		unit.stop?.(table);
		stopped.add(name);
	} else if (action === 'restart' || (action === 'start' && !isActive)) {
		unit.start(table);
		stopped.delete(name);
	}
	return [[], 0];
}
