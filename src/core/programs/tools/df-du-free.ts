import type { FileError } from '../../sim/fs/files.ts';
import type { Mount } from '../../sim/fs/mounts.ts';
import type { Process } from '../../sim/process.ts';
import type { Sys, Usage } from '../../sim/sys.ts';
import { absolute, printFileError } from '../common/input.ts';
import { Failure, gnuProgram } from '../common/options.ts';
import type { Options } from '../../formats/getopt.ts';
import { formatTable } from './format-table.ts';
import { kernelOf } from '../common/kernel.ts';
import { walk } from './walk.ts';

/** The filesystem's block size in bytes. */
const BLOCK = 4096;

export const df = gnuProgram(
	{
		name: 'df',
		short: 'hkmPTlx:t:',
		long: { 'human-readable': 'h', portability: 'P', 'print-type': 'T', local: 'l', 'exclude-type': 'x', type: 't' },
		unsimulated: 'a B H i all block-size si inodes output total',
		help: 'Usage: df [OPTION]... [FILE]...'
	},
	function* (sys, options) {
		const { files, hasBusybox } = sys.machine;
		const table = files.mountTable();
		let code = 0;
		const chosen = options.operands.length === 0 ? table : [];
		for (const path of options.operands) {
			try {
				const mount = files.mountOf(absolute(sys, path));
				chosen.push(table.find(([, other]) => other === mount) ?? ['/', mount]);
			} catch (error) {
				yield* printFileError(sys, path, error);
				code = 1;
			}
		}
		const disk = yield* kernelOf(sys).disk();
		const unit = options.last('hkm') ?? 'k';
		const shown = (bytes: number): string =>
			unit === 'h' && hasBusybox ? busyboxSize(bytes) : formatSize(bytes, options);
		const isWanted = ({ type }: Mount): boolean =>
			!options.values('x').includes(type) && (!options.has('t') || options.values('t').includes(type));
		const rows = chosen
			.filter(([, mount]) => isWanted(mount))
			.map(([path, mount]) => {
				const { size, used } = usageOf(sys, mount, disk);
				const share = `${Math.ceil((100 * used) / size)}%`;
				return [mount.device, mount.type, shown(size), shown(used), shown(Math.max(0, size - used)), share, path];
			});
		if (rows.length === 0) return 1;
		const isPosix = options.has('P') && unit !== 'h';
		const size = unit === 'h' ? 'Size' : isPosix ? '1024-blocks' : `1${unit.toUpperCase()}-blocks`;
		const free = unit === 'h' && !hasBusybox ? 'Avail' : 'Available';
		const head = ['Filesystem', 'Type', size, 'Used', free, isPosix ? 'Capacity' : 'Use%', 'Mounted on'];
		const kept = <T>(row: T[]): T[] => row.filter((_, i) => i !== 1 || options.has('T'));
		const isRight = kept([false, false, true, true, true, true, false]);
		const widths = kept(hasBusybox ? [20, 10, 9, 9, 9] : [14, 4, 5, 5, 5]);
		yield* sys.stdout.write(formatTable([head, ...rows].map(kept), (i) => isRight[i]!, widths));
		return code;
	}
);

function usageOf(sys: Sys, { type, root: { filesystem } }: Mount, disk: Usage): Usage {
	if (type === 'tmpfs')
		return { size: filesystem.size ?? kernelOf(sys).memory().size / 2, used: blocks(filesystem.used) };
	return filesystem.space.filledBy === undefined ? disk : { size: disk.size, used: disk.size };
}

