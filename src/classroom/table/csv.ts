import { LESSON_POINTS } from '../../core/grading/marks.ts';
import type { ClassTexts } from '../../languages/en/class.ts';
import { isLiveProgress } from './class-work.ts';
import { dateOf } from './date-of.ts';
import type { Listed } from './entries.ts';
import { changeTexts, reasonTexts } from './finding-text.ts';
import { sourceOf, type ClassLesson, type Marked } from './standing.ts';
import { isLate, statusOf } from './status.ts';

/** A string is always written as text. A time is in Unix milliseconds. */
type Cell = string | number | { time: number };

/**
 * Exports the class table as CSV, with one row per learner.
 * @param hasPoints true to add the points columns for an assignment
 * @param taught the lessons from class, as given to `markAll`
 * @param absent the learners on the roster who have no standing
 */
export function classCsv(
	standings: readonly Marked[],
	lessons: readonly ClassLesson[],
	className: string,
	t: ClassTexts,
	hasPoints = false,
	taught: readonly ClassLesson[] = [],
	absent: readonly Listed[] = []
): string {
	// Optional columns go last, so that the other columns have fixed positions.
	const extras = [
		{ title: t.marks.csv.id, cells: standings.map(({ row }) => idCell(row.account?.id)) },
		{
			title: t.marks.csv.number,
			cells: [...standings.map(({ row }) => row), ...absent].map(({ number }) => idCell(number))
		},
		{ title: t.marks.csv.changes, cells: standings.map((one) => changeTexts(one, t.marks).join(' ')) }
	].filter(({ cells }) => cells.some((cell) => cell !== ''));
	const head: Cell[] = [
		t.table.learner,
		t.csv.class,
		t.table.last,
		t.csv.at,
		t.csv.step,
		t.csv.done,
		t.csv.assisted,
		t.csv.skipped,
		t.csv.tries,
		t.csv.edited,
		t.csv.source,
		...lessons.map(({ title, steps }) => t.csv.of(title, steps.length)),
		t.marks.verdict,
		t.marks.csv.findings,
		...(hasPoints
			? [
					t.marks.csv.saved,
					t.marks.points,
					t.marks.csv.outOf,
					...lessons.map(({ title }) => t.marks.csv.pointsIn(title))
				]
			: []),
		...extras.map(({ title }) => title),
		...taught.map(({ title, steps }) => t.csv.of(title, steps.length)),
		t.table.status,
		t.marks.csv.late
	];
	const rows = standings.map((standing, i): Cell[] => {
		const { report, at, mark } = standing;
		const lesson = at && standing.hasStarted ? [...taught, ...lessons][at.lesson] : undefined;
		const ticks = standing.lessons.map(
			(steps = []) => steps.filter((state) => state === 'done' || state === 'assisted').length
		);
		const status = statusOf(standing, hasPoints);
		// A hand-in may still have the name that the class had before.
		const isHandIn = hasPoints && report.assignment && !mark.findings.some(({ kind }) => kind === 'assignment');
		return [
			standing.row.name,
			(isHandIn && className) || report.class || className,
			timeCell(standing.lastAt),
			lesson?.title ?? '',
			lesson?.steps[at!.step]?.title ?? '',
			mark.lessons.some(({ isCutShort }) => isCutShort) ? '' : standing.done,
			standing.assisted,
			standing.skipped,
			standing.tries,
			report.state === 'intact' ? t.csv.no : report.state === 'edited' ? t.csv.yes : t.csv.unknown,
			sourceOf(report, t),
			...ticks.slice(taught.length).map((count, n) => (mark.lessons[n]?.isCutShort ? '' : count)),
			t.marks.verdicts[mark.verdict],
			reasonTexts(standing, lessons, t.marks).join(' '),
			...(hasPoints
				? [
						// A live class saves everybody who joins, which is no hand-in.
						isLiveProgress(report) ? '' : timeCell(report.savedAt),
						mark.points ?? '',
						mark.outOf,
						...mark.lessons.map(({ points }) => points ?? '')
					]
				: []),
			...extras.map(({ cells }) => cells[i]!),
			...ticks.slice(0, taught.length),
			status ? t.marks.statuses[status] : '',
			!hasPoints || status === 'missing' ? '' : isLate(standing) ? t.csv.yes : t.csv.no
		];
	});
	const absentRows = absent.map(({ name, number }) => {
		const cells = new Map<Cell, Cell>([
			[t.table.learner, name],
			[t.csv.class, className],
			[t.marks.verdict, hasPoints ? t.marks.verdicts.absent : ''],
			[t.marks.csv.findings, t.marks.onlyOnRoster],
			[t.marks.csv.number, idCell(number)],
			[t.marks.points, 0],
			[t.marks.csv.outOf, lessons.length * LESSON_POINTS],
			[t.table.status, t.marks.statuses.missing]
		]);
		return head.map((title) => cells.get(title) ?? '');
	});
	return writeCsv([head, ...rows, ...absentRows]);
}

/** Formats rows as RFC 4180 CSV. Adds a byte order mark, which Excel needs to recognise UTF-8. */
export function writeCsv(rows: readonly (readonly Cell[])[]): string {
	const written = (cell: Cell): string => {
		if (typeof cell === 'number') return String(cell);
		const text = typeof cell === 'string' ? asText(cell) : dateOf(cell.time);
		return /[",;]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
	};
	return `\ufeff${rows.map((row) => `${row.map(written).join(',')}\r\n`).join('')}`;
}

const timeCell = (time: number): Cell => (time === 0 ? '' : { time });

/** Writes an ID as a number if a spreadsheet leaves it alone, because learning platforms don't expect an apostrophe. */
const idCell = (id = ''): Cell => (/^(0|[1-9]\d{0,10})$/.test(id) ? Number(id) : id);

/** Matches what a spreadsheet takes for a formula. Full-width signs can start one, too. Source: OWASP, "CSV Injection". */
const FORMULA = /^[=+\-@＝＋－＠']/;
const MONTH = '(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(?:uary|ruary|ch|il|e|y|ust|t|tember|ober|ember)?';
/** Matches what a spreadsheet takes for a number, an amount, a date, a time, a truth value or an error. */
const VALUE = new RegExp(
	String.raw`^(?:(?=.*\p{Nd})(?:[\p{Nd}\p{Sc}\s.,:/%()e+年月日-]|${MONTH}|[ap]m$)+|true|false|#[a-z\d/]+[!?]?)$`,
	'iu'
);

/** Puts a text on one line, and an apostrophe before it if a spreadsheet would read it as anything but text. */
function asText(text: string): string {
	const line = text
		.replace(/[\p{Cc}\u2028-\u202e\u2066-\u2069]+/gu, ' ')
		// In much of Europe, a spreadsheet begins a new cell at each semicolon.
		.replace(/;(?="?[=+\-@＝＋－＠])/g, '; ')
		.trim();
	return FORMULA.test(line) || (line.length <= 60 && VALUE.test(line)) || /^[\d\s.,]+$/.test(line) ? `'${line}` : line;
}
