import { structuredPatch, type StructuredPatchHunk } from 'diff';
import { linesOf } from '../output/lines.ts';
import type { Source } from '../input.ts';

/** Normalises line endings and adds a final newline, so that neither shows up as a change in the diff. */
const withLineEnds = (text: string): string =>
	linesOf(text)
		.join('\n')
		.replace(/(?<!\n)$/, '\n');

/** Returns the diff hunks of each changed file. A hunk's lines begin with ' ', '+' or '-'. */
export function changesOf(
	before: readonly Source[],
	after: readonly Source[],
	context: number
): { index: number; hunks: StructuredPatchHunk[] }[] {
	return before.flatMap(({ name, text }, index) => {
		const { hunks } = structuredPatch(
			name,
			name,
			withLineEnds(text),
			withLineEnds(after[index]!.text),
			undefined,
			undefined,
			{ context }
		);
		return hunks.length > 0 ? { index, hunks } : [];
	});
}
