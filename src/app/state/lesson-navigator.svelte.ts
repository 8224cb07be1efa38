import type { EraId } from '../../core/era/era.ts';
import { lessonRecording } from '../../core/lesson/run/lesson-recording.ts';
import type { Lesson, Step } from '../../core/lesson/lesson-types.ts';
import type { SeenEvent } from '../../core/view/cluster.ts';
import type { Recording } from '../../core/world/recording.ts';
import { AUTOPLAY, OWN_WORK } from '../simulation/autoplay/lazy.ts';
import type { Session } from '../simulation/session/session.svelte.ts';
import { PRACTICE_STEP } from '../routing/route.ts';
import { Guide } from './guide.svelte.ts';
import type { Router } from './router.svelte.ts';
import type { Workspace } from './workspace.svelte.ts';

/** Callbacks for navigation between a lesson's steps. */
export interface NavigationListener {
	/** Called when the learner requests a different step. */
	leaves(): void;
	/**
	 * Called before `steps` are autoplayed.
	 * @returns whether the learner agrees, or undefined if no confirmation is needed
	 */
	skips?(lesson: Lesson, steps: readonly Step[]): Promise<boolean> | undefined;
	/** Returns true if Next leads through side trips, as it does in classes and posts. */
	takesSideTrips?(): boolean;
	/** Called when navigation to the requested step has finished. */
	arrived(): void;
	/** Called when `steps` are reset so that they can be done again. */
	reopened(lesson: Lesson, steps: readonly string[]): void;
	/** Called when a skipped step couldn't be finished, so that the cluster had to be restarted. */
	restarted(): void;
}

/** Switches back to the branch from before a restart. Undefined if none was made. */
export type WayBack = (() => Promise<void>) | undefined;

/** A lesson's film, which is shown instead of a session. Implemented in course/watch. */
export interface Watching {
	readonly playback: Pick<Session['playback'], 'play' | 'pause' | 'setSpeed'>;
	/** The virtual time of the cluster that's shown, in ms. */
	readonly now: number;
	/** Called with the events that the film has just passed. */
	onEvents: (events: readonly SeenEvent[]) => void;
	/** Returns the command and the output that are shown, if they're that machine's. */
	screen(machine: string | undefined): string;
	snapshot(): unknown;
	/** Returns the recording of the cluster that's shown, unless the film couldn't be made. */
	recording(): Recording | undefined;
	goTo(index: number): void;
	/** Ends the film, and makes the cluster that's shown the learner's. */
	takeOver(): Promise<void>;
	/** Ends the film, and leaves it to the caller to start the learner's session. */
	release(): void;
	close(): void;
}

/** Holds the open lesson and navigates between its steps. */
export class LessonNavigator {
	lesson = $state.raw<Lesson | undefined>();
	/** The lesson's session. The same object is reused for the next lesson. */
	session = $state.raw<Session | undefined>();
	/** The index of the displayed step. */
	step = $state(0);
	/** True while a skipped step's commands are being autoplayed. */
	isSkipping = $state(false);
	/** Set while the lesson's film is shown instead of its session. */
	watch = $state.raw<Watching | undefined>();
	/** The ID of the request for help whose cluster the teacher has opened. That session isn't saved. */
	helpRequest = $state<string | undefined>();
	/** The indexes of the steps that a practice session asks, in order. */
	practised = $state.raw<readonly number[]>([]);
	/** The index of the step that the learner has requested. */
	targetStep = 0;
	/** The learner's progress through the current step. */
	readonly guide = new Guide(this);
	/** False for a real swarm, which supports neither rewinding nor autoplay. */
	readonly isSimulated: boolean = true;
	private isNavigating = false;
	/** Set during `inOneStep`, with the change to the browser's history that is due afterwards. */
	private held: { lesson: string; entry?: 'push' | 'replace' } | undefined;

	constructor(
		private readonly router: Pick<Router, 'route' | 'write'>,
		protected readonly workspace: Pick<Workspace, 'diagram'>,
		private readonly listener: NavigationListener
	) {}

	/** True in a practice session, which is separate from the learner's progress and saved sessions. */
	get isPractice(): boolean {
		return !!this.session?.notes.practice.since;
	}

