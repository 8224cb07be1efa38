import { accountNames } from '../../formats/accounts.ts';
import { FileError, type Stat } from '../../sim/fs/files.ts';
import type { Sys } from '../../sim/sys.ts';
import { formatDate } from '../../shell/format/date-format.ts';
import { absolute } from '../common/input.ts';
import { modeText } from './ls.ts';
import { Failure, gnuProgram, quoteName } from '../common/options.ts';

const KINDS = {
	file: 'regular file',
	directory: 'directory',
	symlink: 'symbolic link',
	device: 'character special file',
	socket: 'socket'
} as const;

/** The default output format. We only store the modification time, so all three timestamps show that. */
const DEFAULT_FORMAT = `  File: %N
  Size: %-10s\tBlocks: %-10b IO Block: %-6o %F
Device: 254,1\tInode: %-11i Links: %h
Access: (%04a/%A)  Uid: (%5u/%8U)   Gid: (%5g/%8G)
Access: %x
Modify: %y
Change: %z`;

export const stat = gnuProgram(
	{
		name: 'stat',
		short: 'Lc:',
		long: { dereference: 'L', format: 'c' },
		unsimulated: 'f t file-system printf terse cached',
		help: 'Usage: stat [OPTION]... FILE...'
	},
	function* (sys, options) {
		if (options.operands.length === 0) throw new Failure("missing operand\nTry 'stat --help' for more information.", 1);
		let code = 0;
		for (const name of options.operands) {
			try {
				const found = sys.machine.files.stat(absolute(sys, name), { follow: options.has('L') });
				const fields = fieldsOf(sys, name, found, options.has('c'));
				yield* sys.stdout.write(`${applyFormat(options.value('c') ?? DEFAULT_FORMAT, fields)}\n`);
			} catch (error) {
				if (!(error instanceof FileError)) throw error;
				const failed = sys.machine.hasBusybox ? "can't stat" : 'cannot statx';
				yield* sys.stderr.write(`stat: ${failed} ${quoteName(name)}: ${error.text}\n`);
				code = 1;
			}
		}
		return code;
	}
);

function fieldsOf(sys: Sys, name: string, found: Stat, isQuoted: boolean): Readonly<Record<string, string | number>> {
	const { files } = sys.machine;
	const { kind, size, mtimeMs, target } = found;
	const time = `${formatDate(mtimeMs, '%Y-%m-%d %H:%M:%S')}.${String(mtimeMs % 1000).padStart(3, '0')}000000 +0000`;
	const seconds = Math.floor(mtimeMs / 1000);
	const names = target === undefined ? [name] : [name, target];
	// prettier-ignore
	return {
		a: found.mode.toString(8), A: modeText(found), F: kind === 'file' && size === 0 ? 'regular empty file' : KINDS[kind],
		u: found.uid, U: accountNames(files, 'passwd')(found.uid) ?? 'UNKNOWN',
		g: found.gid, G: accountNames(files, 'group')(found.gid) ?? 'UNKNOWN',
		n: name, N: names.map((text) => (isQuoted ? quoteName(text) : text)).join(' -> '),
		s: size, b: kind === 'symlink' ? 0 : Math.ceil(size / 4096) * 8, B: 512, o: 4096, h: found.links, i: found.inode,
		x: time, y: time, z: time, X: seconds, Y: seconds, Z: seconds, '%': '%'
	};
}

function applyFormat(format: string, fields: Readonly<Record<string, string | number>>): string {
	return format.replace(/%([-0]?)(\d{0,3})([a-zA-Z%])/g, (_, flag: string, width: string, letter: string) => {
		if (fields[letter] === undefined) throw new Failure(`swarmlab does not simulate %${letter}`, 1);
		const text = String(fields[letter]);
		return flag === '-' ? text.padEnd(Number(width)) : text.padStart(Number(width), flag || ' ');
	});
}
