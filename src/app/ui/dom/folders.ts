/** A dropped or selected file, with its relative path. */
export interface DroppedFile {
	path: string;
	file: File;
}

/**
 * Yields the files in a dropped or selected file or folder, recursively. Folders that `isWanted` rejects aren't read.
 */
export async function* filesOf(
	source: File | FileSystemEntry,
	isWanted: (path: string) => boolean
): AsyncGenerator<DroppedFile> {
	const path = source instanceof File ? source.webkitRelativePath || source.name : source.fullPath.replace(/^\//, '');
	if (!isWanted(path)) return;
	if (source instanceof File) yield { path, file: source };
	else if (source.isFile)
		yield { path, file: await new Promise((resolve, reject) => (source as FileSystemFileEntry).file(resolve, reject)) };
	else {
		const reader = (source as FileSystemDirectoryEntry).createReader();
		// `readEntries` returns at most 100 entries per call, so repeat until it returns none.
		for (;;) {
			const next = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
			if (next.length === 0) return;
			for (const entry of next) yield* filesOf(entry, isWanted);
		}
	}
}
