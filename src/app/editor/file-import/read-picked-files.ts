import { decodeTextFile, EncodingError } from '../../../common/decode-text.ts';
import type { FileImportTexts } from '../../../languages/en/page/file-import.ts';
import { filesOf } from '../../ui/dom/folders.ts';
import type { PickedFiles } from './pick-files.ts';

/**
 * Size limit for a single file, and for the total of imported folders. Imported text is stored in the session's
 * recording.
 */
const MAX_BYTES = 4_000_000;
const MAX_FILES = 2_000;
/** Matches files and folders that tools generate, which are skipped on import. */
const IGNORED_PATHS = /\/(\.git|node_modules|__pycache__|\.venv|__MACOSX|\.DS_Store|Thumbs\.db|desktop\.ini)(?=\/|$)/;

export interface ImportedFile {
	/** The file's relative path. */
	name: string;
	text: string;
}

/**
 * Reads imported files as text. An unusable file is an error if it was chosen directly, but
 * is skipped inside a folder, because most projects contain images.
 */
export async function readPickedFiles(
	picked: PickedFiles,
	t: FileImportTexts
): Promise<{ files: ImportedFile[]; leftOut: string[] } | { problem: string }> {
	const files: ImportedFile[] = [];
	const leftOut = new Set<string>();
	const isWanted = (path: string): boolean => {
		const clutter = IGNORED_PATHS.exec(path)?.[1];
		if (clutter !== undefined) leftOut.add(clutter);
		return clutter === undefined;
	};
	let bytes = 0;
	for (const one of picked) {
		try {
			for await (const { path, file } of filesOf(one, isWanted)) {
				const isInFolder = path !== file.name;
				const read = await textOf(file, t);
				if (typeof read === 'string') {
					// Replace control characters, because some systems allow line breaks in file names.
					const name = (isInFolder ? path : path.replaceAll('/', '_')).replace(/[\x00-\x1f\x7f]/g, '_');
					files.push({ name, text: read });
					if (isInFolder) bytes += file.size;
				} else if (isInFolder) leftOut.add(path);
				else return read;
				if (bytes > MAX_BYTES || files.length + leftOut.size > MAX_FILES) return { problem: t.tooMuch };
			}
		} catch {
			return { problem: t.unreadable(one.name) };
		}
	}
	return { files, leftOut: [...leftOut].sort() };
}

async function textOf(file: File, t: FileImportTexts): Promise<string | { problem: string }> {
	if (file.size > MAX_BYTES) return { problem: t.large(file.name) };
	try {
		return decodeTextFile(new Uint8Array(await file.arrayBuffer()));
	} catch (error) {
		return { problem: error instanceof EncodingError ? t.notText(file.name) : t.unreadable(file.name) };
	}
}
