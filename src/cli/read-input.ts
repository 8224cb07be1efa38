import { readFileSync } from 'node:fs';
import { EncodingError, fileText } from '../core/sim/file-text.ts';
import { InputError } from '../site/input-error.ts';

const REASONS: Readonly<Record<string, string>> = {
	ENOENT: 'no such file',
	EISDIR: 'it is a folder, not a file',
	EACCES: 'permission denied'
};

/**
 * Reads a text file that the user named, or standard input (0), in any form that editors save it in.
 * @throws InputError
 */
export function readInput(file: string | 0): string {
	const name = file === 0 ? 'standard input' : file;
	try {
		return fileText(readFileSync(file));
	} catch (error) {
		if (error instanceof EncodingError) throw new InputError(`${name}:${error.line}: ${error.message}`);
		const { code = '', message } = error as NodeJS.ErrnoException;
		throw new InputError(`can't read ${name}: ${REASONS[code] ?? message}`);
	}
}
