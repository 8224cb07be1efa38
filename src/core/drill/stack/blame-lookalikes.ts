import { findLookalikes } from '../../formats/lookalikes.ts';
import type { Source } from '../input.ts';
import { linesOf } from '../output/lines.ts';
import { finding, type DrillFinding } from '../report.ts';

/**
 * Replaces the errors that lookalike characters cause with one that names the first of them. Docker's own message often
 * points at another line.
 * @param check returns the findings for another version of the stack files
 */
export function blameLookalikes(
	sources: readonly Source[],
	findings: DrillFinding[],
	check: (sources: readonly Source[]) => DrillFinding[]
): DrillFinding[] {
	const odd: { line: number; sign: string }[] = [];
	let offset = 0;
	const repaired = sources.map(({ name, text }) => {
		let result = '';
		let end = 0;
		let line = offset + 1;
		for (const { from, to, insert } of findLookalikes(text, 'yaml')) {
			const between = text.slice(end, from);
			line += linesOf(between).length - 1;
			odd.push({ line, sign: String.fromCodePoint(text.codePointAt(from)!) });
			result += between + insert;
			end = to;
		}
		offset += linesOf(text).length;
		return { name, text: result + text.slice(end) };
	});
	if (!odd[0]) return findings;
	const left = new Set(check(repaired).map(({ detail }) => detail));
	const caused = findings.filter(({ cause, detail }) => cause === 'invalid' && !left.has(detail));
	if (!caused[0]) return findings;
	const count = new Set(odd.map(({ line }) => line)).size - 1;
	const blamed = finding('lookalike', 'error', odd[0].line, { name: odd[0].sign, detail: caused[0].detail, count });
	return [blamed, ...findings.filter((found) => !caused.includes(found))];
}
