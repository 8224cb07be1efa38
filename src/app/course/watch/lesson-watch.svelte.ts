import { untrack } from 'svelte';
import { filmRange } from '../../../core/lesson/film/film-range.ts';
import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import { takeSnapshot } from '../../../core/lesson/snapshot/snapshot.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { Recording } from '../../../core/world/recording.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import type { Watching } from '../../state/lesson-navigator.svelte.ts';
import { watchedStep } from '../../routing/route.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { worldOfLesson } from '../../work/saving/lesson-worlds.ts';
import { findStep } from '../../catalog/find-step.ts';
import { Screening } from './screening.svelte.ts';
import { WATCH_TEXTS } from './texts.ts';

/** Where the learner was before Watch. */
interface Origin {
	/** The step's ID, or '' for wherever they left off. */
	step: string;
	/** The ID of their saved session of this lesson, if they have one. */
	world: string | undefined;
}

/** Saves the learner's session, and starts the lesson's film at a step. Opens the step as usual if it can't be watched. */
export async function openWatch(app: AppState, id: string, stepName: string, isWanted: () => boolean): Promise<void> {
	const { course, lessonNav, lessons, notices, router, saving, settings } = app;
	const lesson = await course.load(id, settings.lessonLanguage);
	if (!lesson || !isWanted()) return;
	const { index } = findStep(lesson, stepName);
	if (!lessons.canWatch(lesson, index)) {
		const route = { page: 'lesson', lesson: id, step: stepName } as const;
		router.write(route, 'replace');
		return router.follow(route);
	}
	await lessonNav.session?.files.save();
	if (!isWanted()) return;

	const isOpen = lessonNav.lesson?.id === id && !lessonNav.isPractice;
	const before = isOpen && lessonNav.watch instanceof LessonWatch ? lessonNav.watch.origin : undefined;
	// An embed must stay within its steps, so it can't go back to "wherever the learner left off".
	const left = isOpen ? lessonNav.step : app.stepRange && index;
	if (notices.note?.tone === 'plain') notices.note = undefined;
	router.route = { page: 'lesson', lesson: id, step: watchedStep(stepName) };
	app.leaveSandbox();
	const session = lessons.open(lesson);
	saving.stopAutosaving(session);
	session.discard();
	const origin = before ?? {
		step: lesson.steps[left ?? -1]?.id ?? '',
		world: worldOfLesson(lesson, undefined, saving.worlds)
	};
	lessonNav.step = lessonNav.targetStep = index;
	const watch = (lessonNav.watch = new LessonWatch(app, session, origin));
	await watch.screening.ready;
}

/** Shows the open lesson's film in its place, until the viewer leaves or tries it. Nothing is saved meanwhile. */
export class LessonWatch implements Watching {
	screening: Screening;
	onEvents: (events: readonly SeenEvent[]) => void = () => {};
	private readonly stopEffects: () => void;

	/** @param session the lesson's session, which stays idle until the viewer takes over */
	constructor(
		private readonly app: AppState,
		private readonly session: Session,
		readonly origin: Origin
	) {
		this.screening = $state.raw(this.screeningAt(app.lessonNav.step));
		this.stopEffects = $effect.root(() => {
			$effect(() => this.followPage());
			$effect(() => this.followFilm());
			let toldUntil = 0;
			$effect(() => {
				const { player } = this.screening;
				const [from, to] = [toldUntil, (toldUntil = player?.scene.now ?? 0)];
				if (player && to > from) this.onEvents(player.film.events.filter(({ t }) => t > from && t <= to));
			});
		});
	}

	/** The step at which the viewer would go on: the one that's showing, or at the end the challenge that follows. */
	get nextStep(): number {
		const { steps } = this.lesson;
		const { range, player } = this.screening;
		const step = player?.isOver ? range.last : this.screening.step;
		const isBeforeChallenge = player?.isOver && !steps[step]!.challenge && steps[step + 1]?.challenge;
		return isBeforeChallenge && step < (this.app.stepRange?.last ?? Infinity) ? step + 1 : step;
	}

	get now(): number {
		return this.screening.player?.scene.now ?? 0;
	}

	get playback(): Watching['playback'] {
		const { screening } = this;
		const whenReady = (act: (player: NonNullable<Screening['player']>) => void): void =>
			void screening.ready.then(() => screening.player && act(screening.player));
		return {
			play: () => whenReady((player) => player.play()),
			pause: () => whenReady((player) => player.pause()),
			setSpeed: (speed) => whenReady((player) => (player.speed = speed))
		};
	}

	screen(machine: string | undefined): string {
		const command = this.screening.player?.scene.command;
		if (!command || (machine !== undefined && machine !== command.machine)) return '';
		return [command.text.slice(0, command.typed), ...command.lines].join('\n');
	}

	snapshot(): unknown {
		const { player, failure } = this.screening;
		if (!player) throw new Error(`swarmlab: ${failure ?? 'no machines are running yet'}`);
		return takeSnapshot(player.scene.cluster);
	}

