import type { AppState } from '../../state/app-state.svelte.ts';
import { loadValue, saveValue, storage } from '../../storage/storage.ts';
import { joinedClass } from './joined.ts';
import { setClassClock } from './class-clock.svelte.ts';
import { LearnerClient, type HelpState, type RequestFailure } from './client.ts';
import { liveClass } from './lazy.ts';
import { LiveHomework } from './live-homework.svelte.ts';
import { openGoalOf } from './open-goal.ts';
import {
	voteKey,
	type ClassStatus,
	type Offer,
	type Poll,
	type Step,
	type Work
} from '../../../classroom/live-protocol.ts';
import { isVotes } from '../../../classroom/votes.ts';

/**
 * Number of consecutive failures to tolerate before showing an error. A notice for every lost request would make the
 * page jump.
 */
const TOLERATED_FAILURES = 2;

const isStep = (value: unknown): value is Step & Pick<Work, 'goal'> =>
	typeof (value as Partial<Step> | null)?.step === 'string';

const VOTES = `votes.${liveClass}`;
const savedVotes = (): Record<string, number> => loadValue(VOTES, isVotes) ?? {};

/** The learner's side of a live class. */
export class LiveLearner {
	news = $state.raw<ClassStatus | undefined>();
	failure = $state<RequestFailure | undefined>();
	help = $state<HelpState | undefined>();
	/** The learner's choices in the projector's polls. They're saved, so that a reload or a lost connection loses none. */
	votes = $state.raw<Readonly<Record<string, number>>>({});
	/** The learner's access key for this class, or '' before joining. No learner data is sent without a key. */
	readonly key = $derived.by(() => joinedClass(this.app.course.learner)?.key ?? '');
	/** Timestamp of the last step invitation that the learner accepted or dismissed. */
	private closedOfferAt = $state(storage.read('live-offer'));
	/** The step and the open goal that this tab showed at the previous poll, as JSON. */
	private lastStep = '';
	private client: LearnerClient | undefined;

	readonly homework: LiveHomework;

	constructor(private readonly app: AppState) {
		this.homework = new LiveHomework(app);
	}

	get offer(): Offer | undefined {
		const offer = this.news?.offer;
		return String(offer?.madeAt) === this.closedOfferAt ? undefined : offer;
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
		this.closedOfferAt = String(this.news?.offer?.madeAt);
		storage.write('live-offer', this.closedOfferAt);
	}

	vote(poll: Poll, choice: number): void {
		this.votes = { ...savedVotes(), [voteKey(poll)]: choice };
		saveValue(VOTES, this.votes);
	}

	/** Sends a request for help, or withdraws it if `file` is null. */
	setHelp(file: string | null): void {
		this.client?.setHelp(file);
		this.help = this.client?.help;
	}

	/** Hides the message about a request for help that wasn't accepted. */
	dismissHelp(): void {
		if (this.client) this.client.helpFailure = undefined;
		this.help = this.client?.help;
	}

	/** Starts polling the class server. Returns a function that stops polling. */
	connect(key: string): () => void {
		const client = new LearnerClient(`live/${liveClass}/`, key, () => (key ? this.work() : undefined));
		this.client = client;
		let failures = 0;
		const stop = client.start(() => {
			failures = client.failure ? failures + 1 : 0;
			this.failure = failures > TOLERATED_FAILURES ? client.failure : undefined;
			// Only apply a new response, because another tab may already have a newer plan than this tab's last one.
			if (key && client.news && client.news !== this.news) this.homework.applyPlan(client.news.plan);
			if (key && !client.failure) void this.homework.handInFinished();
			if (client.news && client.news !== this.news) setClassClock(client.news.now);
			this.news = client.news ?? this.news;
			this.votes = savedVotes();
			this.help = client.help;
		});
		// Send pending work when visibility changes, because the page may be closing.
		const send = (): void => void client.tick();
		document.addEventListener('visibilitychange', send);
		return () => {
			stop();
			document.removeEventListener('visibilitychange', send);
		};
	}

	private work(): Work {
		const { course, saving, lessonNav } = this.app;
		const { id, name, number } = course.learner!;
		// Share the step through storage, so that all tabs report the step of the most recently used tab.
		const { step } = this;
		const shown = JSON.stringify(step && { ...step, goal: openGoalOf(lessonNav) });
		if (shown !== this.lastStep || document.hasFocus()) storage.write('live-step', shown);
		this.lastStep = shown;
		const last = loadValue('live-step', isStep);
		const votes = savedVotes();
		const unsent = this.homework.unsentIn;
		return {
			id,
			name,
			...(number && { number }),
			at: last ? { lesson: last.lesson, step: last.step } : null,
			...(last?.goal !== undefined && { goal: last.goal }),
			lessons: saving.allProgress.all(),
			...(Object.keys(votes).length > 0 && { votes }),
			...(unsent && { unsent })
		};
	}
}
