import { ZIP_FILES } from './parts.ts';
import { ReportError, type GivenFile } from './report.ts';

/** A file as the browser hands it over, with the folders it was in. */
export interface DroppedFile {
	path: string;
	file: File;
}

/** What operating systems leave in folders and zip files. */
const isOurs = (path: string): boolean => !/(^|\/)(\.|__MACOSX\/|(desktop\.ini|thumbs\.db)$)/i.test(path);

/** Everything that was dropped, also what's in folders. It must be called while the browser still tells of the drop. */
export async function filesIn({ items, files }: DataTransfer): Promise<DroppedFile[]> {
	const entries = [...items].flatMap((item) => item.webkitGetAsEntry?.() ?? []);
	if (entries.length === 0) return chosenFiles(files);
	const found = await Promise.all(entries.map((entry) => filesOf(entry)));
	return found.flat().filter(({ path }) => isOurs(path));
}

/** Those of a file button, which may have chosen a folder. */
export const chosenFiles = (files: FileList): DroppedFile[] =>
	[...files].map((file) => ({ path: file.webkitRelativePath || file.name, file })).filter(({ path }) => isOurs(path));

async function filesOf(entry: FileSystemEntry): Promise<DroppedFile[]> {
	const path = entry.fullPath.replace(/^\//, '');
	if (entry.isFile) {
		const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
		return [{ path, file }];
	}
	const reader = (entry as FileSystemDirectoryEntry).createReader();
	const found: DroppedFile[] = [];
	// Browsers tell of a hundred at a time.
	for (;;) {
		const next = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
		if (next.length === 0) return found;
		found.push(...(await Promise.all(next.map((one) => filesOf(one)))).flat());
	}
}

const isZip = ([first, second, third]: Uint8Array): boolean => first === 0x50 && second === 0x4b && third === 3;
/** Larger files in a zip file aren't progress files, and their content isn't needed to say so. */
const MOST_BYTES = 2_000_000;

/** The file itself, or what a zip file contains. @throws ReportError */
export async function unpacked({ path, file }: DroppedFile): Promise<GivenFile[]> {
	const changedAt = file.lastModified;
	const bytes = new Uint8Array(await file.slice(0, 4).arrayBuffer());
	if (!isZip(bytes)) {
		const isLarge = file.size > MOST_BYTES;
		return [
			{ path, bytes: isLarge ? new Uint8Array(MOST_BYTES) : new Uint8Array(await file.arrayBuffer()), changedAt }
		];
	}
	const { unzipSync } = await ZIP_FILES.request();
	try {
		const large: GivenFile[] = [];
		const files = unzipSync(new Uint8Array(await file.arrayBuffer()), {
			filter: ({ name, originalSize }) => {
				if (name.endsWith('/') || !isOurs(name)) return false;
				if (originalSize <= MOST_BYTES) return true;
				large.push({ path: nameIn(name), bytes: new Uint8Array(MOST_BYTES), changedAt });
				return false;
			}
		});
		return [...large, ...Object.entries(files).map(([name, bytes]) => ({ path: nameIn(name), bytes, changedAt }))];
	} catch {
		throw new ReportError('zip');
	}
}

/** Windows writes Chinese names in its own encoding, without saying so; then each byte comes as a character. */
function nameIn(name: string): string {
	if (!/^[\x00-\xff]*[\x80-\xff][\x00-\xff]*$/.test(name)) return name;
	const bytes = Uint8Array.from(name, (character) => character.charCodeAt(0));
	try {
		return new TextDecoder('gb18030', { fatal: true }).decode(bytes);
	} catch {
		return name;
	}
}
