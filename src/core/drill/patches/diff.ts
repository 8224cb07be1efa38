import { structuredPatch, type StructuredPatchHunk } from 'diff';
import type { Source } from '../order.ts';

/** What differs in each file that has changed. A hunk's lines begin with ' ', '+' or '-'. */
export function changesOf(
	before: readonly Source[],
	after: readonly Source[],
	context: number
): { index: number; hunks: StructuredPatchHunk[] }[] {
	return before.flatMap(({ name, text }, index) => {
		const { hunks } = structuredPatch(name, name, text, after[index]!.text, undefined, undefined, { context });
		return hunks.length > 0 ? { index, hunks } : [];
	});
}
