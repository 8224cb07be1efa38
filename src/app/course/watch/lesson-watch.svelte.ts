import { untrack } from 'svelte';
import { applyChange } from '../../../core/lesson/files/apply-change.ts';
import type { FileChange } from '../../../core/lesson/files/change.ts';
import type { Action, DiagramName, Lesson, Step } from '../../../core/lesson/lesson-types.ts';
import { isDesktop } from '../../page/settings/layout.ts';
import { LAZY_CLUSTER_TEXTS } from '../../page/settings/texts.ts';
import type { AppState } from '../../page/state/app-state.svelte.ts';
import type { Watching } from '../../page/state/lesson-navigator.svelte.ts';
import { quotesOf } from '../../panes/xterm/scrolling/quoted-output.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { handleWatchKey } from './keys.ts';
import { HEADING, planOf } from './plan.ts';
import { playCues, type Hold } from './play-cues.ts';
import { SessionStage } from './session-stage.svelte.ts';
import { scriptOf } from './step-script.ts';
import { WATCH_TEXTS } from './texts.ts';

interface View {
	step: number;
	diagram: DiagramName;
	companion: AppState['workspace']['companion'];
}

/** Where the learner was before Watch. */
export interface Origin {
	/** The step's ID, or '' for wherever they left off. */
	step: string;
	/** The ID of their saved session of this lesson, if they have one. */
	world: string | undefined;
}

