import { closeSync, openSync, readSync } from 'node:fs';
import { EncodingError, decodeTextFile } from '../core/formats/file-text.ts';
import { InputError } from '../site/input-error.ts';

const MOST_MEGABYTES = 50;

const REASONS: Readonly<Record<string, string>> = {
	ENOENT: 'no such file',
	EISDIR: 'it is a folder, not a file',
	EACCES: 'permission denied'
};

/**
 * Reads a text file that the user named, or standard input (0), in any form that editors save it in.
 * @throws InputError
 */
export const readInput = (file: string | 0): string => readWithBytes(file).text;

/** For a file that's written back later. @throws InputError */
export function readWithBytes(file: string | 0): { text: string; bytes: Uint8Array } {
	const name = file === 0 ? 'standard input' : file;
	try {
		const bytes = bytesOf(file, name);
		return { text: decodeTextFile(bytes), bytes };
	} catch (error) {
		if (error instanceof InputError) throw error;
		if (error instanceof EncodingError) throw new InputError(`${name}:${error.line}: ${error.message}`);
		throw fileError('read', name, error);
	}
}

/** Says why the system has refused. */
export function fileError(verb: 'read' | 'write', name: string, error: unknown): InputError {
	const { code = '', message } = error as NodeJS.ErrnoException;
	return new InputError(`can't ${verb} ${name}: ${REASONS[code] ?? message}`);
}

/** A pipe or a device has no size to ask for. */
function bytesOf(file: string | 0, name: string): Uint8Array {
	const bytes = Buffer.allocUnsafe(MOST_MEGABYTES * 1e6 + 1);
	const descriptor = file === 0 ? 0 : openSync(file, 'r');
	try {
		for (let size = 0; size < bytes.length;) {
			const more = readSync(descriptor, bytes, size, bytes.length - size, null);
			if (more === 0) return bytes.subarray(0, size);
			size += more;
		}
	} finally {
		if (file !== 0) closeSync(descriptor);
	}
	throw new InputError(`${name} is larger than ${MOST_MEGABYTES} MB, which is Swarmlab's limit`);
}
