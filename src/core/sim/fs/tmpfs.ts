import { Files } from './files.ts';

/** Maps the filesystem-independent options of mount(8) to their mount(2) flag bits. */
// prettier-ignore
export const MOUNT_FLAGS: ReadonlyMap<string, number> = new Map(Object.entries({
	defaults: 0, rw: 0, ro: 0x1, suid: 0, nosuid: 0x2, dev: 0, nodev: 0x4, exec: 0, noexec: 0x8, async: 0, sync: 0x10,
	dirsync: 0x80, atime: 0, noatime: 0x400, diratime: 0, nodiratime: 0x800, bind: 0x1000, rbind: 0x5000,
	norelatime: 0, relatime: 0x200000, strictatime: 0x1000000
}));

/**
 * Creates a tmpfs from mount options such as 'size=1m,uid=1000'. Returns undefined if an option is invalid. Source:
 * tmpfs(5).
 */
export function createTmpfs(clock: { readonly wallMs: number }, options: string): Files | undefined {
	const files = new Files(clock).unshare({ device: 'tmpfs', type: 'tmpfs' });
	const { root } = files.filesystem;
	root.mode = 0o1777;
	for (const option of options.split(',')) {
		const size = /^size=(\d+)([kmgt%]?)$/i.exec(option);
		const value = option.replace(/^.*=/, '');
		if (size) {
			const bytes = Number(size[1]) * 1024 ** ['', 'k', 'm', 'g', 't'].indexOf(size[2]!.toLowerCase());
			files.filesystem.size = size[2] === '%' || bytes === 0 ? undefined : bytes;
		} else if (/^mode=[0-7]+$/.test(option)) root.mode = parseInt(value, 8) & 0o7777;
		else if (/^uid=\d+$/.test(option)) root.uid = Number(value);
		else if (/^gid=\d+$/.test(option)) root.gid = Number(value);
		else if (!MOUNT_FLAGS.has(option) && !/^(nr_inodes=\w+|nr_blocks=\w+|noswap|)$/.test(option)) return undefined;
	}
	return files;
}
