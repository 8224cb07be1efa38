import type { Steps } from '../../../classroom/progress/code.ts';
import { HEAD_BYTES, isUserFile, sizeProblem } from '../../../classroom/uploads/file-kinds.ts';
import { filesOf, type DroppedFile } from '../../ui/dom/folders.ts';
import { UPLOADS } from '../lazy.ts';
import { createYielder } from './yielder.ts';
import { ReportError, type RefusedFile, type Report } from '../../../classroom/uploads/report.ts';

/**
 * Returns the dropped files, including those inside folders. Must be called synchronously from the drop handler, while
 * the DataTransfer is readable.
 */
export async function droppedFiles({ items, files }: DataTransfer): Promise<DroppedFile[]> {
	const entries = [...items].flatMap((item) => item.webkitGetAsEntry?.() ?? []);
	if (entries.length === 0) return chosenFiles(files);
	const found: DroppedFile[] = [];
	for (const entry of entries) for await (const file of filesOf(entry, isUserFile)) found.push(file);
	return found;
}

/** Returns the files selected in a file input, with their relative paths if a folder was selected. */
export const chosenFiles = (files: FileList): DroppedFile[] =>
	[...files]
		.map((file) => ({ path: file.webkitRelativePath || file.name, file }))
		.filter(({ path }) => isUserFile(path));

/**
 * Parses files into progress reports, and lists the files that were rejected.
 * @param onNext called before each file with the number of files read so far
 */
export async function importFiles(
	files: readonly DroppedFile[],
	steps: Steps,
	onNext?: (done: number) => void
): Promise<{ reports: Report[]; refused: RefusedFile[] }> {
	const uploads = new (await UPLOADS.request()).Uploads(steps);
	const pause = createYielder();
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
			// Reading can also fail because the file was moved or deleted after it was dropped.
			uploads.refuse(path, error);
		}
	}
	return uploads.all;
}
