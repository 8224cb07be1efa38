import type { Program } from '../../sim/sys.ts';
import { exportfsProgram, showmountProgram } from './exportfs.ts';
import { findmntProgram, mountpoint } from './findmnt.ts';
import type { NfsMachine, NfsProgramName } from './machine-nfs.ts';
import { mountProgram, umountProgram } from './mount.ts';
import type { NfsService } from './service.ts';

export { mountAtBoot, mountFor } from './mount-units.ts';
export { NfsService } from './service.ts';

export function nfsPrograms(machine: NfsMachine, service: NfsService): Readonly<Record<NfsProgramName, Program>> {
	return {
		exportfs: exportfsProgram(service),
		mount: mountProgram(machine),
		mountpoint,
		findmnt: findmntProgram(machine),
		showmount: showmountProgram(machine),
		umount: umountProgram(machine)
	};
}
