import { MOST_BYTES } from './report.ts';

/** A zip file, and what's unpacked of it. A recorded lesson takes about 20 kB. */
export const ZIP_MOST = { bytes: 500_000_000, unpackedBytes: 50_000_000, files: 20_000 };

/** False for what operating systems leave in folders and archives. On Moodle, people with only one name can have "." as the other. */
export const isOurs = (path: string): boolean =>
	!/(^|\/)(\.(?! )|__MACOSX(\/|$)|(desktop\.ini|thumbs\.db)$)/i.test(path);

/** So many bytes tell what kind of file it is. */
export const HEAD_BYTES = 262;

export const isZip = ([first, second, third]: Uint8Array): boolean => first === 0x50 && second === 0x4b && third === 3;
export const isGzip = ([first, second]: Uint8Array): boolean => first === 0x1f && second === 0x8b;
const isTar = (bytes: Uint8Array): boolean =>
	bytes[256] === 0 && String.fromCharCode(...bytes.subarray(257, HEAD_BYTES)) === 'ustar';
export const isArchive = (bytes: Uint8Array): boolean => isZip(bytes) || isGzip(bytes) || isTar(bytes);

/** Why a file that begins like this isn't read at all. */
export function sizeProblem(head: Uint8Array, size: number): 'largeZip' | 'size' | undefined {
	if (isArchive(head)) return size > ZIP_MOST.bytes ? 'largeZip' : undefined;
	return size > MOST_BYTES ? 'size' : undefined;
}
