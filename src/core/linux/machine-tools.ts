import type { Program } from '../sim/sys.ts';
import { dmesgProgram } from './dmesg.ts';
import type { Journal } from './journal.ts';
import { journalctlProgram } from './journalctl.ts';
import { modulePrograms } from './kernel-modules.ts';
import { timedatectlProgram, type MachineClock } from './machine-clock.ts';
import type { MachineNfs } from './nfs/machine-nfs.ts';
import { powerPrograms, type PowerControl } from './power-programs.ts';
import type { MachineSystemd } from './systemd/machine-systemd.ts';
import type { SystemdStyle } from './systemd/systemd-style.ts';

/** The machine components that the system administration programs use. */
export interface ToolContext {
	readonly systemd: MachineSystemd;
	readonly nfs: MachineNfs;
	readonly clock: MachineClock;
	readonly journal: Journal;
	readonly style: SystemdStyle;
	readonly power: PowerControl;
	readonly kernel: string;
	/** Kernel modules that aren't available. */
	readonly lacks: readonly string[];
}

/** Creates a machine's system administration programs, such as systemctl, mount and reboot. */
export function machineTools(context: ToolContext): Program[] {
	const { systemd, nfs, clock, journal, style, power, kernel, lacks } = context;
	const units = [...systemd.programs, journalctlProgram(journal, style)];
	return [
		...units,
		...nfs.programs,
		dmesgProgram(journal),
		timedatectlProgram(clock),
		...powerPrograms(power),
		...modulePrograms(kernel, lacks)
	];
}
