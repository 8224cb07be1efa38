import { sha256Hex } from '../../core/formats/sha256.ts';
import { signatureIn, writeProgressFile, type Attempts, type Signature } from './progress-file.ts';
import type { Progress } from './progress.ts';

/** Without letters that look like digits (Douglas Crockford's Base32). */
const DIGITS = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';

/**
 * Of a progress file without its checksum, such as 5A7K-Q2. It doesn't depend on spaces, line ends or the order of keys, so only
 * changes to the content count. That shows accidents and casual edits. Whoever reads this function can make a new one.
 */
export function checksumOf(file: object): string {
	const bits = parseInt(sha256Hex(inOrder({ ...file, checksum: undefined })).slice(0, 8), 16) >>> 2;
	const digits = Array.from({ length: 6 }, (_, i) => DIGITS[(bits >>> (25 - 5 * i)) & 31]).join('');
	return `${digits.slice(0, 4)}-${digits.slice(4)}`;
}

/** A progress file that says whose it is. */
export function signedFile(
	lessons: Readonly<Record<string, Progress>>,
	signature: Signature,
	attempts?: Attempts
): string {
	const checksum = checksumOf(JSON.parse(writeProgressFile(lessons, signature, attempts)) as object);
	return writeProgressFile(lessons, { ...signature, checksum }, attempts);
}

/** Whether a progress file is as it was saved. */
export function stateOf(file: Readonly<Record<string, unknown>>): 'intact' | 'edited' | 'no checksum' {
	const { checksum, ...signature } = signatureIn(file);
	if (isTooDeep(file)) return 'edited';
	if (checksum !== undefined) return checksumOf(file) === checksum ? 'intact' : 'edited';
	// Whoever takes the checksum out of a file has edited it, too.
	return signature.saved || signature.learner || signature.assignment ? 'edited' : 'no checksum';
}

/** Our files have about ten levels. Thousands would overflow the stack of whatever copies or stores them. */
export function isTooDeep(value: unknown, levels = 100): boolean {
	if (typeof value !== 'object' || value === null) return false;
	return levels === 0 || Object.values(value).some((child) => isTooDeep(child, levels - 1));
}

/** JSON with all keys in alphabetical order. */
function inOrder(value: unknown): string {
	return JSON.stringify(value, (_, child: unknown) =>
		typeof child === 'object' && child !== null && !Array.isArray(child)
			? Object.fromEntries(Object.entries(child).sort(([a], [b]) => (a < b ? -1 : 1)))
			: child
	);
}
