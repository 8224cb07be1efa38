import { hasSameHomework, readPlan } from '../../../classroom/class-plan.ts';
import { earlierLinks } from '../../../classroom/homework-list.ts';
import { isStringArray } from '../../../classroom/progress/progress.ts';
import { assignmentKey } from '../../../core/grading/assignment.ts';
import { COURSE_TITLES } from '../../catalog/site-index.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { loadValue, saveValue } from '../../storage/storage.ts';
import { assignmentProgress, stepsIn, unsentSteps } from '../learner/assignment-progress.ts';
import { sendProgress } from '../learner/save-progress.ts';
import { updateLearner } from '../learner/switch-learner.ts';

const savedUnsent = (): string[] => loadValue('live-unsent', isStringArray) ?? [];

/** The pause before a hand-in that hasn't arrived is sent again, in ms. */
const RETRY_MS = 5000;

/** Gives a learner who has joined a live class its current lessons and homework, and hands in the finished ones. */
export class LiveHomework {
	/** What the teacher has just done to the homework, until the learner dismisses it. */
	news = $state<'changed' | 'ended' | undefined>();
	/** The links of homework that ended before the learner had handed in all their work. */
	unsent = $state.raw(savedUnsent());

	private readonly work = $derived.by(() => assignmentProgress(this.app));
	/** The key of the current assignment, if the learner has steps in it that they haven't handed in. */
	readonly unsentIn = $derived.by(() =>
		unsentSteps(this.app, this.work) > 0 ? assignmentKey(this.app.course.assignment!) : undefined
	);
	/** The steps of the last hand-in that has failed or is under way, and when to send the same steps again. */
	private attempt = { steps: '', retryAt: 0 };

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

	/** Hands the homework in if a finished lesson has steps that the teacher's computer lacks. */
	async handInFinished(): Promise<void> {
		const finished = this.work.filter(({ isFinished }) => isFinished);
		if (unsentSteps(this.app, finished) === 0) return;
		const steps = [this.unsentIn, ...stepsIn(finished)].join();
		if (steps === this.attempt.steps && performance.now() < this.attempt.retryAt) return;
		const attempt = (this.attempt = { steps, retryAt: Infinity });
		const failure = await sendProgress(this.app);
		// A file that has been refused or cancelled stays unsent, and "Hand in" tells the learner why.
		if (!failure || failure === 'lost' || failure === 'unsaved') attempt.retryAt = performance.now() + RETRY_MS;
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
