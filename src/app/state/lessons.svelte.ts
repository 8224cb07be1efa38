import { nearestWord } from '../../core/lesson/lesson-error.ts';
import type { Lesson, Step } from '../../core/lesson/lesson-types.ts';
import { withCurrentKeys } from '../../core/lesson/step-ids.ts';
import { entersStep } from '../../core/lesson/run/test-marks.ts';
import type { Recording } from '../../core/world/recording.ts';
import { findStep } from '../catalog/find-step.ts';
import { isEmbedded } from '../routing/address.ts';
import { isRemoteLesson } from '../routing/remote-lesson.ts';
import { PRACTICE_STEP } from '../routing/route.ts';
import { Lazy } from '../ui/loading/lazy.svelte.ts';
import { readUiState } from '../work/saving/ui-state.ts';
import { forgetShared, hasVariants, rememberTab, worldOfLesson } from '../work/saving/lesson-worlds.ts';
import { RECORDINGS } from '../work/saving/lazy.ts';
import type { Session } from '../simulation/session/session.svelte.ts';
import { saveValue, loadValue } from '../storage/storage.ts';
import type { AppContext } from './app-context.ts';
import { replay, type OpenOptions } from './replay.ts';

const PRACTICE = new Lazy(() => import('./practice.ts'));

const isText = (value: unknown): value is string => typeof value === 'string';

/** Opens lessons: from the start, from a saved session, or from a recording. */
export class Lessons {
	/** The index of the step that the "resume" notice offers, or undefined if that notice isn't shown. */
	resumeAt = $state<number | undefined>();

	/** The ID of the saved session for which another tab's copy was already offered, so that it's only offered once. */
	private otherTabOfferedFor: string | undefined;

	/** The ID of the lesson that is about to open without its saved session. */
	private startingOver: string | undefined;

	constructor(private readonly app: AppContext) {}

	/** Returns the ID of the most recently opened lesson. */
	last(): string | undefined {
		return loadValue('lesson', isText);
	}

	/** Opens the lesson and step named in a URL, or the closest matches if they don't exist. */
	async follow(name: string, stepName: string, isCurrent: () => boolean): Promise<void> {
		const { course, notices, router, saving, settings, views, lessonNav } = this.app;
		const ids = course.lessons.map(({ id }) => id);
		const asked = name || (this.last() ?? '');
		const id =
			ids.includes(asked) || isRemoteLesson(asked) ? asked : (nearestWord(asked, ids, asked.length / 2) ?? ids[0]);
		if (id === undefined) {
			if (name) notices.show(settings.t.step.noLessons);
			return router.follow({ page: 'start' });
		}
		if (stepName === PRACTICE_STEP) return (await PRACTICE.request()).openPractice(this.app, this, id, isCurrent);
		saveValue('lesson', id);
		// For an incident or project, a number in place of the step ID is the seed of a variant.
		const seed = /^\d{1,10}$/.test(stepName) && course.canVary(id) ? Number(stepName) : undefined;
		const isOther =
			lessonNav.lesson && hasVariants(lessonNav.lesson) && seed !== undefined && seed !== lessonNav.lesson.seed;
		const isOwn = !isOther && !lessonNav.isPractice && !lessonNav.watch;
		const known = lessonNav.lesson?.id === id && isOwn ? lessonNav.lesson : undefined;
		// If the lesson has saved sessions, load the recording parser in parallel, in case one is resumed.
		const recordings = !known && saving.worlds.of(id).length > 0 && RECORDINGS.request().catch(() => {});
		const language = settings.lessonLanguage;
		const lesson = known ?? (await course.load(id, language, seed));
		if (recordings) await recordings;
		if (!lesson) return;
		const { index, isNamed } = findStep(lesson, stepName);
		// Load the step's components first, because a block that appears late would shift the text below it.
		const modules = known ? [] : views.ofLesson(lesson, index);
		if (modules.length > 0) await Promise.allSettled(modules.map((module) => module.request()));
		const isJump = !known && index > 0 && isCurrent() && !this.canResume(lesson, index);
		const confirmation = isJump && this.confirmAutoplay(lesson, lesson.steps.slice(0, index));
		if (confirmation && !(await confirmation) && isCurrent()) return this.follow(id, '', isCurrent);
		if (!isCurrent()) return;
		// The reader may have chosen another language while the lesson was loading.
		if (settings.lessonLanguage !== language) return this.follow(name, stepName, isCurrent);
		// Dismiss any informational notice about the previous lesson.
		if (lessonNav.lesson && !known && notices.note?.tone === 'plain') notices.note = undefined;
		router.route = { page: 'lesson', lesson: id, step: stepName };
		this.app.leaveSandbox();
		if (name && id !== name) notices.show(settings.t.step.lessonGone(name, lesson.title));
		else if (stepName && !isNamed && !lesson.incident && !(lesson.project && seed))
			notices.show(settings.t.step.gone(stepName, lesson.steps[index]!.title));
		if (asked && id !== asked) this.app.offerOutdated(asked, undefined);
		const wanted = stepName === '' || (lesson.project && seed) ? undefined : index;
		await (known && lessonNav.session
			? this.returnTo(lessonNav.session, wanted)
			: this.begin(lesson, wanted, isCurrent, seed));
	}

