import type { Mount } from '../../api/wire/service.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import type { Flag } from '../command.ts';
import type { FlagValues } from '../flags.ts';

/** The type of `--mount` and `--mount-add`. */
export const MOUNT_TYPE: Pick<Flag, 'type' | 'shownType' | 'was'> = {
	type: 'strict-mount',
	shownType: 'mount',
	was: { '28.2': { type: 'mount' } }
};

/** Returns a flag's mounts, resolving sources that start with a dot against `cwd`. Source: docker/cli opts/mount.go. */
export function mountsOf(flags: FlagValues, flag: string, cwd: string): Mount[] {
	return flags
		.all<Mount>(flag)
		.map((mount) => (mount.Source?.startsWith('.') ? { ...mount, Source: absolutePath(cwd, mount.Source) } : mount));
}
