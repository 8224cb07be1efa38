import { optionsOf } from '../../sim/fs/mounts.ts';
import type { Host } from '../../sim/net/host.ts';
import type { Process } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import type { MachineApi, Program, Sys } from '../../sim/sys.ts';
import type { Journal } from '../journal.ts';
import { nfsModule } from './lazy.ts';
import type { NfsService } from './service.ts';

export interface NfsMachine extends MachineApi {
	readonly host: Host;
	readonly unit: { readonly journal: Journal };
	/** The scope that ends when the machine is powered off. */
	readonly runningScope: Scope;
}

const PROGRAMS = ['exportfs', 'findmnt', 'mount', 'mountpoint', 'showmount', 'umount'] as const;
export type NfsProgramName = (typeof PROGRAMS)[number];

export const EXPORTS_FILE = '/etc/exports';
export const FSTAB = '/etc/fstab';

/** A machine's NFS and mount support. The implementation is loaded on first use. */
export class MachineNfs {
	readonly programs: readonly Program[];
	private service: NfsService | undefined;

	constructor(private readonly machine: NfsMachine) {
		this.programs = PROGRAMS.map((name) => ({
			name,
			run: (sys) => this.run(name, sys)
		}));
	}

	/** Runs a `systemctl` command on nfs-server.service. */
	*control(sys: Sys, verb: string): Process<number> {
		return yield* (yield* this.load()).control(sys, verb);
	}

	/** Mounts the /etc/fstab entries needed to access `path`. Returns true if all of them are mounted. */
	*mountFor(path: string): Process<boolean> {
		return yield* (yield* nfsModule.load()).mountFor(this.machine, path);
	}

	/** Applies /etc/exports and /etc/fstab at boot. */
	boot(): void {
		const { files, runningScope } = this.machine;
		const table = (): string =>
			files
				.mountTable()
				.map(([path, mount]) => `${mount.device} ${path} ${mount.type} ${optionsOf(mount)} 0 0\n`)
				.join('');
		if (files.isDirectory('/proc') && !files.list('/proc').includes('mounts'))
			files.writeLive('/proc/mounts', table, 0o444, () => {});
		const hasEntries = (path: string): boolean =>
			files.exists(path) && !files.isDirectory(path) && /^[ \t]*(?!\/dev\/vda1 )[^#\s]/m.test(files.read(path));
		if (hasEntries(EXPORTS_FILE) || hasEntries(FSTAB)) runningScope.spawn(this.start(), { name: 'nfs' });
	}

	private *start(): Process<number> {
		(yield* this.load()).boot();
		yield* nfsModule.loaded.mountAtBoot(this.machine);
		return 0;
	}

	private *run(name: NfsProgramName, sys: Sys): Process<number> {
		const service = yield* this.load();
		return yield* nfsModule.loaded.nfsPrograms(this.machine, service)[name].run(sys);
	}

	private *load(): Process<NfsService> {
		const code = yield* nfsModule.load();
		return (this.service ??= new code.NfsService(this.machine));
	}
}
