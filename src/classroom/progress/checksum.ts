import { sha256Hex } from '../../core/formats/sha256.ts';
import { signatureIn, writeProgressFile, type Attempts, type Signature } from './progress-file.ts';
import type { Progress } from './progress.ts';

/** Crockford's Base32 alphabet, which omits letters that look like digits. */
const DIGITS = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';

/**
 * Computes a progress file's checksum, such as 5A7K-Q2, ignoring whitespace and key order. It detects corruption and
 * casual edits, but not deliberate forgery.
 */
export function checksumOf(file: object): string {
	const bits = parseInt(sha256Hex(canonicalJson({ ...file, checksum: undefined })).slice(0, 8), 16) >>> 2;
	const digits = Array.from({ length: 6 }, (_, i) => DIGITS[(bits >>> (25 - 5 * i)) & 31]).join('');
	return `${digits.slice(0, 4)}-${digits.slice(4)}`;
}

/** Serialises a progress file with the learner's details and a checksum. */
export function signedFile(
	lessons: Readonly<Record<string, Progress>>,
	signature: Signature,
	attempts?: Attempts
): string {
	const checksum = checksumOf(JSON.parse(writeProgressFile(lessons, signature, attempts)) as object);
	return writeProgressFile(lessons, { ...signature, checksum }, attempts);
}

/** Checks whether a progress file has been modified since it was saved. */
export function integrityOf(file: Readonly<Record<string, unknown>>): 'intact' | 'edited' | 'no checksum' {
	const { checksum, ...signature } = signatureIn(file);
	if (isTooDeep(file)) return 'edited';
	if (checksum !== undefined) return checksumOf(file) === checksum ? 'intact' : 'edited';
	// Files with these fields are always saved with a checksum, so a missing checksum means an edit.
	return signature.saved || signature.learner || signature.assignment ? 'edited' : 'no checksum';
}

/**
 * Returns true if a value is nested too deeply to copy or store without risking a stack overflow. Valid files have
 * about ten levels.
 */
export function isTooDeep(value: unknown, levels = 100): boolean {
	if (typeof value !== 'object' || value === null) return false;
	return levels === 0 || Object.values(value).some((child) => isTooDeep(child, levels - 1));
}

/** Serialises a value as JSON with sorted keys. */
function canonicalJson(value: unknown): string {
	return JSON.stringify(value, (_, child: unknown) =>
		typeof child === 'object' && child !== null && !Array.isArray(child)
			? Object.fromEntries(Object.entries(child).sort(([a], [b]) => (a < b ? -1 : 1)))
			: child
	);
}