	/** Returns true if a saved session leads to a step. One from before the lesson became homework has another seed, and doesn't. */
	private canResume(lesson: Lesson, index: number): boolean {
		const { worlds } = this.app.saving;
		const world = worldOfLesson(lesson, index, worlds);
		return world !== undefined && RECORDINGS.loaded?.loadSavedRecording(worlds, world)?.seed === lesson.seed;
	}

	/**
	 * Asks the learner to confirm autoplaying `steps`, because autoplayed steps earn no points in an assignment.
	 * @returns their decision, or undefined if no confirmation is needed
	 */
	confirmAutoplay(lesson: Lesson, steps: readonly Step[]): Promise<boolean> | undefined {
		const { app } = this;
		if (isEmbedded || steps.length === 0 || app.course.seedOf(lesson.id) === undefined) return undefined;
		return app.views.classwork.request().then(
			(module) => module.mayPlay(app, lesson, steps),
			() => false
		);
	}

	/**
	 * Resolves to true if a step's solution may be shown. In an assignment, the learner must first accept the loss of
	 * points.
	 */
	async maySee(lesson: string, step: string): Promise<boolean> {
		const { app } = this;
		if (app.course.seedOf(lesson) === undefined || app.lessonNav.isPractice) return true;
		return app.views.classwork.request().then(
			(module) => module.maySee(app, lesson, step),
			() => false
		);
	}

	/** Returns true if Watch may play a step. It mustn't give away a challenge, an incident or an assignment. */
	canWatch({ id, incident, steps }: Lesson, index: number): boolean {
		const { course, lessonNav, offersWatch } = this.app;
		if (lessonNav.helpRequest) return false;
		return offersWatch && lessonNav.isSimulated && !incident && !steps[index]?.challenge && course.canVary(id);
	}

	/** Opens a lesson at the step where the learner left off. */
	resume(id: string): void {
		const { router, saving, lessonNav } = this.app;
		if (lessonNav.lesson?.id === id && saving.lessonAutosaver?.isShared) return this.leaveShared();
		forgetShared(id, saving.worlds);
		const step = saving.allProgress.of(id)?.step ?? '';
		// If the lesson is still open, prefer its current step to the saved one.
		const here = lessonNav.lesson?.id === id ? lessonNav.lesson.steps[lessonNav.step]?.id : undefined;
		router.go({ page: 'lesson', lesson: id, step: here ?? step });
	}