	recording(): Recording | undefined {
		const { now: end } = this;
		const whole = this.screening.footage?.recording;
		return whole && { ...whole, inputs: whole.inputs.filter(({ t }) => t < end), end };
	}

	goTo(index: number): void {
		const { screening, lesson } = this;
		if (lesson.steps[index]!.challenge) return void this.tryStep(index);
		if (index >= screening.range.first && index <= screening.range.last) return screening.goTo(index);
		screening.close();
		this.screening = this.screeningAt(index);
	}

	/** Opens a step for the viewer to do. If they were there before Watch, they get their own cluster back. */
	async tryStep(index = this.nextStep): Promise<void> {
		const { app, lesson, origin, session } = this;
		if (origin.world && origin.step === lesson.steps[index]!.id) return this.goBack();
		await this.loadViews(index);
		if (app.lessonNav.watch !== this) return;
		this.release(index);
		await app.lessonNav.startAt(lesson, session, index);
		if (origin.world) session.changed();
	}

	async takeOver(): Promise<void> {
		const { app, lesson, session } = this;
		await Promise.all([this.screening.ready, this.loadViews(this.screening.step)]);
		if (app.lessonNav.watch !== this) return;
		const [{ step }, recording] = [this.screening, this.recording()];
		if (!recording || lesson.steps[step]!.challenge) return this.tryStep(step);
		this.release(step);
		const played = recording.inputs.findLast(({ type }) => type !== 'size')?.type === 'step' ? step : step + 1;
		for (const { id } of lesson.steps.slice(0, played)) session.notes.played[id] = true;
		await session.start(recording, { lesson });
		if (app.lessonNav.lesson?.id === lesson.id && session.hasStartedFrom(recording))
			app.lessonNav.showStep(step, 'replace');
	}

	release(index = this.screening.step): void {
		const { session, lesson, origin } = this;
		const { lessonNav, lessons, notices, router, saving, settings } = this.app;
		this.close();
		session.notes.restoreAnswers(saving.progress?.answers ?? {});
		saving.autosaveLesson(lesson, session);
		if (origin.world) saving.lessonAutosaver?.pairWith(origin.world);
		lessonNav.step = lessonNav.targetStep = index;
		router.route = { page: 'lesson', lesson: lesson.id, step: lesson.steps[index]!.id };
		router.write(router.route, 'replace');
		const t = WATCH_TEXTS[settings.language].takenOver;
		const { world } = origin;
		const back = world === undefined ? undefined : { text: t.back, run: () => lessons.switchTo(world, origin.step) };
		const text = back ? `${t.text} ${t.kept}` : t.text;
		if (back || index > 0)
			notices.note = { tone: 'plain', title: t.title, text, isAboutStep: !back, ...(back && { action: back }) };
	}

	/** Returns to where the learner was before, and offers to go on from the step that they've watched. */
	async exit(): Promise<void> {
		const { lessonNav, notices, router, settings } = this.app;
		const { lesson, nextStep } = this;
		this.goBack();
		await router.arrived();
		if (lessonNav.lesson?.id !== lesson.id || lessonNav.watch || nextStep <= lessonNav.step) return;
		const t = WATCH_TEXTS[settings.language].left;
		const run = (): void => {
			notices.note = undefined;
			void lessonNav.goToStep(nextStep);
		};
		const title = t.title(lesson.steps[nextStep]!.title);
		notices.note ??= { tone: 'plain', title, text: '', isAboutStep: true, action: { text: t.goOn, run } };
	}

	close(): void {
		this.stopEffects();
		this.screening.close();
		this.app.lessonNav.watch = undefined;
	}

	private get lesson(): Lesson {
		return this.app.lessonNav.lesson!;
	}

	private screeningAt(index: number): Screening {
		const { lesson } = this;
		return new Screening(lesson, filmRange(lesson, index, this.app.stepRange), index);
	}

	private goBack(): void {
		this.app.router.go({ page: 'lesson', lesson: this.lesson.id, step: this.origin.step });
	}

	private async loadViews(index: number): Promise<void> {
		await Promise.allSettled(this.app.views.ofLesson(this.lesson, index).map((module) => module.request()));
	}

	/** Ends Watch when the viewer goes to another page, and follows the language. Runs in an effect. */
	private followPage(): void {
		const { lessonNav, router } = this.app;
		const [isAway, lesson] = [router.route.page !== 'lesson', lessonNav.lesson];
		untrack(() => {
			if (isAway) {
				this.close();
				// Coming back to the lesson has to open the learner's own session.
				lessonNav.lesson = undefined;
			} else if (lesson && lesson !== this.screening.lesson) this.screening.translate(lesson);
		});
	}

	/** Keeps the film's step in the address. Runs in an effect. */
	private followFilm(): void {
		const { lessonNav, router } = this.app;
		const { step, lesson } = this.screening;
		untrack(() => {
			if (step === lessonNav.step) return;
			lessonNav.step = lessonNav.targetStep = step;
			router.write({ page: 'lesson', lesson: lesson.id, step: watchedStep(lesson.steps[step]!.id) }, 'replace');
		});
	}
}
