import { LazyModule } from '../../sim/lazy.ts';
import type { Program } from '../../sim/sys.ts';
import type { LinuxMachine } from '../linux-machine.ts';
import type * as Code from './package-programs.ts';

export const packageModule = new LazyModule<typeof Code>("a machine's packages");

// prettier-ignore
const NAMES = ['add-apt-repository', 'apt', 'apt-cache', 'apt-get', 'apt-key', 'apt-mark', 'dpkg', 'gpg', 'install', 'lsb_release', 'usermod'] as const;
export type PackageProgramName = (typeof NAMES)[number];

/** Creates apt and the other lazily loaded programs needed to install Docker. */
export function packageTools(machine: LinuxMachine): Program[] {
	return NAMES.map((name) => ({
		name,
		*run(sys) {
			return yield* (yield* packageModule.load()).packageProgram(machine, name).run(sys);
		}
	}));
}
