import type { Files } from '../../sim/fs/files.ts';
import { parentPath } from '../../sim/fs/paths.ts';
import { filesOf } from './definition.ts';
import { linkOf, ADMIN_FOLDER } from './unit-files.ts';

export function enablementOf(files: Files, name: string): 'enabled' | 'disabled' | 'masked' | undefined {
	const [main] = filesOf(files, name);
	if (!main) return undefined;
	return main.text === '' ? 'masked' : isListed(files, linkOf(name)) ? 'enabled' : 'disabled';
}

/** Creates or removes the symlinks for `enable`, `disable`, `mask` and `unmask`. Source: systemctl 252. */
export function changeLinks(files: Files, name: string, verb: string): { text: string; code: number } {
	const state = enablementOf(files, name);
	const own = `${ADMIN_FOLDER}/${name}`;
	const fail = (why: string): { text: string; code: number } => ({
		text: `Failed to ${verb} unit: ${why}.\n`,
		code: 1
	});
	if (verb === 'unmask') return { text: state === 'masked' ? unlink(files, own) : '', code: 0 };
	if (verb === 'mask')
		return state !== 'masked' && files.exists(own)
			? fail(`File ${own} already exists`)
			: { text: link(files, own, '/dev/null'), code: 0 };
	if (state === undefined) return fail(`Unit file ${name} does not exist`);
	if (state === 'masked')
		return verb === 'disable'
			? { text: `Unit ${own} is masked, ignoring.\n`, code: 0 }
			: fail(`Unit file ${own} is masked`);
	const removed = verb === 'enable' ? '' : unlink(files, linkOf(name));
	return {
		text: removed + (verb === 'disable' ? '' : link(files, linkOf(name), filesOf(files, name)[0]!.path)),
		code: 0
	};
}

/** True if the path exists, even as a dangling symlink. */
function isListed(files: Files, path: string): boolean {
	const folder = parentPath(path);
	return files.isDirectory(folder) && files.list(folder).includes(path.slice(folder.length));
}

function link(files: Files, path: string, target: string): string {
	if (isListed(files, path)) return '';
	files.mkdir(parentPath(path), { parents: true });
	files.symlink(target, path);
	return `Created symlink ${path} → ${target}.\n`;
}

function unlink(files: Files, path: string): string {
	if (!isListed(files, path)) return '';
	files.unlink(path);
	return `Removed "${path}".\n`;
}
