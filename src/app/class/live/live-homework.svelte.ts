import { hasSameHomework, readPlan } from '../../../classroom/class-plan.ts';
import { earlierLinks } from '../../../classroom/homework-list.ts';
import { isStringArray } from '../../../classroom/progress/progress.ts';
import { COURSE_TITLES } from '../../catalog/site-index.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { loadValue, saveValue } from '../../storage/storage.ts';
import { unsentSteps } from '../learner/assignment-progress.ts';
import { updateLearner } from '../learner/switch-learner.ts';

const savedUnsent = (): string[] => loadValue('live-unsent', isStringArray) ?? [];

/** Gives a learner who has joined a live class its current lessons and homework. */
export class LiveHomework {
	/** What the teacher has just done to the homework, until the learner dismisses it. */
	news = $state<'changed' | 'ended' | undefined>();
	/** The links of homework that ended before the learner had handed in all their work. */
	unsent = $state.raw(savedUnsent());

	constructor(private readonly app: AppState) {}

	/** True if the open lesson has become homework since it was started, so it's running on the wrong machines. */
	get isLessonStale(): boolean {
		const { course, lessonNav, saving } = this.app;
		const { lesson, isPractice, watch, helpRequest } = lessonNav;
		if (!lesson || lesson.seedFixed || isPractice || watch || helpRequest) return false;
		return (course.seedOf(lesson.id) ?? lesson.seed) !== lesson.seed && !saving.lessonAutosaver?.isShared;
	}

	applyPlan(plan: string): void {
		const { app } = this;
		const before = app.course.learner?.plan;
		// `unsentSteps` needs the course's titles. If they're still loading, the next poll tries again.
		if (!before || plan === before || !COURSE_TITLES.current) return;
		app.saving.lessonAutosaver?.saveNow();
		this.setUnsent(earlierLinks([...(unsentSteps(app) > 0 ? [before] : []), ...savedUnsent()], plan));
		updateLearner(app, { plan });
		if (!hasSameHomework(readPlan(plan), readPlan(before))) this.news = app.course.assignment ? 'changed' : 'ended';
	}

	/** Saves and closes the open lesson, so that it starts on the homework's machines when it's opened again. */
	closeLesson(): void {
		this.app.saving.lessonAutosaver?.saveNow();
		this.app.lessonNav.lesson = undefined;
	}

	dismissUnsent(link: string): void {
		this.setUnsent(savedUnsent().filter((other) => other !== link));
	}

	private setUnsent(links: string[]): void {
		this.unsent = links;
		saveValue('live-unsent', links);
	}
}
