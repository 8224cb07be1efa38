import { Gunzip, Unzip, UnzipInflate, unzipSync } from 'fflate';
import { readTar } from '../../core/formats/tar.ts';
import { bytesOf, textOf } from '../../core/sim/utf8.ts';
import { isGzip, isUserFile, isZip, ZIP_LIMITS } from './file-kinds.ts';
import { MAX_REPORT_BYTES, ReportError, type Problem } from './report.ts';
import { nameReader } from './zip-names.ts';

/** The remaining budget for unpacking archives. */
export interface UnpackBudget {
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
const MIN_BATCH_SIZE = 10;
const MAX_BATCHES = 50;
const MAX_TAR_BYTES = 2 * MAX_REPORT_BYTES;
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
export function* filesInArchive(bytes: Uint8Array, budget: UnpackBudget): Generator<void, Entry[]> {
	try {
		if (isZip(bytes)) return yield* filesInZip(bytes, budget);
		return isGzip(bytes) ? [{ name: '', content: gunzipped(bytes, budget) }] : filesInTar(bytes);
	} catch (error) {
		throw error instanceof ReportError ? error : new ReportError('zip');
	}
}

const normalizePath = (name: string): string => name.replaceAll('\\', '/').replace(/^(\.\/)+/, '');

function* filesInZip(zip: Uint8Array, budget: UnpackBudget): Generator<void, Entry[]> {
	const readName = nameReader(zip);
	const pathOf = (name: string): string => normalizePath(readName(name));
	const { wanted, contents, bytes } = scanZip(zip, budget, pathOf);
	if (yield* inflatesBeyond(bytes + MAX_REPORT_BYTES, zip, new Set(wanted))) throw new ReportError('largeZip');
	// Limit the number of batches, because each batch rereads the zip's directory.
	const size = Math.max(MIN_BATCH_SIZE, Math.ceil(wanted.length / MAX_BATCHES));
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
function scanZip(
	zip: Uint8Array,
	budget: UnpackBudget,
	pathOf: (name: string) => string
): { wanted: string[]; contents: Contents; bytes: number } {
	const list = { wanted: [] as string[], contents: new Map() as Contents, bytes: 0 };
	unzipSync(zip, {
		filter({ name, size, originalSize }) {
			if (--budget.files < 0) throw new ReportError('largeZip');
			const path = pathOf(name);
			if (path.endsWith('/') || !isUserFile(path)) return false;
			const isPacked = ARCHIVE.test(path) && originalSize < 2 * size;
			if (NEVER_PROGRESS.test(path)) list.contents.set(name, 'other');
			else if (!isPacked && originalSize > MAX_REPORT_BYTES) list.contents.set(name, 'size');
			else {
				// Don't charge a nested archive to the budget. Its contents are charged when it's unpacked.
				budget.bytes -= isPacked ? 0 : originalSize;
				list.bytes += originalSize;
				if (budget.bytes < 0 || list.bytes > 2 * zip.length + ZIP_LIMITS.unpackedBytes)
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
	const batch = new Set(names);
	try {
		const files = unzipSync(zip, { filter: ({ name }) => batch.has(name) });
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
function* inflatesBeyond(limit: number, zip: Uint8Array, names: ReadonlySet<string>): Generator<void, boolean> {
	let bytes = 0;
	const stream = new Unzip((file) => {
		file.ondata = (_, data) => (bytes += data?.length ?? 0);
		if (names.has(file.name)) file.start();
	});
	stream.register(UnzipInflate);
	try {
		for (let at = 0; at < zip.length && bytes <= limit; at += CHUNK_BYTES) {
			stream.push(zip.subarray(at, at + CHUNK_BYTES));
			yield;
		}
	} catch {
		// Ignore errors, because the streaming parser can fail on a valid zip that contains another zip.
	}
	return bytes > limit;
}

/** @throws ReportError if the decompressed data is too large */
function gunzipped(packed: Uint8Array, budget: UnpackBudget): Uint8Array {
	const bytes = new Uint8Array(MAX_TAR_BYTES);
	let length = 0;
	const stream = new Gunzip((data) => {
		budget.bytes -= data.length;
		if (budget.bytes < 0 || length + data.length > bytes.length) throw new ReportError('size');
		bytes.set(data, length);
		length += data.length;
	});
	for (let at = 0; at < packed.length; at += CHUNK_BYTES)
		stream.push(packed.subarray(at, at + CHUNK_BYTES), at + CHUNK_BYTES >= packed.length);
	return bytes.slice(0, length);
}

/** @throws ReportError if the tar file is invalid or too large */
function filesInTar(bytes: Uint8Array): Entry[] {
	if (bytes.length > MAX_TAR_BYTES) throw new ReportError('size');
	const entries = readTar(textOf([...bytes]));
	if (!entries) throw new ReportError('zip');
	return entries
		.filter(({ kind, name }) => kind === 'file' && isUserFile(normalizePath(name)))
		.map(({ name, content }) => ({ name: normalizePath(name), content: Uint8Array.from(bytesOf(content)) }));
}
