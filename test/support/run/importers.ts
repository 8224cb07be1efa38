// Finds the files that import a changed one. `vitest --changed` can do that too, but it compiles every module first, which
// takes over a minute.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path/posix';
import ts from 'typescript';

/** Maps each path to the files that import it. Imports of types don't count, because they can't change what a test does. */
export function importersIn(files: readonly string[]): Map<string, string[]> {
	const importers = new Map<string, string[]>();
	for (const file of files) {
		const code = readFileSync(file, 'utf8').replace(/^\t?import type [^;]*;/gm, '');
		for (const { fileName } of ts.preProcessFile(code).importedFiles) {
			const path = join(dirname(file), fileName.replace(/\?.*/, ''));
			if (fileName.startsWith('.')) importers.set(path, [...(importers.get(path) ?? []), file]);
		}
	}
	return importers;
}

/** Returns the paths, and all files that import one of them, directly or not. */
export function dependentsOf(paths: readonly string[], importers: ReadonlyMap<string, readonly string[]>): Set<string> {
	const found = new Set(paths);
	for (const path of found) for (const importer of importers.get(path) ?? []) found.add(importer);
	return found;
}
