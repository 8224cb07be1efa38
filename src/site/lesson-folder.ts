import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { decodeLessonFile } from '../common/decode-text.ts';
import { FILES_FOLDER, type SavedFile } from '../core/lesson/files/start-files.ts';

/** Matches metadata and temporary files left by operating systems, git and editors. */
const IGNORED_FILES = /^(\.DS_Store|\._.*|Thumbs\.db|desktop\.ini|\.git|\.gitkeep|.*~|\..*\.sw[a-p]|\.#.*|#.*#)$/;

/**
 * Lists the files that a lesson puts on its machines, sorted by name.
 * @param shown formats a path for error messages
 */
export function savedFiles(lessonFolder: string, shown: (path: string) => string): SavedFile[] {
	const root = join(lessonFolder, FILES_FOLDER);
	const below = (prefix: string): SavedFile[] =>
		readdirSync(join(root, prefix))
			.filter((entry) => !IGNORED_FILES.test(entry))
			.flatMap((entry) => {
				const path = join(root, prefix, entry);
				// Normalise the name, because macOS may store é as two code points.
				const name = (prefix + entry).normalize();
				const stat = statSync(path, { throwIfNoEntry: false });
				if (stat?.isDirectory()) return below(`${prefix}${entry}/`);
				const read = (): string => decodeLessonFile(readFileSync(path), shown(path));
				return stat?.isFile() ? [{ name, shown: shown(path), read }] : [];
			});
	const hasFolder = existsSync(root) && statSync(root).isDirectory();
	return hasFolder ? below('').sort((a, b) => (a.name < b.name ? -1 : 1)) : [];
}
