import type { Steps } from '../../classroom/progress/code.ts';
import { HEAD_BYTES, isOurs, sizeProblem } from '../../classroom/uploads/file-kinds.ts';
import { UPLOADS } from './parts.ts';
import { pauses } from './pauses.ts';
import { ReportError, type Refused, type Report } from '../../classroom/uploads/report.ts';

/** A file as the browser hands it over, with the folders it was in. */
export interface DroppedFile {
	path: string;
	file: File;
}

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

/** @param onNext is told how many of the files have been read */
export async function readDropped(
	files: readonly DroppedFile[],
	steps: Steps,
	onNext?: (done: number) => void
): Promise<{ reports: Report[]; refused: Refused[] }> {
	const uploads = new (await UPLOADS.request()).Uploads(steps);
	const pause = pauses();
	for (const [done, { path, file }] of files.entries()) {
		onNext?.(done);
		try {
			const problem = sizeProblem(new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer()), file.size);
			if (problem) throw new ReportError(problem);
			const reading = uploads.add({
				path,
				bytes: new Uint8Array(await file.arrayBuffer()),
				changedAt: file.lastModified
			});
			while (!reading.next().done) await pause();
		} catch (error) {
			// What the browser itself can't read may have been moved or deleted since it was dropped.
			uploads.refuse(path, error);
		}
	}
	return uploads.all;
}
