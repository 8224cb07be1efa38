import { readStatus, setStatus } from '../../programs/packages/dpkg-status.ts';
import { FileError } from '../../sim/fs/files.ts';
import { joinPath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import { readAll } from '../../sim/stream.ts';
import type { Sys } from '../../sim/sys.ts';
import { changeRules, tableOf } from './change-rules.ts';
import { iptables, requireFilterTable } from './iptables.ts';
import type { FirewallMachine, FirewallProgram } from './lazy.ts';
import { isPersistent, netfilterPersistent } from './persistent.ts';
import { FirewallError, unsimulated } from './errors.ts';
import { restore, save } from './save-restore.ts';
import type { FilterTable } from './filter-table.ts';
import { isActive } from './ufw-chains.ts';
import { Ufw } from './ufw.ts';
import { controlUnit, startsAtBoot, UNITS, type UnitName } from './units.ts';

/**
 * A firewall command. It first reads any input, and then returns a synchronous function that changes the rules and
 * returns the output lines.
 */
type Main = (table: FilterTable, args: readonly string[], sys: Sys) => Process<() => string[]>;

const removedUfw = new WeakSet<FirewallMachine>();

const PROGRAMS: Readonly<Record<FirewallProgram, Main>> = {
	*iptables(table, args) {
		return () => iptables(table, args);
	},
	*'iptables-save'(table, [option, value = '', ...rest], { cwd }) {
		if (option === '-t' || option === '--table') requireFilterTable(value);
		else if (rest.length > 0 || (option !== undefined && option !== '-f'))
			throw unsimulated(rest[0] ?? option!, 'iptables-save');
		return () => {
			if (option !== '-f') return save(table);
			table.machine.files.write(joinPath(cwd, value), `${save(table).join('\n')}\n`);
			return [];
		};
	},
	*'iptables-restore'(table, args, { cwd, stdin }) {
		const other = args.find((word) => /^-(?!(n|w|-noflush|-wait)$)/.test(word));
		if (other) throw unsimulated(other, 'iptables-restore');
		const path = args.find((word) => !word.startsWith('-'));
		const text = path === undefined ? yield* readAll(stdin) : table.machine.files.read(joinPath(cwd, path));
		return () => {
			restore(table, text, args.includes('-n') || args.includes('--noflush'));
			return [];
		};
	},
	*'netfilter-persistent'(table, [verb = '']) {
		if (!isPersistent(table.machine)) throw new FirewallError('bash: netfilter-persistent: command not found', 127);
		return () => netfilterPersistent(table, verb);
	},
	*ufw(table, args, { env, stdin, stdout }) {
		requireUfw(table.machine);
		const ufw = new Ufw(table);
		if (args[0] === '--force' || args[0] === '-f') return () => ufw.run(args.slice(1));
		const question = ufw.confirmationPrompt(args, env.has('SSH_CONNECTION'));
		if (question !== undefined) {
			yield* stdout.write(question);
			if (!/^ *y(es)? *(\r?\n|$)/i.test((yield* stdin.read()) ?? '')) return () => ['Aborted'];
		}
		return () => ufw.run(args);
	}
};

export function run(machine: FirewallMachine, name: FirewallProgram, sys: Sys): Process<number> {
	return printResult(sys, function* () {
		const table = tableOf(machine);
		return [changeRules(table, yield* PROGRAMS[name](table, sys.argv.slice(1), sys)), 0];
	});
}

/** Runs a `systemctl` command on one of the firewall's units. */
export function control(machine: FirewallMachine, name: UnitName, sys: Sys, verb: string): Process<number> {
	return printResult(sys, function* () {
		const table = tableOf(machine);
		return changeRules(table, () => controlUnit(table, name, verb, sys.argv.includes('--now')));
	});
}

/**
 * Called after apt installs or removes a firewall package. Installing iptables-persistent saves the current rules, as
 * if the user had accepted its prompt.
 */
export function configure(machine: FirewallMachine, name: string): void {
	const table = tableOf(machine);
	const isInstalled = readStatus(machine.files).has(name);
	changeRules(table, () => {
		if (name === 'ufw') {
			const ufw = new Ufw(table);
			if (isInstalled) return;
			if (isActive(table)) ufw.run(['disable']);
			removedUfw.add(machine);
		} else if (isInstalled) netfilterPersistent(table, 'save');
	});
}

/**
 * Throws a FirewallError if ufw has been uninstalled. ufw is preinstalled, but it's only added to dpkg's database on
 * first use.
 */
function requireUfw(machine: FirewallMachine): void {
	if (readStatus(machine.files).has('ufw')) return;
	if (removedUfw.has(machine) || isPersistent(machine)) throw new FirewallError('bash: ufw: command not found', 127);
	setStatus(machine.files, 'ufw', { version: '0.36.2-1', isHeld: false });
}

function* printResult(sys: Sys, main: () => Process<[lines: string[], code: number]>): Process<number> {
	try {
		const [lines, code] = yield* main();
		yield* sys.stdout.write(lines.map((line) => `${line}\n`).join(''));
		return code;
	} catch (error) {
		if (!(error instanceof FirewallError || error instanceof FileError)) throw error;
		yield* sys.stderr.write(`${error instanceof FirewallError ? '' : `${sys.argv[0]}: `}${error.message}\n`);
		return error instanceof FirewallError ? error.code : 1;
	}
}

/**
 * Rebuilds the firewall at boot. Keeps the rules added by `fault block`, then starts the firewall units, and adds
 * Docker's rules last.
 */
export function boot(machine: FirewallMachine): void {
	const table = tableOf(machine);
	const load = (): void => {
		table.clear(({ fault }) => fault !== undefined);
		for (const name of Object.keys(UNITS) as UnitName[]) {
			table.stopped.add(name);
			if (!startsAtBoot(table, name)) continue;
			try {
				UNITS[name].start(table);
				table.stopped.delete(name);
			} catch (error) {
				// If the unit fails, continue booting without its rules.
				if (!(error instanceof FirewallError || error instanceof FileError)) throw error;
			}
		}
		machine.host.firewall.refresh!();
	};
	changeRules(table, load, true);
}