/** Matches what a terminal answers by itself when a program asks for its cursor, type or focus. */
const TERMINAL_REPLY = /^\x1b\[[\d;?>]*[RcnIO]$/;
/** The interval at which a running experiment is checked, in real ms. */
const EXPERIMENT_POLL_MS = 300;

/** Plays the open lesson in a session that isn't saved, until the viewer stops it or takes over. */
export class LessonWatch implements Watching {
	/** Undefined while the machines are starting. */
	stage = $state.raw<SessionStage<View> | undefined>();
	block = $state<number | undefined>();
	/** Called when the viewer steps back from the beginning of the lesson. */
	onBeforeStart = (): void => {};
	/** Incremented whenever Watch starts again or ends, so that an unfinished start can give up. */
	private starts = 0;
	/** For each action that Watch has begun, the ID of its step. */
	private acted: string[] = [];
	/** The lesson and the simulation that `stage` is playing. */
	private playing: { lesson: Lesson; initial: Session['initial'] } | undefined;
	private readonly stopEffects: () => void;

	constructor(
		private readonly app: AppState,
		private readonly session: Session,
		readonly origin: Origin
	) {
		addEventListener('keydown', this.onkey, true);
		this.stopEffects = $effect.root(() => {
			$effect(() => this.followPage());
		});
	}

	/** The challenge that Watch has stopped before, if any. */
	get challenge(): Step | undefined {
		const next = this.app.lessonNav.step + 1;
		const step = this.lesson.steps[next];
		return step?.challenge && next <= this.range.last ? step : undefined;
	}

	/** Starts again at a step, on new machines. A challenge is handed to the viewer instead. */
	async goTo(index: number, isPlaying = this.stage?.director.isPlaying ?? true): Promise<void> {
		const { app, session, lesson } = this;
		const start = ++this.starts;
		this.stage?.close();
		this.stage = this.block = undefined;
		this.acted = [];
		session.notes.clear();
		// The moments' sentences need the diagrams' texts.
		await Promise.all([
			app.lessonNav.startAt(lesson, session, index),
			LAZY_CLUSTER_TEXTS[app.settings.language].request()
		]);
		if (start !== this.starts || session.stopped) return;
		if (lesson.steps[index]!.challenge) return this.takeOver();
		const stage = new SessionStage(session, app.settings, {
			view: () => ({ step: app.lessonNav.step, diagram: app.workspace.focus, companion: app.workspace.companion }),
			show: (hold, view) => this.show(hold, view),
			act: (action, block) => this.act(action, block),
			hasDiagrams: app.hasDiagrams,
			beforeFirst: () => (index > this.range.first ? void this.goTo(index - 1) : this.onBeforeStart())
		});
		this.playing = { lesson, initial: session.initial };
		this.stage = stage;
		stage.director.isPlaying = isPlaying;
		void this.play(stage, index);
	}

	/** Starts again at the first step. */
	replay(): Promise<void> {
		return this.goTo(this.range.first, true);
	}

	handleInput(keys = ''): void {
		if (this.stage?.isSending === false && !TERMINAL_REPLY.test(keys)) this.takeOver();
	}

	/** Hands the cluster to the viewer as it's shown. It becomes their newest session, their earlier one stays on offer, and Watch's steps don't count. */
	takeOver(): void {
		const { session, lesson, origin } = this;
		const { lessonNav, lessons, notices, router, saving, settings } = this.app;
		const { notes, time, facts } = session;
		const { step } = lessonNav.guide;
		// A command that's still being typed never runs.
		if (this.stage?.isTyping) this.acted.pop();
		this.close();
		for (const id of this.acted) notes.played[id] = true;
		if (lessonNav.guide.isDone) notes.played[step.id] = true;
		notes.restoreAnswers(saving.progress?.answers ?? {});
		notes.verdictsBelow = {};
		if (facts.pastView && !time.isChanging) {
			const later = lesson.steps.slice(lessonNav.step + 1);
			// The branch that's left behind remembers which steps were played.
			void time.branchIfInPast().then(() => later.forEach(({ id }) => notes.resetStep(id)));
		}
		saving.autosaveLesson(lesson, session);
		if (origin.world) saving.lessonAutosaver?.pairWith(origin.world);
		session.changed();
		router.route = { page: 'lesson', lesson: lesson.id, step: step.id };
		router.write(router.route, 'replace');
		const t = WATCH_TEXTS[settings.language].takenOver;
		const { world } = origin;
		const back = world === undefined ? undefined : { text: t.back, run: () => lessons.switchTo(world, origin.step) };
		const text = back ? `${t.text} ${t.kept}` : t.text;
		notices.note = { tone: 'plain', title: t.title, text, isAboutStep: !back, ...(back && { action: back }) };
	}

	async tryChallenge(): Promise<void> {
		const { lessonNav, notices } = this.app;
		this.takeOver();
		const { note } = notices;
		await lessonNav.goToStep(lessonNav.step + 1);
		notices.note ??= note;
	}

	/** Returns to where the learner was before. */
	stop(): void {
		const { origin, lesson } = this;
		this.app.router.go({ page: 'lesson', lesson: lesson.id, step: origin.step });
	}

	close(): void {
		this.starts++;
		removeEventListener('keydown', this.onkey, true);
		this.stopEffects();
		this.app.lessonNav.watch = undefined;
		this.stage?.close();
	}

	private get lesson(): Lesson {
		return this.app.lessonNav.lesson!;
	}

	private get range(): { first: number; last: number } {
		return this.app.stepRange ?? { first: 0, last: this.lesson.steps.length - 1 };
	}

	private readonly onkey = (event: KeyboardEvent): void => {
		if (this.stage) handleWatchKey(event, this.stage.director);
	};

	private async play(stage: SessionStage<View>, from: number): Promise<void> {
		const { lesson, session } = this;
		const { lessonNav } = this.app;
		const page = { guide: lessonNav.guide, session };
		for (let index = from; ; index++) {
			const step = lesson.steps[index]!;
			const script = scriptOf(step, page, () => this.measure(stage));
			const isDone = await playCues(planOf(step, index === 0 ? lesson.intro : ''), script, stage);
			session.notes.played[step.id] = true;
			if (index >= this.range.last || this.challenge) break;
			// The next step may need this one's result, which new machines get from the solution at its tested pace.
			if (!isDone) return this.goTo(index + 1);
			this.showStep(index + 1);
			// The worker has to confirm the new step before its goals and results mean anything.
			await stage.until(() => session.facts.presentLesson?.current === index + 1, Infinity);
		}
		await stage.hold({ kind: 'end', block: Infinity, ms: Infinity });
	}

	private showStep(index: number): void {
		const { lessonNav } = this.app;
		if (index !== lessonNav.step) lessonNav.showStep((lessonNav.targetStep = index), 'replace');
	}

	private show({ kind, block }: Hold, view: View | undefined): void {
		const { workspace } = this.app;
		if (view) {
			this.showStep(view.step);
			workspace.diagram.bring(view.diagram);
			workspace.companion = view.companion;
		}
		// A low window shows either the diagram or the terminal.
		if (kind === 'moment') workspace.companion = 'diagram';
		this.block = block;
	}

	private act(action: Action, block: number): void {
		const { session } = this;
		const { workspace, lessonNav, settings } = this.app;
		const { step } = lessonNav.guide;
		this.acted.push(step.id);
		this.block = block;
		if (block !== HEADING && step.blocks[block]!.turn) {
			const turn = step.blocks.findLastIndex(({ type }, index) => type === 'turn' && index < block);
			session.notes.revealed[`${step.id}/${turn}`] = true;
		}
		if (action.type === 'change' && isDesktop(settings.layout)) void this.openEditor(action);
		if (action.type !== 'command') return;
		// In large type, the editor would leave too few columns for the output.
		if (settings.isPresenting) session.files.hide();
		session.terminals.screens.showFrom(action.node, quotesOf(step));
		workspace.companion = 'terminal';
	}

	/** Opens the editor at the lines that are being changed. */
	private async openEditor(change: FileChange): Promise<void> {
		const { files } = this.session;
		const applied = applyChange(change, await files.read(change.machine, change.path));
		if ('lines' in applied) files.open(change.machine, change.path, applied.lines);
	}

	/** Presses the experiment's button, because its component owns the runs. Does nothing if the text is hidden. */
	private async measure({ director }: SessionStage<View>): Promise<void> {
		const { lessonNav } = this.app;
		this.block = lessonNav.guide.step.blocks.findIndex(({ type }) => type === 'experiment');
		document.querySelector<HTMLElement>('#lesson .run[data-state=idle] button')?.click();
		do await director.sleep(EXPERIMENT_POLL_MS);
		while (document.querySelector('#lesson .run[data-state=running]') && !director.isHurried);
	}

	/** Reacts to what the viewer does outside Watch's controls. Runs in an effect. */
	private followPage(): void {
		const { session, stage, playing } = this;
		const { lessonNav, router } = this.app;
		const isAway = router.route.page !== 'lesson';
		const isChanged = session.time.isChanging || session.files.tabs.some(({ draft }) => draft !== undefined);
		const { initial } = session;
		const { lesson } = lessonNav;
		const isRunning = session.playback.status.playing;
		untrack(() => {
			if (isAway) {
				this.close();
				session.leave();
				// Coming back to the lesson has to open the learner's own session.
				lessonNav.lesson = undefined;
			} else if (!stage || !playing) return;
			else if ((isChanged && !stage.isSending) || initial !== playing.initial) this.takeOver();
			// A translation can split its text into other blocks.
			else if (lesson && lesson !== playing.lesson) void this.goTo(lessonNav.step);
			// The clock has a Play button, too.
			else if (isRunning && session.playback.isPlaying && stage.director.isResting) stage.director.setPlaying(true);
		});
	}
}
