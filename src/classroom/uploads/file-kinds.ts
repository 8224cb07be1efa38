import { MAX_REPORT_BYTES } from './report.ts';

/** Limits for an archive and its unpacked contents. For comparison, a recorded lesson takes about 20 kB. */
export const ZIP_LIMITS = { bytes: 500_000_000, unpackedBytes: 50_000_000, files: 20_000 };

/**
 * Returns false for hidden files and OS metadata. Names starting with ". " are allowed, because Moodle users with a
 * single name may have "." as their first name.
 */
export const isUserFile = (path: string): boolean =>
	!/(^|\/)(\.(?! )|__MACOSX(\/|$)|(desktop\.ini|thumbs\.db)$)/i.test(path);

/** The number of leading bytes needed to detect a file's type. */
export const HEAD_BYTES = 262;

export const isZip = ([first, second, third]: Uint8Array): boolean => first === 0x50 && second === 0x4b && third === 3;
export const isGzip = ([first, second]: Uint8Array): boolean => first === 0x1f && second === 0x8b;
const isTar = (bytes: Uint8Array): boolean =>
	bytes[256] === 0 && String.fromCharCode(...bytes.subarray(257, HEAD_BYTES)) === 'ustar';
export const isArchive = (bytes: Uint8Array): boolean => isZip(bytes) || isGzip(bytes) || isTar(bytes);

/** Returns an error code if a file is too large for its type, which is detected from `head`. */
export function sizeProblem(head: Uint8Array, size: number): 'largeZip' | 'size' | undefined {
	if (isArchive(head)) return size > ZIP_LIMITS.bytes ? 'largeZip' : undefined;
	return size > MAX_REPORT_BYTES ? 'size' : undefined;
}
