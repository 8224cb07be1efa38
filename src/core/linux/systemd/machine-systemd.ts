import { LazyModule } from '../../sim/lazy.ts';
import type { Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import type { LinuxMachine } from '../linux-machine.ts';
import type { UnitManager } from './manager.ts';
import type * as Code from './systemctl.ts';
import { linkOf, ADMIN_FOLDER, UNIT_FOLDER, unitFiles } from './unit-files.ts';

export const systemdModule = new LazyModule<typeof Code>('systemd');

const NAMES = ['hostnamectl', 'init', 'service', 'systemctl', 'telinit'] as const;

/**
 * True if a cluster's initial files include systemd units. If so, `systemdModule` must be loaded before the cluster is
 * created.
 */
export const startsWithUnits = ({ files = [] }: { files?: readonly { path: string }[] }): boolean =>
	files.some(({ path }) => path.includes('/systemd/'));

/**
 * The always-loaded part of a machine's systemd. A machine with unmodified units can boot without the lazy systemd
 * module.
 */
export class MachineSystemd {
	readonly programs: readonly Program[];
	private manager: UnitManager | undefined;

	constructor(private readonly machine: LinuxMachine) {
		this.programs = NAMES.map((name) => ({
			name,
			run: (sys) => this.run(sys, name),
			*complete(_machine, words) {
				return (yield* systemdModule.load()).completions(words);
			}
		}));
	}

	*run(sys: Sys, name: (typeof NAMES)[number] = 'systemctl'): Process<number> {
		const code = yield* systemdModule.load();
		return yield* code[name](this.loaded(), name).run(sys);
	}

	/** @param isFirst true for the initial boot, which runs in a constructor and can't wait for a lazy module */
	boot(isFirst: boolean): void {
		const { unit, runningScope, hasDaemon } = this.machine;
		this.manager = undefined;
		unit.boot();
		if (!hasDaemon) return;
		if (this.hasDefaultUnits()) unit.start();
		else if (isFirst) this.loaded().boot();
		else runningScope.spawn(this.loadAndBoot(), { name: 'systemd' });
	}

	/** Performs socket activation. Called when a client connects to Docker's socket. */
	*activate(): Process<void> {
		if (this.manager) yield* this.manager.activate();
	}

	private *loadAndBoot(): Process<number> {
		yield* systemdModule.load();
		this.loaded().boot();
		return 0;
	}

	private loaded(): UnitManager {
		return (this.manager ??= new systemdModule.loaded.UnitManager(this.machine));
	}

	private hasDefaultUnits(): boolean {
		const { files, shape } = this.machine;
		return Object.entries(unitFiles(shape)).every(([name, text]) => {
			const path = `${UNIT_FOLDER}/${name}`;
			const isChanged = [`${path}.d`, `${ADMIN_FOLDER}/${name}`, `${ADMIN_FOLDER}/${name}.d`].some((each) =>
				files.exists(each)
			);
			return (
				!isChanged && files.isSame(linkOf(name), path) && files.stat(path).kind === 'file' && files.read(path) === text
			);
		});
	}
}
