// Paths as text. The page uses these without the file system and its limits.
import { memoized } from './memo.ts';

/** '/a/../b' from '/c' and '../b': absolute, without '.', '..' (taken lexically, as `cd` does) and doubled slashes. */
export function absolutePath(directory: string, path: string): string {
	return normalPath(path.startsWith('/') ? path : `${directory}/${path}`);
}

/** Absolute but otherwise as given: '..' and a trailing slash keep their meaning for the disk. */
export function joinPath(directory: string, path: string): string {
	return path.startsWith('/') ? path : directory === '/' ? `/${path}` : `${directory}/${path}`;
}

export const normalPath = memoized((path: string): string => {
	const names: string[] = [];
	for (const name of segments(path)) {
		if (name === '..') names.pop();
		else names.push(name);
	}
	return '/' + names.join('/');
});

export const segments = memoized((path: string): readonly string[] =>
	path.split('/').filter((name) => name !== '' && name !== '.')
);

export function parentPath(path: string): string {
	const trimmed = path.replace(/\/+$/, '');
	return trimmed.slice(0, trimmed.lastIndexOf('/') + 1) || '/';
}
