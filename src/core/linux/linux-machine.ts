import type { Era } from '../era/era.ts';
import type { KernelMachine } from './kernel.ts';
import type { MachineNfs } from './nfs/machine-nfs.ts';
import type { MachineSystemd } from './systemd/machine-systemd.ts';
import type { DockerdFlags } from './systemd/unit-files.ts';

/** The machine state that systemd and apt need. The `Machine` class in core/world implements it. */
export interface LinuxMachine extends KernelMachine {
	readonly shape: DockerdFlags;
	readonly systemd: MachineSystemd;
	readonly nfs: MachineNfs;
	/** The newest Docker version available for installation. */
	readonly newestEra: Era;
	readonly currentHostname: string;
	/** The hostname in /etc/hostname, or '' if none is set. */
	readonly staticHostname: string;
	rename(hostname: string): void;
	/** Installs the given version of dockerd, or uninstalls it if `era` is undefined. */
	useEngine(era: Era | undefined): void;
	/** Installs the given version of the docker client, or uninstalls it if `era` is undefined. */
	useClient(era: Era | undefined): void;
}
