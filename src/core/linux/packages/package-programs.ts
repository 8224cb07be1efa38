import { plainProgram } from '../../programs/common/options.ts';
import type { Program } from '../../sim/sys.ts';
import type { LinuxMachine } from '../linux-machine.ts';
import { Catalog } from './catalog.ts';
import { aptKey, gpg } from './keys.ts';
import type { PackageProgramName } from './lazy.ts';
import { MachineApt } from './machine-apt.ts';
import { aptCache, aptList, aptMark, dpkg } from './queries.ts';
import { addAptRepository, install, lsbRelease, usermod } from './setup-tools.ts';

export function packageProgram(machine: LinuxMachine, name: PackageProgramName): Program {
	return plainProgram(name, function* (sys) {
		const simple = [addAptRepository, aptKey, gpg, install, lsbRelease, usermod].find((each) => each.name === name);
		if (simple) return yield* simple.run(sys);
		const catalog = new Catalog(machine);
		const verb = name === 'apt' ? (sys.argv[1] ?? '') : '';
		if (name === 'dpkg') return yield* dpkg(sys, catalog);
		if (name === 'apt-mark') return yield* aptMark(sys, catalog);
		if (name === 'apt-cache' || /^(policy|show|search)$/.test(verb)) return yield* aptCache(sys, catalog);
		return verb === 'list' ? yield* aptList(sys, catalog) : yield* new MachineApt(sys, machine, catalog).run();
	});
}
