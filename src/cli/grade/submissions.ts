import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { isUserFile, ZIP_LIMITS } from '../../classroom/uploads/file-kinds.ts';
import { Uploads } from '../../classroom/uploads/read-uploads.ts';
import { ReportError, type RefusedFile, type Report } from '../../classroom/uploads/report.ts';
import type { Steps } from '../../classroom/progress/code.ts';
import { playNow } from '../../core/lesson/run/player.ts';
import { fileError } from '../read-input.ts';

/**
 * Reads submissions from files, folders and zip archives.
 * @param steps returns the lessons' step IDs; only called to decode a progress code
 * @throws InputError if one of the paths can't be opened
 */
export function readSubmissions(
	paths: readonly string[],
	steps: () => Steps
): { reports: Report[]; refused: RefusedFile[] } {
	const uploads = new Uploads(steps);
	for (const path of paths) {
		try {
			addAll(path, uploads);
		} catch (error) {
			throw fileError('read', path, error);
		}
	}
	return uploads.all;
}

const sourceOf = (path: string): string => path.replaceAll(sep, '/');

/**
 * Adds a file, or a folder's contents recursively. Symlinks inside folders are skipped, because a learner could have
 * created them.
 */
function addAll(path: string, uploads: Uploads): void {
	const stat = statSync(path);
	if (stat.isDirectory()) {
		const inside = readdirSync(path, { withFileTypes: true })
			.filter((entry) => isUserFile(entry.name) && (entry.isFile() || entry.isDirectory()))
			.map(({ name }) => join(path, name));
		for (const one of inside.sort()) {
			try {
				addAll(one, uploads);
			} catch (error) {
				uploads.refuse(sourceOf(one), error);
			}
		}
	} else if (stat.size > ZIP_LIMITS.bytes)
		uploads.refuse(sourceOf(path), new ReportError(/\.zip$/i.test(path) ? 'largeZip' : 'size'));
	else playNow(uploads.add({ path: sourceOf(path), bytes: readFileSync(path), changedAt: stat.mtimeMs }));
}
