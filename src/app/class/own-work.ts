// An assignment as the learner's page sees it. Only the teacher's replay gives the mark.
import { assignmentKey } from '../../core/grading/assignment.ts';
import { pointsFor } from '../../core/grading/marks.ts';
import { headOf } from '../course/catalog/site-index.ts';
import type { Learner } from '../work/progress/learner.ts';
import { recordedSteps } from '../work/saving/attempts.ts';
import type { AppContext } from '../page/state/app-context.ts';
import { joinedClass } from './live/joined.ts';

interface LessonWork {
	id: string;
	title: string;
	/** How many steps it has. */
	of: number;
	/** IDs of the steps that have a recording, and of those whose solution was seen. */
	recorded: string[];
	assisted: string[];
	points: number;
	/** Doing it again would give more points. */
	hasGaps: boolean;
}

/** For each lesson of the assignment, once the course's titles have been loaded. */
export function ownWork({ course, saving, settings }: AppContext): LessonWork[] {
	// It's replaced whenever the open lesson is stored.
	void saving.progress;
	const progress = saving.allProgress.all();
	return course.entries.flatMap(({ id, languages }) => {
		const seed = course.seedOf(id);
		if (seed === undefined) return [];
		const { title, steps } = headOf({ languages }, settings.language);
		const kept = recordedSteps(saving.worlds, id, seed);
		const { done = [], skipped = [], assisted = [], step: left } = progress[id] ?? {};
		const recorded = steps
			.filter(({ id, was = [] }) => [id, ...was].some((step) => kept.includes(step)))
			.map(({ id }) => id);
		const points = pointsFor(recorded.filter((step) => !assisted.includes(step)).length, steps.length);
		const at = steps.findIndex(({ id }) => id === left);
		const passed = steps.filter(({ id }, i) => i < at || done.includes(id) || skipped.includes(id));
		const hasGaps = passed.some(({ id }) => !recorded.includes(id) && !assisted.includes(id));
		return { id, title, of: steps.length, recorded, assisted, points, hasGaps };
	});
}

export const stepsIn = (work: readonly LessonWork[]): string[] =>
	work.flatMap(({ id, recorded }) => recorded.map((step) => `${id}/${step}`));

export function lastHandIn({ course: { learner, assignment } }: AppContext): Learner['handedIn'] {
	return assignment && learner?.handedIn?.assignment === assignmentKey(assignment) ? learner.handedIn : undefined;
}

/** How many recorded steps haven't been handed in. In a live class, saving a file isn't enough. */
export function unsentSteps(app: AppContext): number {
	const last = lastHandIn(app);
	const sent = last?.to === joinedClass(app.course.learner)?.class ? last?.steps : [];
	return stepsIn(ownWork(app)).filter((step) => !sent?.includes(step)).length;
}
