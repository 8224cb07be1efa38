import type { Source } from '../../../core/drill/input.ts';
import { changesOf } from '../../../core/drill/patches/diff.ts';

/**
 * Maps a line number in the tested file to the corresponding line in `text`, which may have been patched or edited
 * since.
 */
export function movedLine(line: number, source: Source, text: string): number {
	const hunk = changesOf([source], [{ ...source, text }], 0)[0]?.hunks.findLast(({ oldStart }) => oldStart <= line);
	if (!hunk) return line;
	const beyond = line - hunk.oldStart - hunk.oldLines;
	return beyond < 0 ? hunk.newStart : hunk.newStart + hunk.newLines + beyond;
}
