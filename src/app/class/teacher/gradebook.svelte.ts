import { withRoster } from '../../../classroom/table/attendance.ts';
import { answersOf, taughtLessons } from '../../../classroom/table/class-work.ts';
import { commonAssignment, markAll, replaysOf } from '../../../classroom/table/marking.ts';
import type { Replayed } from '../../../classroom/table/best-work.ts';
import { rowsOf } from '../../../classroom/table/rows.ts';
import type { ClassLesson, Marked } from '../../../classroom/table/standing.ts';
import { isBeingGraded } from '../../../classroom/table/status.ts';
import { reportKey } from '../../../classroom/uploads/report-keys.ts';
import { assignmentKey } from '../../../core/grading/assignment.ts';
import { isForAssignment } from '../../../core/grading/marks.ts';
import type { LanguageTag } from '../../../core/locale/languages.ts';
import { COURSE_TITLES, headOf } from '../../catalog/site-index.ts';
import { LIVE } from '../live/lazy.ts';
import { NO_HOMEWORK, roster } from './roster.svelte.ts';

export const replayed: Replayed = (report) => roster.replays.results.get(report) ?? {};

/** The class table's rows, columns and marks, derived from the teacher's files and the live class. */
export class Gradebook {
	readonly course = $derived(COURSE_TITLES.current?.course ?? []);
	readonly lessons: readonly ClassLesson[] = $derived.by(() =>
		this.course.map(({ id, languages }) => {
			const { title, steps } = headOf({ languages }, this.settings.lessonLanguage);
			return { id, title, steps };
		})
	);

	readonly known = $derived(roster.homework);
	/** The homework that the class has now, or else the one that has ended last. */
	readonly latest = $derived(this.known.at(0));
	/** The assignment that most files name, unless the teacher has set it on this page. */
	readonly inFiles = $derived.by(() => {
		const earlier = this.known.slice(1);
		const assignment = commonAssignment(
			roster.reports.filter((file) => !earlier.some((one) => isForAssignment(one, file)))
		);
		return this.latest && isForAssignment(this.latest, { assignment }) ? undefined : assignment;
	});
	/** The assignment that's being graded. */
	readonly assignment = $derived.by(() => {
		if (roster.viewed === NO_HOMEWORK && !roster.plan.due) return undefined;
		const viewed = this.known.find((one) => assignmentKey(one) === roster.viewed);
		return viewed ?? (roster.isByFiles ? (this.inFiles ?? this.latest) : (this.latest ?? this.inFiles));
	});
	readonly key = $derived(this.assignment && assignmentKey(this.assignment));

	private readonly unmatched = $derived(
		rowsOf(
			{ reports: [...roster.reports, ...(LIVE.loaded?.teaching.reportsFor(this.key) ?? [])], refused: roster.refused },
			this.assignment,
			roster.decisions
		)
	);
	/** The rows with the roster's names and numbers, and who's missing. */
	readonly table = $derived({ ...this.unmatched, ...withRoster(roster.listed, this.unmatched.rows) });
	/** The student numbers that learners have entered. */
	readonly numbers = $derived(this.unmatched.rows.flatMap(({ number }) => number ?? []));
	/** Each learner's progress, with their quiz answers. */
	readonly answers = $derived(this.table.rows.map(answersOf));
	/** The assignment's lessons, or else the class's. If it lists none, these are all lessons that anybody has started. */
	readonly shown = $derived.by(() => {
		const chosen = this.lessonsWith((this.assignment ?? roster.plan).lessons);
		return chosen.length > 0
			? chosen
			: this.lessons.filter(({ id }) => this.answers.some((one) => one.lessons[id] || one.at?.lesson === id));
	});
	/** The lessons from class that the table shows before the assignment's. */
	readonly taught = $derived(
		this.lessonsWith(
			taughtLessons(
				this.assignment,
				this.course.map(({ id }) => id),
				this.table.rows
			)
		).filter((lesson) => !this.shown.includes(lesson))
	);
	readonly replays = $derived(this.assignment ? replaysOf(this.assignment, this.shown, this.table.rows, replayed) : []);
	/** The graded rows. A row has no points until its recordings have been replayed. */
	readonly standings = $derived.by(() => {
		const { assignment, shown, taught, known, replays, table } = this;
		const waiting = new Set(
			replays.filter(({ report, lesson }) => !replayed(report)[lesson]).map(({ report }) => report)
		);
		return markAll(assignment, shown, table.rows, replayed, { taught, known, waiting }).map(reuseIfUnchanged);
	});
	/** True while hand-ins are being loaded or replayed. */
	readonly isGrading = $derived(roster.replays.progress !== undefined || this.standings.some(isBeingGraded));

	constructor(private readonly settings: { readonly lessonLanguage: LanguageTag }) {}

	/** Returns the lessons with these IDs, leaving out any that the site doesn't have. */
	lessonsWith(ids: readonly string[]): ClassLesson[] {
		return ids.flatMap((id) => this.lessons.find((lesson) => lesson.id === id) ?? []);
	}
}

const rowCache = new WeakMap<Marked['report'], { marked: Marked; text: string }>();

/**
 * Returns the previous object for a row whose content is unchanged, so that the row isn't rendered again as other
 * marks arrive.
 */
function reuseIfUnchanged(marked: Marked): Marked {
	const { report, row } = marked;
	const text = JSON.stringify({
		...marked,
		report: 0,
		better: marked.better.map((file) => file && reportKey(file)),
		row: {
			...row,
			report: 0,
			others: row.others.map(reportKey),
			ownFiles: 0,
			sources: [...row.sources].map(([lesson, file]) => [lesson, reportKey(file)]),
			sinceCorrection: row.sinceCorrection.map(reportKey)
		}
	});
	if (rowCache.get(report)?.text !== text) rowCache.set(report, { marked, text });
	return rowCache.get(report)!.marked;
}
