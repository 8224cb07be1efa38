import { Gunzip, Unzip, UnzipInflate, unzipSync } from 'fflate';
import { readTar } from '../../core/formats/tar.ts';
import { bytesOf, textOf } from '../../core/sim/utf8.ts';
import { isGzip, isOurs, isZip, ZIP_MOST } from './file-kinds.ts';
import { MOST_BYTES, ReportError, type Problem } from './report.ts';
import { nameReader } from './zip-names.ts';

/** The remaining budget for unpacking archives. */
export interface Allowance {
	bytes: number;
	files: number;
}

interface Entry {
	/** The path within the archive, or '' for a gzip file. */
	name: string;
	/** The file's bytes, or the reason why it wasn't unpacked. */
	content: Uint8Array | Problem;
}

/** Decompress in small chunks, because deflated data can expand a thousandfold. */
const CHUNK_BYTES = 8192;
const LEAST_PORTION = 10;
const MOST_PORTIONS = 50;
const MOST_TAR_BYTES = 2 * MOST_BYTES;
/**
 * File types that can't contain progress. Skipping them keeps documents and screenshots from using up the unpacking
 * budget.
 */
const NEVER_PROGRESS = /\.(pdf|png|jpe?g|gif|heic|webp|bmp|mp4|mov|webm|docx?|pptx?|xlsx?|od[pst])$/i;
const ARCHIVE = /\.(zip|tar|t?gz)$/i;

/**
 * Extracts a zip, gzip or tar file. Yields periodically, so that the caller can pause.
 * @throws ReportError if the archive is invalid or too large
 */
export function* filesInArchive(bytes: Uint8Array, allowance: Allowance): Generator<void, Entry[]> {
	try {
		if (isZip(bytes)) return yield* filesInZip(bytes, allowance);
		return isGzip(bytes) ? [{ name: '', content: gunzipped(bytes, allowance) }] : filesInTar(bytes);
	} catch (error) {
		throw error instanceof ReportError ? error : new ReportError('zip');
	}
}

const tidy = (name: string): string => name.replaceAll('\\', '/').replace(/^(\.\/)+/, '');

function* filesInZip(zip: Uint8Array, allowance: Allowance): Generator<void, Entry[]> {
	const readName = nameReader(zip);
	const pathOf = (name: string): string => tidy(readName(name));
	const { wanted, contents, bytes } = listOf(zip, allowance, pathOf);
	if (yield* inflatesBeyond(bytes + MOST_BYTES, zip, new Set(wanted))) throw new ReportError('largeZip');
	// Limit the number of batches, because each batch rereads the zip's directory.
	const size = Math.max(LEAST_PORTION, Math.ceil(wanted.length / MOST_PORTIONS));
	for (let at = 0; at < wanted.length; at += size) {
		unzip(zip, wanted.slice(at, at + size), contents);
		yield;
	}
	return [...contents].map(([name, content]) => ({ name: pathOf(name), content }));
}

type Contents = Map<string, Entry['content']>;

/**
 * Scans a zip's directory. Returns the files to unpack, their total size, and the reasons for skipping the others.
 * @throws ReportError if the zip exceeds the budget
 */
function listOf(
	zip: Uint8Array,
	allowance: Allowance,
	pathOf: (name: string) => string
): { wanted: string[]; contents: Contents; bytes: number } {
	const list = { wanted: [] as string[], contents: new Map() as Contents, bytes: 0 };
	unzipSync(zip, {
		filter({ name, size, originalSize }) {
			if (--allowance.files < 0) throw new ReportError('largeZip');
			const path = pathOf(name);
			if (path.endsWith('/') || !isOurs(path)) return false;
			const isPacked = ARCHIVE.test(path) && originalSize < 2 * size;
			if (NEVER_PROGRESS.test(path)) list.contents.set(name, 'other');
			else if (!isPacked && originalSize > MOST_BYTES) list.contents.set(name, 'size');
			else {
				// Don't charge a nested archive to the budget. Its contents are charged when it's unpacked.
				allowance.bytes -= isPacked ? 0 : originalSize;
				list.bytes += originalSize;
				if (allowance.bytes < 0 || list.bytes > 2 * zip.length + ZIP_MOST.unpackedBytes)
					throw new ReportError('largeZip');
				list.wanted.push(name);
			}
			return false;
		}
	});
	return list;
}

/**
 * Extracts the named files. One corrupt file makes `unzipSync` fail entirely, so on failure each half is retried
 * separately.
 */
function unzip(zip: Uint8Array, names: readonly string[], contents: Contents): void {
	const portion = new Set(names);
	try {
		const files = unzipSync(zip, { filter: ({ name }) => portion.has(name) });
		for (const [name, bytes] of Object.entries(files)) contents.set(name, bytes);
	} catch {
		const half = names.length >> 1;
		if (half === 0) contents.set(names[0]!, 'json');
		else for (const some of [names.slice(0, half), names.slice(half)]) unzip(zip, some, contents);
	}
}

/**
 * Returns true if the files decompress to more than the given limit. This guards against zip bombs: declared sizes may
 * be false, and `unzipSync` can't be interrupted.
 */
function* inflatesBeyond(most: number, zip: Uint8Array, names: ReadonlySet<string>): Generator<void, boolean> {
	let bytes = 0;
	const stream = new Unzip((file) => {
		file.ondata = (_, data) => (bytes += data?.length ?? 0);
		if (names.has(file.name)) file.start();
	});
	stream.register(UnzipInflate);
	try {
		for (let at = 0; at < zip.length && bytes <= most; at += CHUNK_BYTES) {
			stream.push(zip.subarray(at, at + CHUNK_BYTES));
			yield;
		}
	} catch {
		// Ignore errors, because the streaming parser can fail on a valid zip that contains another zip.
	}
	return bytes > most;
}

/** @throws ReportError if the decompressed data is too large */
function gunzipped(packed: Uint8Array, allowance: Allowance): Uint8Array {
	const bytes = new Uint8Array(MOST_TAR_BYTES);
	let length = 0;
	const stream = new Gunzip((data) => {
		allowance.bytes -= data.length;
		if (allowance.bytes < 0 || length + data.length > bytes.length) throw new ReportError('size');
		bytes.set(data, length);
		length += data.length;
	});
	for (let at = 0; at < packed.length; at += CHUNK_BYTES)
		stream.push(packed.subarray(at, at + CHUNK_BYTES), at + CHUNK_BYTES >= packed.length);
	return bytes.slice(0, length);
}

/** @throws ReportError if the tar file is invalid or too large */
function filesInTar(bytes: Uint8Array): Entry[] {
	if (bytes.length > MOST_TAR_BYTES) throw new ReportError('size');
	const entries = readTar(textOf([...bytes]));
	if (!entries) throw new ReportError('zip');
	return entries
		.filter(({ kind, name }) => kind === 'file' && isOurs(tidy(name)))
		.map(({ name, content }) => ({ name: tidy(name), content: Uint8Array.from(bytesOf(content)) }));
}