	/** The indexes of the steps that Next leads through. Side trips are passed over, unless the learner is on one. */
	get route(): readonly number[] {
		if (this.isPractice) return this.practised;
		const steps = this.lesson?.steps ?? [];
		const takesAll = !this.isSimulated || (this.listener.takesSideTrips?.() ?? true);
		const isOnTrip = (index: number): boolean =>
			steps.slice(Math.min(index, this.step), Math.max(index, this.step) + 1).every(({ isSideTrip }) => isSideTrip);
		return [...steps.keys()].filter((index) => takesAll || !steps[index]!.isSideTrip || isOnTrip(index));
	}

	/** The index of the step that Next leads to, or undefined in the last one. */
	get nextIndex(): number | undefined {
		return this.route.find((index) => index > this.step);
	}

	/** The index of the step that Back leads to. A side trip only counts if the learner has been there. */
	get previousIndex(): number {
		const states = this.session?.facts.presentLesson?.steps;
		const isOwn = (index: number): boolean =>
			!!states?.[index]?.visited && !this.session?.notes.played[states[index].id];
		return this.lesson?.steps.findLastIndex((_, i) => i < this.step && (this.route.includes(i) || isOwn(i))) ?? -1;
	}

	/** True in the step with which the lesson ends for this learner. */
	get isAtLastStep(): boolean {
		return this.isPractice ? this.step === (this.lesson?.steps.length ?? 0) - 1 : this.nextIndex === undefined;
	}

	/** The running cluster's Docker version if it differs from the lesson's, otherwise undefined. */
	get otherEra(): EraId | undefined {
		const { lesson } = this;
		const initial = this.session?.initial?.recording;
		return this.isSimulated && initial?.lesson === lesson?.id && initial?.era !== lesson?.era
			? initial?.era
			: undefined;
	}

	/**
	 * Navigates to a step. Unfinished steps before it are autoplayed, and count as skipped. A call during navigation
	 * changes the target.
	 * @param isOfferDeclined true to leave the current step without running the actions that it offers
	 */
	async goToStep(index: number, isOfferDeclined = false): Promise<void> {
		const { lesson, session } = this;
		if (!lesson?.steps[index] || !session) return;
		if (this.watch) return this.watch.goTo(index);
		// Each practice step gets new machines, so the steps in between needn't play in the learner's terminals.
		if (this.isPractice && index !== this.step) {
			if (!this.guide.isDone) session.notes.skipped[this.guide.step.id] = true;
			await this.playTo(index);
			// Save the new step before the learner types, or a reload would bring back the previous one.
			if (this.isPractice && this.lesson?.id === lesson.id) session.changed();
			return;
		}
		this.targetStep = index;
		if (this.isNavigating || session.phase === 'starting') return;
		this.isNavigating = true;
		if (index !== this.step) this.listener.leaves();
		const isOpen = (): boolean => this.lesson?.id === lesson.id && this.session === session;
		try {
			// Before finishing a step, wait for any pending Undo and return to the present.
			if (session.time.isChanging) await session.time.branchIfInPast();
			if (session.facts.pastView) await session.time.toNow();
			let agreed = this.step;
			while (isOpen() && this.step !== this.targetStep) {
				const confirmation =
					this.targetStep > agreed && this.listener.skips?.(lesson, this.stepsToPlay(lesson, session));
				agreed = this.targetStep;
				if (confirmation) {
					if (!(await confirmation) && isOpen()) this.showStep((this.targetStep = this.step), 'replace');
					continue;
				}
				const { isDone, undone, offered } = this.guide;
				const isDeclined = isOfferDeclined && this.targetStep === index;
				const runsOffer = offered.length > 0 && !isDeclined;
				this.isSkipping = this.targetStep > this.step && (!isDone || undone.length > 0 || runsOffer);
				if (this.targetStep < this.step) {
					// A side trip that was passed over needs the machines as they were then.
					const isPassedOver =
						lesson.steps[this.targetStep]!.isSideTrip && !session.facts.presentLesson?.steps[this.targetStep]?.visited;
					if (isPassedOver && this.isSimulated) await this.restart(this.targetStep);
					else this.showStep(this.targetStep, 'push');
					continue;
				}
				const playing = await AUTOPLAY.request().catch(() => undefined);
				if (!playing || !isOpen()) return;
				const next = this.route.includes(this.targetStep) ? this.nextIndex! : this.step + 1;
				const finish = async (): Promise<void> => {
					const copyReplaced = this.isSkipping ? await this.readOwnFiles() : undefined;
					if (await playing.finishStep(session, lesson, this.step, isDeclined)) {
						// Enter the next step first, because a copy is offered in the step in which it was saved.
						this.showStep(next, 'push');
						await copyReplaced?.();
					} else if (isOpen()) {
						await this.restart(this.targetStep, copyReplaced);
						this.listener.restarted();
					}
				};
				await (this.isSkipping ? this.inOneStep(finish) : finish());
			}
		} finally {
			this.isNavigating = this.isSkipping = false;
		}
		if (isOpen()) this.listener.arrived();
	}

