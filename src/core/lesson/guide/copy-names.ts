// The names of the copies that keep a learner's text. The ending follows the extension, so that no `*.conf` includes one.
import type { FileLocation } from '../../world/file-inputs.ts';

const COPY_ENDING = /\.mine\d*$/;

export const isCopy = ({ path }: FileLocation): boolean => COPY_ENDING.test(path);

/** Returns the path of a file's nth copy, counted from 1. */
export const copyName = (path: string, n: number): string => `${path}.mine${n > 1 ? n : ''}`;

export const originalOf = ({ machine, path }: FileLocation): FileLocation => ({
	machine,
	path: path.replace(COPY_ENDING, '')
});