	/**
	 * Resumes the lesson at `resumeAt`. Restores the saved session if there is one, and otherwise autoplays the earlier
	 * steps.
	 */
	async acceptResume(): Promise<void> {
		const { router, saving, lessonNav } = this.app;
		const at = this.resumeAt;
		this.resumeAt = undefined;
		const { lesson } = lessonNav;
		if (at === undefined || !lesson) return;
		const isCurrent = router.cancelPending();
		const world = worldOfLesson(lesson, at, saving.worlds);
		if (world) await RECORDINGS.request().catch(() => {});
		if (!this.canResume(lesson, at) && (await this.confirmAutoplay(lesson, lesson.steps.slice(0, at))) === false)
			return;
		if (!isCurrent()) return;
		if (!world || !(await this.continue(lesson, world, isCurrent))) await lessonNav.playTo(at);
		saving.saveProgress();
	}

	/** Restarts a lesson from its first step, in a new session. Completed steps stay marked as done. */
	async startOver(id: string): Promise<void> {
		const { course, notices, router, saving, settings, lessonNav } = this.app;
		const { lesson, session } = lessonNav;
		const isOpen = lesson?.id === id && session !== undefined && !lessonNav.isPractice;
		const steps = course.stepsOf(id).map((step) => step.id);
		saving.leave(saving.lessonAutosaver);
		const left = saving.worlds.of(id).find(({ isShared, outdated }) => !isShared && !outdated)?.id;
		if (isOpen) saving.autosaveLesson(lesson, session, undefined, saving.lessonAutosaver?.isShared);
		else {
			this.startingOver = id;
			saving.allProgress.clearAnswers(id, steps);
		}
		router.go({ page: 'lesson', lesson: id, step: steps[0] ?? '' });
		await (isOpen ? lessonNav.playTo(0) : router.arrived());
		this.startingOver = undefined;
		if (!left || lessonNav.lesson?.id !== id) return;
		// Save the new session, or a reload would bring back the old one.
		lessonNav.session?.changed();
		const { title, text, back } = settings.t.step.kept;
		notices.note ??= {
			tone: 'plain',
			title,
			text,
			isAboutStep: true,
			action: { text: back, run: () => this.switchTo(left) }
		};
	}

	/** Opens a recording of a lesson, at its last step. */
	async openRecorded(lesson: Lesson, recording: Recording, opening: OpenOptions): Promise<void> {
		const { router, lessonNav } = this.app;
		router.cancelPending();
		const session = this.open(lesson, opening.isShared);
		for (const step of opening.played ?? []) session.notes.played[step] = true;
		const last = recording.inputs.findLast(entersStep);
		lessonNav.step = last ? findStep(lesson, last.step).index : 0;
		const step = lesson.steps[lessonNav.step]!;
		router.go({ page: 'lesson', lesson: lesson.id, step: step.id });
		await replay(session, recording, opening, this.app);
	}

	/** Switches from a shared session back to the learner's own session of the lesson. */
	leaveShared(): void {
		this.switchTo('');
	}

	/** If another tab has saved a different session of this lesson, shows a notice that offers to switch to it. */
	offerOtherTab(): void {
		const { notices, saving, settings } = this.app;
		const id = saving.lessonAutosaver?.id;
		// Pick the least recently used session, so that repeated switching cycles through all of them.
		const otherSession =
			id === undefined || id === this.otherTabOfferedFor ? undefined : saving.worlds.concurrentWith(id).at(-1);
		if (!otherSession || notices.note || this.app.lessonNav.lesson?.incident) return;
		this.otherTabOfferedFor = id;
		const { open, ...texts } = settings.t.otherTab.lesson;
		notices.note = { tone: 'plain', ...texts, action: { text: open, run: () => this.switchTo(otherSession.id) } };
	}

	/**
	 * Switches to another saved session of the open lesson.
	 * @param world the session's ID, or '' for the learner's most recent one
	 * @param step the ID of the step to open, by default the session's
	 */
	switchTo(world: string, step = ''): void {
		const { notices, router, saving, lessonNav } = this.app;
		const { lesson } = lessonNav;
		if (!lesson) return;
		saving.lessonAutosaver?.saveNow();
		rememberTab(lesson.id, world);
		lessonNav.lesson = notices.note = undefined;
		router.go({ page: 'lesson', lesson: lesson.id, step });
	}

