import { closeSync, openSync, readSync } from 'node:fs';
import { EncodingError, decodeTextFile } from '../common/decode-text.ts';
import { InputError } from '../site/input-error.ts';

const MAX_MEGABYTES = 50;

const REASONS: Readonly<Record<string, string>> = {
	ENOENT: 'no such file',
	EISDIR: 'it is a folder, not a file',
	EACCES: 'permission denied'
};

/**
 * Reads a text file, or standard input if `file` is 0. Detects the encoding, and normalises line endings.
 * @throws InputError
 */
export const readInput = (file: string | 0): string => readWithBytes(file).text;

/**
 * Like `readInput`, but also returns the raw bytes, so that the file can be written back in the same encoding.
 * @throws InputError
 */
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

/** Converts a file system error to a readable InputError. */
export function fileError(verb: 'read' | 'write', name: string, error: unknown): InputError {
	const { code = '', message } = error as NodeJS.ErrnoException;
	return new InputError(`can't ${verb} ${name}: ${REASONS[code] ?? message}`);
}

/** Reads a file up to the size limit. The size can't be checked first, because pipes and devices have none. */
function bytesOf(file: string | 0, name: string): Uint8Array {
	const bytes = Buffer.allocUnsafe(MAX_MEGABYTES * 1e6 + 1);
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
	throw new InputError(`${name} is larger than ${MAX_MEGABYTES} MB, which is Swarmlab's limit`);
}
