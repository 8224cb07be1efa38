import { readPlan } from '../../../classroom/class-plan.ts';
import type { AppState } from '../../page/state/app-state.svelte.ts';
import { saveValue, loadValue, storage } from '../../work/storage/storage.ts';
import { joinedClass } from './joined.ts';
import { LearnerLine, type Trouble } from './line.ts';
import { liveClass } from './parts.ts';
import type { ClassStatus, Offer, Step, Work } from '../../../classroom/live-protocol.ts';

/**
 * Number of consecutive failures to tolerate before showing an error. A notice for every lost request would make the
 * page jump.
 */
const QUIET_FAILURES = 2;

const isStep = (value: unknown): value is Step => typeof (value as Partial<Step> | null)?.step === 'string';

/** The learner's side of a live class. */
export class Attending {
	news = $state.raw<ClassStatus | undefined>();
	trouble = $state<Trouble | undefined>();
	/** The learner's access key for this class, or '' before joining. No learner data is sent without a key. */
	readonly key = $derived.by(() => joinedClass(this.app.course.learner)?.key ?? '');
	/** Timestamp of the last step invitation that the learner accepted or dismissed. */
	private answered = $state(storage.read('live-offer'));
	/** The step that this tab showed at the previous poll, as JSON. */
	private shown = '';

	constructor(private readonly app: AppState) {}

	get offer(): Offer | undefined {
		const offer = this.news?.offer;
		return String(offer?.madeAt) === this.answered ? undefined : offer;
	}

	/**
	 * The step open in this tab, or null if there is none. Lessons from other sites also give null, to keep them private.
	 */
	get step(): Step | null {
		const { router, lessonNav, course } = this.app;
		const { lesson } = lessonNav;
		if (router.route.page !== 'lesson' || !lesson || !course.lessons.some(({ id }) => id === lesson.id)) return null;
		return { lesson: lesson.id, step: lesson.steps[lessonNav.step]?.id ?? '' };
	}

	closeOffer(): void {
		this.answered = String(this.news?.offer?.madeAt);
		storage.write('live-offer', this.answered);
	}

	/** Starts polling the class server. Returns a function that stops polling. */
	follow(key: string): () => void {
		const line = new LearnerLine(`live/${liveClass}/`, key, () => (key ? this.work() : undefined));
		let failures = 0;
		const stop = line.start(() => {
			failures = line.trouble ? failures + 1 : 0;
			this.trouble = failures > QUIET_FAILURES ? line.trouble : undefined;
			this.news = line.news ?? this.news;
			if (key && line.news) this.takePlan(line.news.plan);
		});
		// Send pending work when visibility changes, because the page may be closing.
		const send = (): void => void line.tick();
		document.addEventListener('visibilitychange', send);
		return () => {
			stop();
			document.removeEventListener('visibilitychange', send);
		};
	}

	private work(): Work {
		const { course, saving } = this.app;
		const { id, name, number } = course.learner!;
		// Share the step through storage, so that all tabs report the step of the most recently used tab.
		const shown = JSON.stringify(this.step);
		if (shown !== this.shown || document.hasFocus()) storage.write('live-step', shown);
		this.shown = shown;
		return {
			id,
			name,
			...(number && { number }),
			at: loadValue('live-step', isStep) ?? null,
			lessons: saving.allProgress.all()
		};
	}

	/**
	 * Applies the teacher's updated class plan, unless an assignment is involved. Assignments change the lessons'
	 * machines, so the learner chooses when to switch.
	 */
	private takePlan(plan: string): void {
		const { course } = this.app;
		const learner = course.learner!;
		if (plan === learner.plan || readPlan(plan)?.due || course.assignment) return;
		course.learner = { ...learner, plan };
		saveValue('learner', course.learner);
	}
}
