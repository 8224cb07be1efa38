import type { Upload } from '../../classroom/live-protocol.ts';
import { repeatsClaims } from '../../classroom/progress/recorded-work.ts';
import { sortByClaims, stepsIn } from '../../classroom/table/sources.ts';
import type { Report } from '../../classroom/uploads/report.ts';
import { handInReports } from '../../classroom/uploads/seat-report.ts';
import type { Assignment } from '../../core/grading/assignment.ts';

/**
 * How many of a learner's hand-ins are kept for each lesson. The server doesn't replay them, so the one that claims the
 * most may turn out to be worth less than the next.
 */
const FILES_PER_LESSON = 3;

/**
 * Returns the earlier files of one seat that may have the best work in a lesson.
 * @param earlier newest first
 * @param read returns a file's content
 */
export function stillNeeded(
	latest: Upload,
	earlier: readonly Upload[],
	read: (file: Upload) => string,
	assignment: Assignment
): Upload[] {
	if (earlier.length === 0) return [];
	const uploads = new Map(
		[latest, ...earlier].flatMap((file) =>
			handInReports(read(file)).map((report): [Report, Upload] => [{ ...report, savedAt: file.savedAt }, file])
		)
	);
	const intact = [...uploads.keys()].filter(({ state }) => state === 'intact');
	const needed = assignment.lessons.flatMap((lesson) => {
		const isSameWork = (one: Report, other: Report): boolean =>
			repeatsClaims(one.attempts?.[lesson], other.attempts?.[lesson]);
		return sortByClaims(intact, lesson, assignment)
			.filter((file) => stepsIn(file, lesson).length > 0)
			.filter((file, i, all) => !all.slice(0, i).some((above) => isSameWork(file, above) || isSameWork(above, file)))
			.slice(0, FILES_PER_LESSON)
			.map((file) => uploads.get(file));
	});
	return earlier.filter((file) => needed.includes(file));
}
