import { cleanHostname } from '../../formats/hostname.ts';
import type { Options } from '../../formats/getopt.ts';
import { Failure, gnuProgram, type Cli } from '../../programs/common/options.ts';
import type { Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import type { LinuxMachine } from '../linux-machine.ts';
import type { UnitManager } from './manager.ts';
import { textAt } from './settings-files.ts';

const CLI: Cli = {
	name: 'hostnamectl',
	long: { static: 's', transient: 't', pretty: 'p', 'no-ask-password': 'i' },
	unsimulated: 'h H M j host machine json version',
	help: 'hostnamectl [--static|--transient|--pretty] [status | hostname [NAME] | set-hostname NAME]'
};
const MACHINE_INFO = '/etc/machine-info';

/** Source: hostnamectl(1) of systemd 252. */
export function hostnamectl({ machine }: UnitManager): Program {
	return gnuProgram(CLI, function* (sys, options) {
		const [verb = 'status', ...names] = options.operands;
		if (/^(set-)?(icon-name|chassis|deployment|location)$/.test(verb))
			throw new Failure(`swarmlab does not simulate ${verb}`, 1);
		const error = usageError(verb, names.length);
		if (error) {
			yield* sys.stderr.write(`${error}\n`);
			return 1;
		}
		if (names[0] !== undefined) return yield* setName(sys, machine, options, names[0]);
		const kind = options.last('stp');
		const name = kind === 's' ? machine.staticHostname : kind === 'p' ? prettyName(machine) : machine.currentHostname;
		yield* sys.stdout.write(verb === 'status' && !kind ? status(machine) : `${name}\n`);
		return 0;
	});
}

function usageError(verb: string, operands: number): string | undefined {
	if (!/^(status|(set-)?hostname)$/.test(verb)) return `Unknown command verb ${verb}.`;
	if (operands > (verb === 'status' ? 0 : 1)) return 'Too many arguments.';
	return verb === 'set-hostname' && operands === 0 ? 'Too few arguments.' : undefined;
}

/**
 * Sets the hostname. By default, a name like "Node 1" becomes the pretty hostname, and a sanitized version becomes the
 * static and transient hostnames.
 */
function* setName(sys: Sys, machine: LinuxMachine, options: Options, given: string): Process<number> {
	const sets = (kind: string): boolean => options.has(kind) || !options.last('stp');
	const name = cleanHostname(given);
	if (sets('p')) {
		const isRedundant = sets('s') && name === given;
		if (!isRedundant || prettyName(machine))
			machine.files.save(MACHINE_INFO, isRedundant ? '' : `PRETTY_HOSTNAME="${given}"\n`);
	} else if (name !== given) {
		const kind = sets('s') ? 'static hostname: Invalid static' : 'transient hostname: Invalid';
		yield* sys.stderr.write(`Could not set ${kind} hostname '${given}'\n`);
		return 1;
	}
	if (sets('s')) machine.files.save('/etc/hostname', `${name}\n`);
	else if (sets('t') && machine.staticHostname)
		yield* sys.stderr.write(
			'Hint: static hostname is already set, so the specified transient hostname will not be used.\n'
		);
	if (sets('s') || sets('t')) machine.rename(machine.staticHostname || name || machine.hostname);
	return 0;
}

const prettyName = ({ files }: LinuxMachine): string =>
	/^PRETTY_HOSTNAME="?(.*?)"?$/m.exec(textAt(files, MACHINE_INFO) ?? '')?.[1] ?? '';

function status(machine: LinuxMachine): string {
	const { staticHostname, currentHostname, files, era } = machine;
	const rows = Object.entries({
		'Static hostname': staticHostname || '(unset)',
		'Pretty hostname': prettyName(machine),
		'Transient hostname': currentHostname === staticHostname ? '' : currentHostname,
		'Machine ID': textAt(files, '/etc/machine-id')?.trim(),
		'Operating System': era.hardware.operatingSystem,
		Kernel: `Linux ${era.hardware.kernel}`,
		Architecture: era.hardware.architecture.replace('_', '-').replace(/^armv.*/, 'arm')
	}).filter(([, value]) => value);
	const width = Math.max(...rows.map(([title]) => title.length));
	return rows.map(([title, value]) => `${title.padStart(width)}: ${value}\n`).join('');
}
