import type { Files } from '../../sim/fs/files.ts';
import { optionsOf } from '../../sim/fs/mounts.ts';
import { Failure, gnuProgram } from '../common/options.ts';

/**
 * The `mount` command of containers, which can only list mounts. Machines have a separate version that supports NFS.
 */
export const mount = gnuProgram(
	{ name: 'mount', short: 't:o:l', help: 'Usage: mount [-t TYPE]' },
	function* (sys, options) {
		if (options.operands.length > 0) throw new Failure('swarmlab does not simulate mounting in a container', 1);
		yield* sys.stdout.write(mountList(sys.machine.files, options.value('t')));
		return 0;
	}
);

/**
 * Formats the mount table.
 * @param types Comma-separated filesystem types to include. Defaults to all types.
 */
export function mountList(files: Files, types?: string): string {
	return files
		.mountTable()
		.filter(([, { type }]) => types?.split(',').includes(type) ?? true)
		.map(([path, mount]) => `${mount.device} on ${path} type ${mount.type} (${optionsOf(mount)})\n`)
		.join('');
}
