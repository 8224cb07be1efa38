import type { ReadEnd } from '../stream.ts';
import type { Sys } from '../sys.ts';

/** Returns the file descriptor that a path such as /dev/stdin or /dev/fd/63 refers to, or undefined for other paths. */
export function descriptorAt(path: string): number | undefined {
	const [, name, number] = /^\/dev\/(?:std(in|out|err)|fd\/(\d+))$/.exec(path) ?? [];
	if (name !== undefined) return ['in', 'out', 'err'].indexOf(name);
	return number === undefined ? undefined : Number(number);
}

/** Returns the input stream for a path such as /dev/stdin or /dev/fd/63, or undefined for other paths. */
export function readerAt(sys: Sys, path: string): ReadEnd | undefined {
	const fd = descriptorAt(path);
	return fd === undefined ? undefined : fd === 0 ? sys.stdin : sys.descriptor?.(fd)?.reader;
}
