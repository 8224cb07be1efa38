// Estimates assignment points for the learner's page. The actual mark comes from replaying the recordings on the
// teacher's side.
import type { Progress } from '../../../classroom/progress/progress.ts';
import { assignedSeed, assignmentKey, type Assignment } from '../../../core/grading/assignment.ts';
import { pointsFor } from '../../../core/grading/marks.ts';
import { renamedStepId } from '../../../core/lesson/step-ids.ts';
import { headOf } from '../../catalog/site-index.ts';
import type { Learner } from '../../storage/progress/learner.ts';
import { withoutEarlierSolutions } from '../../storage/progress/seen-solutions.ts';
import { recordedSteps } from '../../work/saving/attempts.ts';
import type { AppContext } from '../../state/app-context.ts';
import { joinedClass } from '../live/joined.ts';

interface LessonScore {
	id: string;
	title: string;
	/** Number of steps in the lesson. */
	of: number;
	/** IDs of the steps that have a recording. */
	recorded: string[];
	assisted: string[];
	points: number;
	/** True if the learner passed steps without recording them, so repeating the lesson would earn more points. */
	hasGaps: boolean;
	/** True once the last step is done or skipped. */
	isFinished: boolean;
}

/** Returns the learner's progress in all lessons, as it counts for an assignment. */
export function progressFor(
	{ course, saving }: Pick<AppContext, 'course' | 'saving'>,
	assignment: Assignment | undefined
): Record<string, Progress> {
	const all = saving.allProgress.all();
	if (!assignment?.startsFresh) return all;
	for (const [id, progress] of Object.entries(all).filter(([id]) => assignment.lessons.includes(id))) {
		const seed = assignedSeed(assignment, course.learner!.name, id);
		all[id] = withoutEarlierSolutions(progress, { id, steps: course.stepsOf(id) }, seed);
	}
	return all;
}

/**
 * Returns the learner's progress in each lesson of the assignment. The result is empty until the course's titles have
 * loaded.
 */
export function assignmentProgress({ course, saving, settings }: AppContext): LessonScore[] {
	// Track `saving.progress` as a dependency, because it changes whenever the open lesson is saved.
	void saving.progress;
	const progress = progressFor({ course, saving }, course.assignment);
	return course.entries.flatMap(({ id, languages }) => {
		const seed = course.seedOf(id);
		if (seed === undefined) return [];
		const { title, steps } = headOf({ languages }, settings.lessonLanguage);
		const kept = recordedSteps(saving.worlds, id, seed).map((step) => renamedStepId(steps, step));
		const { done = [], skipped = [], assisted = [], step: left } = progress[id] ?? {};
		const recorded = steps.map(({ id }) => id).filter((id) => kept.includes(id));
		const points = pointsFor(recorded.filter((step) => !assisted.includes(step)).length, steps.length);
		const at = steps.findIndex(({ id }) => id === left);
		const passed = steps.filter(({ id }, i) => i < at || done.includes(id) || skipped.includes(id));
		const hasGaps = passed.some(({ id }) => !recorded.includes(id) && !assisted.includes(id));
		const isFinished = [...recorded, ...skipped].includes(steps.at(-1)!.id);
		return { id, title, of: steps.length, recorded, assisted, points, hasGaps, isFinished };
	});
}

export const stepsIn = (work: readonly LessonScore[]): string[] =>
	work.flatMap(({ id, recorded }) => recorded.map((step) => `${id}/${step}`));

export function lastHandIn({ course: { learner, assignment } }: AppContext): Learner['handedIn'] {
	return assignment && learner?.handedIn?.assignment === assignmentKey(assignment) ? learner.handedIn : undefined;
}

/**
 * Counts the recorded steps that haven't been handed in. In a live class, only an upload to the server counts as
 * handing in.
 */
export function unsentSteps(app: AppContext, work = assignmentProgress(app)): number {
	const last = lastHandIn(app);
	const sent = last?.to === joinedClass(app.course.learner)?.class ? last?.steps : [];
	return stepsIn(work).filter((step) => !sent?.includes(step)).length;
}
