// Small utilities used in Docker installation guides.
import { Failure, gnuProgram } from '../../programs/common/options.ts';
import { absolutePath, parentPath } from '../../sim/fs/paths.ts';
import type { Sys } from '../../sim/sys.ts';
import { textAt } from '../systemd/settings-files.ts';
import { releaseOf, SOURCES } from './sources.ts';

const systemOf = ({ machine }: Sys): string =>
	/^PRETTY_NAME="(.*)"/m.exec(machine.files.read('/etc/os-release'))?.[1] ?? '';

export const install = gnuProgram(
	{
		name: 'install',
		short: 'cdDm:',
		long: { directory: 'd', mode: 'm' },
		unsimulated: 'b C g o p s t T v group owner verbose',
		help: 'Usage: install [-D] [-m MODE] SOURCE... DEST, or install -d DIRECTORY...'
	},
	function* ({ machine: { files }, cwd }, options) {
		const given = options.value('m') ?? '755';
		if (!/^[0-7]{1,4}$/.test(given)) throw new Failure('swarmlab only simulates modes that are octal numbers', 1);
		const mode = parseInt(given, 8);
		const paths = options.operands.map((name) => absolutePath(cwd, name));
		if (paths.length < (options.has('d') ? 1 : 2))
			throw new Failure("missing file operand\nTry 'install --help' for more information.", 1);
		if (options.has('d')) {
			for (const path of paths) {
				files.mkdir(path, { parents: true });
				files.chmod(path, mode);
			}
			return 0;
		}
		const target = paths.pop()!;
		if (options.has('D')) files.mkdir(parentPath(target), { parents: true });
		if (paths.length > 1 && !files.isDirectory(target))
			throw new Failure(`target '${options.operands.at(-1)}': Not a directory`, 1);
		for (const path of paths)
			files.save(
				files.isDirectory(target) ? target + path.slice(path.lastIndexOf('/')) : target,
				files.read(path),
				mode
			);
		return 0;
	}
);

export const lsbRelease = gnuProgram(
	{
		name: 'lsb_release',
		short: 'idrcas',
		long: { id: 'i', description: 'd', release: 'r', codename: 'c', all: 'a', short: 's' },
		usageCode: 2,
		help: 'Usage: lsb_release [options]'
	},
	function* (sys, options) {
		const system = systemOf(sys);
		const { version, codename } = releaseOf(system);
		const rows = [
			['i', 'Distributor ID', system.split(' ')[0]],
			['d', 'Description', system],
			['r', 'Release', version],
			['c', 'Codename', codename]
		] as const;
		if (sys.terminal(1)) yield* sys.stderr.write('No LSB modules are available.\n');
		for (const [letter, title, value] of rows)
			if (options.has(letter) || options.has('a'))
				yield* sys.stdout.write(`${options.has('s') ? '' : `${title}:\t`}${value}\n`);
		return 0;
	}
);

export const addAptRepository = gnuProgram(
	{
		name: 'add-apt-repository',
		short: 'ynu',
		long: { yes: 'y', 'no-update': 'n', update: 'u' },
		unsimulated: 'r s L P U remove list',
		help: "Usage: add-apt-repository 'deb URI SUITE COMPONENT'"
	},
	function* (sys, options) {
		const line = options.operands.join(' ').trim().replace(/\s+/g, ' ');
		const uri = /^deb .*?(https?:\S+)/.exec(line)?.[1];
		if (uri === undefined) throw new Failure("swarmlab only simulates whole lines: 'deb URI SUITE COMPONENT'", 1);
		const path = `${SOURCES}/archive_uri-${uri.replace(/[^\w-]+/g, '_')}-${releaseOf(systemOf(sys)).codename}.list`;
		sys.machine.files.save(path, `${line}\n`);
		yield* sys.stdout.write(`Repository: '${line}'\nAdding repository.\nAdding deb entry to ${path}\n`);
		if (!options.has('n'))
			yield* sys.machine
				.program('apt-get')!
				.run(Object.assign(Object.create(sys) as Sys, { argv: ['apt-get', 'update'] }));
		return 0;
	}
);

export const usermod = gnuProgram(
	{
		name: 'usermod',
		short: 'aG:',
		long: { append: 'a', groups: 'G' },
		unsimulated: 'c d e g l L m p s u U shell home uid gid',
		usageCode: 2,
		help: 'Usage: usermod -aG GROUPS LOGIN'
	},
	function* ({ machine: { files, sim } }, options) {
		const [user] = options.operands;
		if (user === undefined || !options.has('a') || !options.has('G'))
			throw new Failure('swarmlab only simulates usermod -aG GROUPS LOGIN', 2);
		const rowsOf = (path: string): string[][] => (textAt(files, path) ?? '').split('\n').map((line) => line.split(':'));
		const groups = rowsOf('/etc/group');
		for (const name of options.value('G')!.split(',')) {
			const group = groups.find(([each]) => each === name);
			if (!group) throw new Failure(`group '${name}' does not exist`, 6);
			group[3] = [...new Set([...(group[3] ?? '').split(','), user])].filter(Boolean).join(',');
		}
		if (!rowsOf('/etc/passwd').some(([name]) => name === user)) {
			sim.notes.show("Swarmlab's machines only have the user root, who can already use Docker.");
			throw new Failure(`user '${user}' does not exist`, 6);
		}
		files.write('/etc/group', groups.map((row) => row.join(':')).join('\n'));
		return 0;
	}
);
