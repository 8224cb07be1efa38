import { Failure, gnuProgram } from '../../programs/common/options.ts';
import { formatTable } from '../../programs/tools/format-table.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import { optionsOf } from '../../sim/fs/mounts.ts';
import type { Program } from '../../sim/sys.ts';
import type { NfsMachine } from './machine-nfs.ts';
import { readFstab, type FstabEntry } from './mount.ts';

const COLUMNS = ['TARGET', 'SOURCE', 'FSTYPE', 'OPTIONS'];

/** Implements `findmnt`. It always prints a list (as with -l) rather than a tree. */
export function findmntProgram(machine: NfsMachine): Program {
	return gnuProgram(
		{
			name: 'findmnt',
			short: 'lnso:t:T:',
			long: { list: 'l', noheadings: 'n', fstab: 's', output: 'o', types: 't', target: 'T' },
			unsimulated: 'D J M R S r x df json real source verify',
			help: 'Usage: findmnt [options] [DEVICE | MOUNTPOINT]'
		},
		function* (sys, options) {
			const { files } = machine;
			const [asked] = options.operands;
			const target = options.has('T') ? absolutePath(sys.cwd, options.value('T')!) : undefined;
			const mounted = files
				.mountTable()
				.filter(([, mount]) => target === undefined || (files.exists(target) && files.mountOf(target) === mount))
				.map(([place, mount]): FstabEntry => ({ ...mount, place, options: [optionsOf(mount)] }));
			const shown = (options.value('o')?.toUpperCase().split(',') ?? COLUMNS).map((name) => COLUMNS.indexOf(name));
			if (shown.includes(-1)) throw new Failure(`swarmlab only simulates the columns ${COLUMNS.join(',')}`, 1);
			const rows = (options.has('s') ? readFstab(machine) : mounted)
				.filter(
					({ place, device }) => asked === undefined || device === asked || place === absolutePath(sys.cwd, asked)
				)
				.filter(({ type }) => options.value('t')?.split(',').includes(type) ?? true)
				.map((entry) => [entry.place, entry.device, entry.type, entry.options.join(',')]);
			if (rows.length === 0) return 1;
			const table = options.has('n') ? rows : [COLUMNS, ...rows];
			yield* sys.stdout.write(
				formatTable(
					table.map((row) => shown.map((i) => row[i]!)),
					() => false
				)
			);
			return 0;
		}
	);
}

export const mountpoint = gnuProgram(
	{
		name: 'mountpoint',
		short: 'q',
		long: { quiet: 'q' },
		unsimulated: 'd x',
		help: 'Usage: mountpoint [-q] DIRECTORY'
	},
	function* (sys, options) {
		const { files } = sys.machine;
		const [name] = options.operands;
		if (name === undefined) throw new Failure("bad usage\nTry 'mountpoint --help' for more information.", 1);
		const path = absolutePath(sys.cwd, name);
		if (options.has('q') && !files.exists(path)) return 1;
		const isOne = files.mountTable().some(([place]) => place === files.realPath(path));
		if (!options.has('q')) yield* sys.stdout.write(`${name} is ${isOne ? '' : 'not '}a mountpoint\n`);
		return isOne ? 0 : 32;
	}
);
