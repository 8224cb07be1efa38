import { relative, sep } from 'node:path';

/** Formats a path for messages: relative to the current folder, and with forward slashes, which work in every shell. */
export function shownPath(path: string): string {
	return (relative(process.cwd(), path) || path).replaceAll(sep, '/');
}