export const du = gnuProgram(
	{
		name: 'du',
		short: 'sahkmbcd:x',
		long: {
			summarize: 's',
			all: 'a',
			'human-readable': 'h',
			bytes: 'b',
			total: 'c',
			'max-depth': 'd',
			'apparent-size': 'A',
			'one-file-system': 'x'
		},
		unsimulated: 'B D H L S t X 0 exclude time threshold inodes si block-size',
		help: 'Usage: du [OPTION]... [FILE]...'
	},
	function* (sys, options) {
		const { files, sim } = sys.machine;
		const deepest = options.has('s') ? 0 : Number(options.value('d') ?? Infinity);
		if (!(deepest >= 0)) throw new Failure(`invalid maximum depth ‘${options.value('d')}’`, 1);
		const isApparent = options.has('b') || options.has('A');
		const show = (bytes: number, path: string): Process<void> =>
			sys.stdout.write(`${formatSize(bytes, options)}\t${path}\n`);
		let code = 0;
		/** A stack of sizes: the grand total, followed by a subtotal for each entry being visited. */
		const sums = [0];
		for (const start of options.operands.length > 0 ? options.operands : ['.']) {
			yield* walk(sys, start, {
				*enter({ path, stat }) {
					sums.push(isApparent ? stat.size : stat.kind === 'symlink' ? 0 : blocks(stat.size));
					if (stat.kind !== 'directory') return false;
					if (/^\/var\/lib\/docker(\/(overlay2|containers|image))?$/.test(files.realPath(absolute(sys, path))))
						sim.notes.show(
							"Swarmlab doesn't keep images and containers as files in /var/lib/docker, so du doesn't count them. Use: docker system df"
						);
					return !options.has('x') || files.mountOf(absolute(sys, path)) === files.mountOf(absolute(sys, start));
				},
				*leave({ path, stat, depth }) {
					const sum = sums.pop()!;
					sums[sums.length - 1]! += sum;
					if (depth <= deepest && (depth === 0 || stat.kind === 'directory' || options.has('a')))
						yield* show(sum, path);
				},
				*fail(path: string, error: FileError, isListing) {
					yield* sys.stderr.write(`du: cannot ${isListing ? 'read directory' : 'access'} '${path}': ${error.text}\n`);
					code = 1;
				}
			});
		}
		if (options.has('c')) yield* show(sums[0]!, 'total');
		return code;
	}
);

export const free = gnuProgram(
	{
		name: 'free',
		short: 'bkmgh',
		long: { bytes: 'b', kibi: 'k', mebi: 'm', gibi: 'g', human: 'h' },
		unsimulated: 'c l s t v w si total wide seconds count mega giga kilo',
		help: 'Usage: free [options]'
	},
	function* (sys, options) {
		// As on real Linux, `free` in a container shows the machine's memory rather than the container's limit.
		const { size, used } = kernelOf(sys).memory();
		const shown = (bytes: number): string => {
			if (!options.has('h')) return String(Math.floor(bytes / 1024 ** 'bkmg'.indexOf(options.last('bkmg') ?? 'k')));
			if (sys.machine.hasBusybox) return busyboxSize(bytes);
			const { number, letter } = scaled(bytes);
			return letter === '' ? `${number}B` : `${number < 9.95 ? number.toFixed(1) : Math.floor(number)}${letter}i`;
		};
		const line = (name: string, cells: readonly string[]): string =>
			`${name.padEnd(sys.machine.hasBusybox ? 7 : 8)}${cells.map((cell) => cell.padStart(12)).join('')}\n`;
		yield* sys.stdout.write(
			line('', ['total', 'used', 'free', 'shared', 'buff/cache', 'available']) +
				line('Mem:', [size, used, size - used, 0, 0, size - used].map(shown)) +
				line('Swap:', [0, 0, 0].map(shown))
		);
		return 0;
	}
);

function blocks(bytes: number): number {
	return BLOCK * Math.ceil(bytes / BLOCK);
}

/** Formats a size in the unit selected by -h, -b, -k or -m, rounding up like GNU. */
function formatSize(bytes: number, options: Options): string {
	const unit = options.last('hbkm') ?? 'k';
	if (unit !== 'h') return String(Math.ceil(bytes / 1024 ** 'bkm'.indexOf(unit)));
	const { number, letter } = scaled(bytes);
	return `${number <= 9.9 && letter !== '' ? (Math.ceil(number * 10) / 10).toFixed(1) : Math.ceil(number)}${letter}`;
}

function busyboxSize(bytes: number): string {
	const { number, letter } = scaled(bytes);
	return letter === '' ? String(number) : number.toFixed(1) + letter;
}

function scaled(bytes: number): { number: number; letter: string } {
	let power = 0;
	while (power < 4 && bytes >= 1024 ** (power + 1)) power++;
	return { number: bytes / 1024 ** power, letter: ['', 'K', 'M', 'G', 'T'][power]! };
}