	/** Returns the unfinished steps from the current step up to, but excluding, the requested one. */
	private stepsToPlay({ steps }: Lesson, { facts }: Session): Step[] {
		return steps.filter((_, i) => i >= this.step && i < this.targetStep && !facts.presentLesson?.steps[i]?.done);
	}

	/**
	 * Restarts the lesson and autoplays the steps before `index`. The remaining steps are reset.
	 * @param era the Docker version, by default the lesson's
	 */
	async playTo(index: number, era?: EraId): Promise<void> {
		const { lesson, session } = this;
		if (!lesson || !session) return;
		this.watch?.release();
		this.reopen(lesson, session, index);
		await this.startAt(lesson, session, index, era);
	}

	/** Forgets the answers and hints of the steps from `index` on. */
	private reopen(lesson: Lesson, { notes }: Session, index: number): void {
		const again = lesson.steps.slice(index).map(({ id }) => id);
		for (const step of again) notes.resetStep(step);
		if (!this.isPractice) this.listener.reopened(lesson, again);
	}

	/**
	 * Runs a change that takes the learner's files along to another time or step. Storage and the URL only follow once
	 * it's complete, so that a reload finds either the old session or the new one.
	 */
	async inOneStep<T>(change: () => Promise<T>): Promise<T> {
		const { lesson, session } = this;
		if (!lesson || !session || this.held?.lesson === lesson.id) return change();
		const held: typeof this.held = (this.held = { lesson: lesson.id });
		try {
			return await session.inOneStep(change);
		} finally {
			if (this.held === held) this.held = undefined;
			if (held.entry && this.lesson?.id === lesson.id && !this.watch) this.writeAddress(held.entry);
		}
	}

	/** Reads the files that the learner wrote, and returns a function that copies those that have been replaced since. */
	private async readOwnFiles(): Promise<() => Promise<void>> {
		const { lesson, session } = this;
		if (!lesson || !session?.isTouched || this.watch) return () => Promise.resolve();
		const { ownFiles, copyReplaced } = await OWN_WORK.request();
		const files = await ownFiles(session);
		return () => copyReplaced(session, lesson, files);
	}

	/** Returns to the learner's own start of the current step, and preserves their work since then as a branch. */
	async restartStep(): Promise<WayBack> {
		const { lesson, session, step } = this;
		if (!lesson || !session || step === 0 || this.isPractice || this.watch) return this.restart(step);
		const { time, notes } = session;
		const wayBack = this.wayBackTo(session, time.branches.current.id);
		const { rewindStep } = await OWN_WORK.request();
		return this.inOneStep(async () => {
			const isRewound = await rewindStep(session, lesson, step);
			if (this.lesson !== lesson) return undefined;
			// Clusters that several labs share can't be rewound.
			if (!isRewound) return this.restart(step);
			const { clicks } = notes;
			this.reopen(lesson, session, step);
			notes.clicks = clicks;
			this.showStep(step, 'replace');
			return wayBack();
		});
	}

