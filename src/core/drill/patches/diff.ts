import { structuredPatch, type StructuredPatchHunk } from 'diff';
import { linesOf } from '../lines.ts';
import type { Source } from '../order.ts';

/** A last line hasn't changed just because it has got a line end. */
const withLineEnds = (text: string): string =>
	linesOf(text)
		.join('\n')
		.replace(/(?<!\n)$/, '\n');

/** What differs in each file that has changed. A hunk's lines begin with ' ', '+' or '-'. */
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