	/** Returns to a lesson whose session is still running, optionally at another step. */
	private async returnTo(session: Session, index: number | undefined): Promise<void> {
		const { lessonNav } = this.app;
		session.playback.comeBack();
		if (index === undefined || index === lessonNav.step) return;
		// An unvisited step may need earlier steps to be autoplayed. A visited step is shown with the cluster as it is.
		if (!session.facts.lessonState?.steps[index]?.visited) return lessonNav.goToStep(index);
		lessonNav.targetStep = index;
		lessonNav.showStep(index);
	}

	/**
	 * Resumes the lesson's saved session, or starts a new one.
	 * @param seed selects a variant of the lesson
	 */
	private async begin(
		lesson: Lesson,
		index: number | undefined,
		isCurrent: () => boolean,
		seed?: number
	): Promise<void> {
		const { course, saving, settings, lessonNav } = this.app;
		const world = this.startingOver === lesson.id ? undefined : worldOfLesson(lesson, index, saving.worlds);
		this.startingOver = undefined;
		const saved = world && hasVariants(lesson) && RECORDINGS.loaded?.loadSavedRecording(saving.worlds, world);
		if (saved && course.canVary(lesson.id))
			lesson = (await course.load(lesson.id, settings.lessonLanguage, seed ?? saved.seed)) ?? lesson;
		const session = this.open(lesson);
		const resuming = world && this.continue(lesson, world, isCurrent, index);
		this.app.offerOutdated(lesson.id, lesson);
		if (resuming && (await resuming)) return;
		if (lessonNav.lesson !== lesson) return;
		const left = findStep(lesson, saving.progress?.step ?? '').index;
		this.resumeAt = index === undefined && left > 0 ? left : undefined;
		session.notes.restoreAnswers(saving.progress?.answers ?? {});
		await lessonNav.startAt(lesson, session, index ?? 0);
	}

	/** Makes `lesson` the open lesson, without starting its simulation. */
	open(lesson: Lesson, isShared?: boolean): Session {
		const { saving, lessonNav, workspace } = this.app;
		lessonNav.watch?.close();
		saving.leave(saving.lessonAutosaver);
		lessonNav.lesson = lesson;
		this.resumeAt = this.otherTabOfferedFor = lessonNav.helpRequest = undefined;
		workspace.diagram.reset();
		saving.readProgress();
		const session = (lessonNav.session ??= this.app.newSession());
		// The session is reused, and may still be paused from when the learner left the previous lesson.
		session.playback.comeBack();
		session.notes.clear();
		saving.autosaveLesson(lesson, session, undefined, isShared);
		return session;
	}

	/**
	 * Resumes a saved session.
	 * @returns false if the recording is unreadable or no longer matches the lesson's machines
	 */
	async continue(lesson: Lesson, world: string, isCurrent: () => boolean, index?: number): Promise<boolean> {
		const { saving, lessonNav, workspace } = this.app;
		const recordings = RECORDINGS.loaded;
		const recording = recordings?.loadSavedRecording(saving.worlds, world);
		const { session } = lessonNav;
		if (!recording || !session || !recordings?.matchesLesson(recording, lesson)) return false;
		const desk = readUiState(saving.worlds.uiState(world));
		saving.autosaveLesson(lesson, session, world);
		session.notes.deserialize({ ...desk.notes, answers: withCurrentKeys(desk.notes?.answers ?? {}, lesson.steps) });
		lessonNav.step = findStep(lesson, desk.step || (recording.inputs.findLast(entersStep)?.step ?? '')).index;
		lessonNav.targetStep = index ?? lessonNav.step;
		workspace.diagram.reset(desk.focus);
		await session.start(recording, { lesson, desk, crashedAfter: saving.worlds.risk(world) });
		// The learner may have restarted the step, or opened another lesson, during the replay.
		if (!session.hasStartedFrom(recording)) return true;
		this.offerOtherTab();
		if (isCurrent()) lessonNav.showStep(lessonNav.step, 'replace');
		if (lessonNav.targetStep !== lessonNav.step) await lessonNav.goToStep(lessonNav.targetStep);
		return true;
	}
}