	/** Saves the lesson's step and answers. Call the result after leaving the branch, to get the function that restores them. */
	private wayBackTo({ time, notes }: Session, branch: number): () => WayBack {
		const { step } = this;
		const savedNotes = notes.serialize();
		return () => {
			const left = time.branches.others.find(({ id }) => id === branch);
			if (!left) return undefined;
			return () =>
				this.inOneStep(async () => {
					if (!time.branches.others.includes(left)) return;
					await time.switchTo(left);
					notes.deserialize(savedNotes);
					this.targetStep = step;
					this.showStep(step, 'replace');
				});
		};
	}

	/**
	 * Like `playTo`, but keeps the cluster's Docker version, and preserves the learner's work as a branch and as copies of
	 * their files.
	 * @param copyEarlier the result of `readOwnFiles`, if a solution may have changed the files since
	 */
	async restart(index: number, copyEarlier?: () => Promise<void>): Promise<WayBack> {
		const { lesson, session } = this;
		if (!lesson || !session) return undefined;
		const { time } = session;
		const { branches } = time;
		return this.inOneStep(async () => {
			const copyReplaced = copyEarlier ?? (await this.readOwnFiles());
			// Branches must share a seed, so a shared session with a different seed can't be preserved.
			const hasWork = session.isTouched || branches.others.length > 0;
			const isKept = this.isSimulated && hasWork && session.initial?.recording.seed === lesson.seed;
			const present = isKept ? await time.present() : undefined;
			const { current, others } = branches;
			const wayBack = this.wayBackTo(session, current.id);
			const playing = this.playTo(index, this.otherEra);
			if (present) {
				// Restore the branches, which the restart has cleared.
				Object.assign(branches, { current, others });
				branches.begin({ t: 0, seq: 0 }, branches.leave(present));
			}
			await playing;
			await copyReplaced();
			// New machines alone aren't worth saving, but their branches are.
			if (present && this.lesson?.id === lesson.id) session.changed();
			return present && wayBack();
		});
	}

	/** Like `playTo`, but keeps the learner's answers. Used when a lesson is opened. */
	async startAt(lesson: Lesson, session: Session, index: number, era = lesson.era): Promise<void> {
		this.step = this.targetStep = index;
		for (const step of lesson.steps.slice(0, index)) session.notes.played[step.id] = true;
		const recording = { ...lessonRecording(lesson), era };
		await session.start(recording, { lesson, step: index });
		if (this.lesson?.id !== lesson.id || !session.hasStartedFrom(recording)) return;
		this.showStep(index, 'replace');
		if (index > 0) await (await AUTOPLAY.request()).restoreEnvironment(session, lesson, index);
		if (this.targetStep !== this.step) await this.goToStep(this.targetStep);
	}

	/**
	 * Shows a step without autoplaying anything.
	 * @param entry how to update the browser's history. Omit it if the URL is already correct.
	 */
	showStep(index: number, entry?: 'push' | 'replace'): void {
		const { lesson, workspace } = this;
		const step = lesson?.steps[index];
		if (!lesson || !step) return;
		workspace.diagram.enterStep(step.view !== undefined);
		this.step = index;
		this.guide.enter();
		this.session?.enterStep(index);
		if (!entry) return;
		if (this.held?.lesson === lesson.id) this.held.entry ??= entry;
		else this.writeAddress(entry);
	}

	private writeAddress(entry: 'push' | 'replace'): void {
		const { lesson, router } = this;
		const step = lesson?.steps[this.step];
		// Leave the URL alone if the learner has navigated to another page in the meantime, or if it names a request.
		if (!lesson || !step || this.helpRequest || router.route.page !== 'lesson') return;
		const id = this.isPractice ? PRACTICE_STEP : step.id;
		router.write({ page: 'lesson', lesson: lesson.id, step: id }, entry);
	}

	/** Replaces the open lesson with its author's edited version, and restarts it at the current step. */
	async applyEdit(lesson: Lesson): Promise<void> {
		const open = this.lesson;
		if (open?.id !== lesson.id || open.language !== lesson.language) return;
		const step = lesson.steps.findIndex(({ id }) => id === open.steps[this.step]?.id);
		this.lesson = lesson;
		await this.playTo(Math.max(0, step));
	}
}
