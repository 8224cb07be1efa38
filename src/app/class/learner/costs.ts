// Warns the learner before an action that costs points in an assignment.
import { pointsFor } from '../../../core/grading/marks.ts';
import type { Lesson, Step } from '../../../core/lesson/lesson-types.ts';
import { COURSE_TITLES } from '../../catalog/site-index.ts';
import type { AppContext } from '../../state/app-context.ts';
import { showConfirmDialog } from '../../ui/widgets/confirm-dialog.ts';
import { noteSeen } from '../../storage/progress/seen-solutions.ts';
import { assignmentProgress } from './assignment-progress.ts';
import { classTextsFor, requestTexts } from '../texts.ts';

/** Returns a warning about the points lost by autoplaying `steps`, or '' if no points are lost. */
export function playCost(app: AppContext, lesson: Lesson, steps: readonly Step[]): string {
	const work = assignmentProgress(app).find(({ id }) => id === lesson.id);
	const t = classTextsFor(app.settings.language)?.cost;
	if (!work || !t) return '';
	const { length } = steps.filter(({ id }) => !work.recorded.includes(id) && !work.assisted.includes(id));
	return length > 0 ? t.played(length, pointsFor(length, work.of)) : '';
}

export async function mayPlay(app: AppContext, lesson: Lesson, steps: readonly Step[]): Promise<boolean> {
	const [{ cost }] = await Promise.all([requestTexts(app.settings.language), COURSE_TITLES.request()]);
	const text = playCost(app, lesson, steps);
	return text === '' || showConfirmDialog({ ...cost.play, text });
}

/** Asks before the learner opens a solution in their homework, and notes it if they accept the cost. */
export async function maySee(app: AppContext, lesson: string, step: string): Promise<boolean> {
	const [{ cost }] = await Promise.all([requestTexts(app.settings.language), COURSE_TITLES.request()]);
	const work = assignmentProgress(app).find(({ id }) => id === lesson);
	const seed = app.course.seedOf(lesson);
	if (!work || seed === undefined || work.assisted.includes(step)) return true;
	const isAccepted = await showConfirmDialog({
		...cost.see,
		text: (work.recorded.includes(step) ? cost.seenAfter : cost.seen)(pointsFor(1, work.of))
	});
	if (isAccepted) noteSeen(lesson, seed, [step]);
	return isAccepted;
}
