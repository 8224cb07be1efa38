import type { ReadEnd } from './stream.ts';
import type { Sys } from './sys.ts';

/** The file descriptor that a path such as /dev/stdin or /dev/fd/63 stands for. */
export function descriptorAt(path: string): number | undefined {
	const [, name, number] = /^\/dev\/(?:std(in|out|err)|fd\/(\d+))$/.exec(path) ?? [];
	if (name !== undefined) return ['in', 'out', 'err'].indexOf(name);
	return number === undefined ? undefined : Number(number);
}

/** What a program reads if it opens such a path. */
export function readerAt(sys: Sys, path: string): ReadEnd | undefined {
	const fd = descriptorAt(path);
	return fd === undefined ? undefined : fd === 0 ? sys.stdin : sys.descriptor?.(fd)?.reader;
}
