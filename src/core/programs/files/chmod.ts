import { FileError } from '../../sim/fs/files.ts';
import { work, type Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import type { Options } from '../../formats/getopt.ts';
import { absolute } from '../common/input.ts';
import { Failure, gnuProgram, quoteName } from '../common/options.ts';

/** Applies a mode such as '755' or 'go-w,a+r' to permission bits. Returns undefined if the mode is invalid. */
export function changeMode(mode: number, change: string, umask: number): number | undefined {
	if (/^[0-7]{1,4}$/.test(change)) return parseInt(change, 8);
	let result = mode;
	for (const clause of change.split(',')) {
		const match = /^([ugoa]*)([-+=])([rwxXst]*)$/.exec(clause);
		if (!match) return undefined;
		const [, who, operator, rights] = match as unknown as [string, string, string, string];
		let bits = 0;
		for (const right of rights)
			bits |= { r: 0o444, w: 0o222, x: 0o111, X: mode & 0o111 ? 0o111 : 0, s: 0o6000, t: 0o1000 }[right]!;
		const everybody = who === '' || who.includes('a');
		const mask = everybody
			? 0o7777
			: (who.includes('u') ? 0o4700 : 0) | (who.includes('g') ? 0o2070 : 0) | (who.includes('o') ? 0o1007 : 0);
		const allowed = who === '' ? mask & ~umask : mask;
		if (operator === '+') result |= bits & allowed;
		else if (operator === '-') result &= ~(bits & allowed);
		else result = (result & ~mask) | (bits & allowed);
	}
	return result;
}

export const chmod = gnuProgram(
	{
		name: 'chmod',
		short: 'RvfcrwxX',
		long: { recursive: 'R', verbose: 'v', silent: 'f', quiet: 'f', changes: 'c' },
		unsimulated: 'reference',
		help: 'Usage: chmod [OPTION]... MODE[,MODE]... FILE...'
	},
	function* (sys, options) {
		const removed = options.given
			.filter(({ letter }) => 'rwxX'.includes(letter))
			.map(({ letter }) => letter)
			.join('');
		const [mode, ...names] = removed ? [`a-${removed}`, ...options.operands] : options.operands;
		if (mode === undefined) throw new Failure("missing operand\nTry 'chmod --help' for more information.", 1);
		if (names.length === 0)
			throw new Failure(`missing operand after ‘${mode}’\nTry 'chmod --help' for more information.`, 1);
		if (changeMode(0, mode, 0o022) === undefined)
			throw new Failure(`invalid mode: ‘${mode}’\nTry 'chmod --help' for more information.`, 1);
		const { files } = sys.machine;
		return yield* changeEach(sys, options, { name: 'chmod', what: 'permissions', names }, (path, isInside) => {
			if (isInside && files.stat(path, { follow: false }).kind === 'symlink') return;
			files.chmod(path, changeMode(files.stat(path).mode, mode, 0o022)!);
		});
	}
);

/** Calls `change` for each file, handling -R, -f and error messages. Shared by chmod, chown and chgrp. */
export function* changeEach(
	sys: Sys,
	options: Options,
	{ name, what, names }: { name: string; what: string; names: readonly string[] },
	change: (path: string, isInside: boolean) => void
): Process<number> {
	const { files, hasBusybox } = sys.machine;
	const ahead = names.map((file) => ({ file, isInside: false })).reverse();
	let code = 0;
	for (let next = ahead.pop(); next; next = ahead.pop()) {
		const { file, isInside } = next;
		let doing = 'cannot access';
		try {
			const path = absolute(sys, file);
			const isDirectory = files.stat(path, { follow: !isInside && files.exists(path) }).kind === 'directory';
			doing = 'cannot read directory';
			for (const child of isDirectory && options.has('R') ? files.list(path).reverse() : [])
				ahead.push({ file: `${file.replace(/\/$/, '')}/${child}`, isInside: true });
			doing = `changing ${what} of`;
			change(path, isInside);
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			const subject = hasBusybox ? file : `${doing} ${quoteName(file)}`;
			if (!options.has('f')) yield* sys.stderr.write(`${name}: ${subject}: ${error.text}\n`);
			code = 1;
		}
		yield* work(0);
	}
	return code;
}
