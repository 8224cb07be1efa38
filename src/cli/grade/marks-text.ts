import { isLiveProgress } from '../../classroom/table/class-work.ts';
import { dateOf } from '../../classroom/table/date-of.ts';
import type { Listed } from '../../classroom/table/entries.ts';
import { changeTexts, reasonTexts } from '../../classroom/table/finding-text.ts';
import type { Problem, RefusedFile, Report } from '../../classroom/uploads/report.ts';
import { isCounted, labelOf } from '../../classroom/table/rows.ts';
import { sourceOf, type ClassLesson, type Marked } from '../../classroom/table/standing.ts';
import { countStatuses, STATUSES, statusOf } from '../../classroom/table/status.ts';
import { LESSON_POINTS, VERDICTS } from '../../core/grading/marks.ts';
import { classTexts } from '../../languages/en/class.ts';

interface Graded {
	marked: readonly Marked[];
	/** The learners on the roster who have no row. */
	absent: readonly Listed[];
	lessons: readonly ClassLesson[];
	refused: readonly RefusedFile[];
	hasPoints: boolean;
}

const t = classTexts.marks;

/** Overrides for error messages whose default wording only makes sense in the browser. */
const REFUSALS: Partial<Record<Problem, string>> = {
	newer: 'This was made with a newer version of Swarmlab.',
	encoding: "This isn't plain text in UTF-8. Save it as UTF-8, or ask for a new file.",
	zip: 'This zip file is damaged. If you can unpack it, name the folder instead.',
	largeZip: "This zip file is beyond Swarmlab's limits. Unpack it, and name the folder instead."
};

export const refusalText = ({ source, why }: RefusedFile): string =>
	`${source}: ${REFUSALS[why] ?? classTexts.aside[why]}`;

/** Replaces control characters, so that text from learners can't manipulate the teacher's terminal. */
export const printable = (text: string): string => text.replace(/[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu, '?');

/** Names a file. One from a live class has no path, so it's told apart by its sender and its time. */
function fileName(file: Report): string {
	if (file.source || !file.seat) return sourceOf(file, classTexts);
	return isLiveProgress(file)
		? `${file.name}'s progress in the live class`
		: `${file.name}'s hand-in in the live class (${dateOf(file.savedAt)})`;
}

function whyNotCounted(file: Report, { row: { name, report: counted }, mark }: Marked): string {
	if (mark.verdict === 'absent' && file.assignment) return t.findings.assignment(file.assignment.title);
	const isSame = file.checksum !== '' && file.checksum === counted.checksum && file.state === counted.state;
	return `${isSame ? 'This is the same as' : `For ${name}, what counts is`} ${fileName(counted)}.`;
}

/** Formats the grading report: each learner's mark and findings, the ignored files, and a count per status and verdict. */
export function marksText({ marked, absent, lessons, refused, hasPoints }: Graded): string {
	const width = Math.max(...Object.values(t.verdicts).map(({ length }) => length));
	const namesakes = Map.groupBy(marked, ({ row }) => row.name);
	const headOf = (verdict: string, result: string, name: string): string =>
		`${verdict.padEnd(width)}  ${result.padStart(12)}  ${name}`;
	const rows = marked
		.toSorted((a, b) => labelOf(a.row).localeCompare(labelOf(b.row), 'en', { numeric: true }))
		.flatMap((one) => {
			const { report, row, mark, done } = one;
			const name = namesakes.get(row.name)!.length > 1 ? labelOf(row) : row.name;
			const result = hasPoints ? t.outOf(mark.points, mark.outOf) : `${done} ticked`;
			return [
				headOf(t.verdicts[mark.verdict], result, name || report.source),
				...[...reasonTexts(one, lessons, t), ...changeTexts(one, t)].map((text) => `    ${text}`)
			];
		});
	const nothing = hasPoints ? t.outOf(0, lessons.length * LESSON_POINTS) : '0 ticked';
	for (const one of absent) rows.push(headOf(t.verdicts.absent, nothing, labelOf(one)), `    ${t.onlyOnRoster}`);
	const aside = [
		...refused.map(refusalText),
		...marked.flatMap((one) =>
			one.row.others
				.filter((file) => file.state !== 'missing' && !isLiveProgress(file) && !isCounted(one.row, file))
				.map((file) => `${fileName(file)}: ${whyNotCounted(file, one)}`)
		)
	];
	const counts = VERDICTS.toReversed().flatMap((verdict) => {
		const count =
			marked.filter(({ mark }) => mark.verdict === verdict).length + (verdict === 'absent' ? absent.length : 0);
		return count > 0 ? `${t.verdicts[verdict]}: ${count}` : [];
	});
	const statuses = countStatuses(marked, absent);
	const toLookAt = marked
		.filter((one) => statusOf(one, true) === 'look')
		.map(({ row }) => labelOf(row) || row.report.source);
	const summary = STATUSES.map((status) => `${t.statuses[status]}: ${statuses[status]}`).join(', ');
	const parts = [
		rows,
		aside.length > 0 ? ['Not counted:', ...aside.map((line) => `    ${line}`)] : [],
		hasPoints && counts.length > 0 ? [toLookAt.length > 0 ? `${summary} (${toLookAt.join(', ')})` : summary] : [],
		counts.length > 0 ? [counts.join(', ')] : []
	];
	return parts
		.filter((lines) => lines.length > 0)
		.map((lines) => `${lines.map(printable).join('\n')}\n`)
		.join('\n');
}
