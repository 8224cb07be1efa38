import { unlessFileError, type Files } from '../../sim/fs/files.ts';
import { joinPath } from '../../sim/fs/paths.ts';
import { StepCounter } from '../../sim/limits/within-limits.ts';
import { isPattern, matches, unquotePattern } from './pattern.ts';

const STEPS_PER_DIRECTORY = 30;

/** Returns the sorted paths that match a glob pattern. Backslashes in the pattern escape special characters. */
export function glob(files: Files, cwd: string, pattern: string): string[] {
	const isAbsolute = pattern.startsWith('/');
	const names = pattern.split('/').filter((name, i) => name !== '' || i > 0);
	let found = [isAbsolute ? '/' : ''];
	// Limit the work, because symlinks to directories can multiply the matches at each level.
	const steps = new StepCounter();
	names.forEach((name, i) => {
		const isLast = i === names.length - 1;
		found = found.flatMap((base) => {
			steps.take(STEPS_PER_DIRECTORY);
			if (name === '')
				return isDirectory(files, cwd, base || '.') ? [isLast ? `${base}/`.replace('//', '/') : base] : [];
			const join = (child: string): string => (base === '' || base.endsWith('/') ? base + child : `${base}/${child}`);
			if (!isPattern(name)) {
				const path = join(unquotePattern(name));
				return exists(files, cwd, path) ? [path] : [];
			}
			if (!isDirectory(files, cwd, base || '.')) return [];
			return files
				.list(joinPath(cwd, base || '.'))
				.filter((child) => matches(child, name, { isFileName: true }))
				.map(join)
				.filter((path) => isLast || isDirectory(files, cwd, path));
		});
	});
	return found.filter((path) => path !== '');
}

function exists(files: Files, cwd: string, path: string): boolean {
	return unlessFileError(() => files.exists(joinPath(cwd, path))) ?? false;
}

function isDirectory(files: Files, cwd: string, path: string): boolean {
	return unlessFileError(() => files.isDirectory(joinPath(cwd, path))) ?? false;
}
