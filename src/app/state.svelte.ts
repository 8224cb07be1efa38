import { createContext, tick, type Component } from 'svelte';
import { nearestWord } from '../core/lesson/lesson-error.ts';
import { diagramsOf, type DiagramName, type Language, type Lesson, type Term } from '../core/lesson/lesson-types.ts';
import type { ClusterShape } from '../core/world/cluster-shape.ts';
import type { Recording } from '../core/world/recording.ts';
import { Address } from './address.ts';
import { classOf, courseOf, currentLearner } from './class/learner.ts';
import { download } from './download.ts';
import { isFromElsewhere } from './from/address.ts';
import { preferredLanguage } from './i18n/messages.ts';
import { keep, kept, storage } from './keep.ts';
import { readDesk, type Desk, type Pane } from './kept/desk.ts';
import { Keeper } from './kept/keeper.ts';
import { recordingOf, rememberTab, stepNamed, worldOfLesson } from './kept/lesson-worlds.ts';
import { KeptWorlds } from './kept/worlds.ts';
import { retried } from './retried.ts';
import { lessons, loadGlossary, type CourseEntry } from './lesson-data.ts';
import { partsFor } from './lesson/blocks.ts';
import { KeptProgress } from './lesson/kept-progress.svelte.ts';
import type { Progress } from './lesson/progress.ts';
import { triesOf } from './lesson/tries.ts';
import { isLanguage, Look } from './look.svelte.ts';
import {
	BENCH,
	CHINESE_SENTENCES,
	COURSE,
	FROM_ELSEWHERE,
	LESSON_EXTRAS,
	partOf,
	RECORDINGS,
	SHARED_SESSIONS,
	TERMINAL
} from './parts.ts';
import { parseRoute, type Route } from './route.ts';
import { Session } from './session.svelte.ts';
import { formatClock } from './time/clock.ts';
import { createLiveSource } from './source/live.ts';
import { useTool } from './worker/client.ts';
import { beginSpare } from './worker/spare.ts';

export type { Pane };

/** Milliseconds in which a slow machine draws a new page. */
const DRAWN_MS = 300;

const isText = (value: unknown): value is string => typeof value === 'string';

/** How a session is opened that isn't new. */
interface Opening extends Pick<NonNullable<Parameters<Session['start']>[1]>, 'lesson' | 'desk' | 'onReplayed'> {
	/** Steps whose goals the learner hasn't reached by themselves. */
	played?: readonly string[];
	/** It's somebody else's. The learner's own sessions and progress stay as they are. */
	isShared?: boolean;
}

/** Everything the page shares: how it looks, where one is, and the two worlds (of the lesson, of the sandbox). */
export class AppState extends Look {
	route = $state.raw<Route>(parseRoute(location.hash));
	/** Whoever has typed a name here. */
	learner = $state.raw(currentLearner());
	lesson = $state.raw<Lesson | undefined>();
	/** Step shown, from 0. */
	step = $state(0);
	lessonSession = $state.raw<Session | undefined>();
	sandboxSession = $state.raw<Session | undefined>();
	focus = $state<DiagramName>('replicas');
	pane = $state<Pane>('lesson');
	/** On a phone that lies on its side the lesson takes the diagram's place when asked for. */
	lessonAside = $state(false);
	enlarged = $state<'terminal' | 'diagram' | undefined>();
	/** What was kept of the lesson another day. */
	progress = $state.raw<Progress | undefined>();
	/** Index of the step one left then, while it is offered to go on there. */
	resumeAt = $state<number | undefined>();
	/** The commands of a step are being played, because the learner skips it. */
	isSkipping = $state(false);
	keysOpen = $state(false);
	/** The search, while it's open, with what was typed before it had loaded. */
	search = $state.raw<{ Dialog: Component<{ typed: string }>; typed: string } | undefined>();
	/** The simulations that can be continued another day. */
	readonly worlds = new KeptWorlds(storage);
	/** Every lesson of the course, without its title. */
	readonly lessons = lessons;
	/** Of every lesson of the course. */
	readonly keptProgress = new KeptProgress(
		lessons.map(({ id }) => id),
		(id) =>
			this.lesson?.id === id ? this.lesson.steps : stepsOf(COURSE.loaded?.course.find((entry) => entry.id === id))
	);
	private readonly address = new Address((route) => void this.follow(route));
	/** Settles when the place that was asked for last is in view, with its machines. */
	private following: Promise<void> = Promise.resolve();
	private lessonKeeper: Keeper | undefined;
	private sandboxKeeper: Keeper | undefined;
	/** Grows with every click that leads elsewhere, so that the last one wins. */
	private turn = 0;
	/** Index of the step that the learner wants to see. */
	private wanted = 0;
	private isWalking = false;
	/** Lessons as their author has saved them since the page was opened. */
	private readonly edited = new Map<string, Lesson>();

	/** The world in view; undefined on the sandbox's start page. */
	session = $derived<Session | undefined>(
		this.route.page === 'lesson' ? this.lessonSession : this.route.page === 'sandbox' ? this.sandboxSession : undefined
	);
	/** Diagrams in the order the lesson wants them. */
	diagrams = $derived<DiagramName[]>(
		orderOf(this.route.page === 'lesson' ? (this.lesson?.view ?? []) : [], this.session?.shape)
	);

	/** The diagrams and all that explains the cluster, once they've been loaded with their words. */
	bench = $derived.by(() => {
		// What the first prompt needs is requested before.
		if (!BENCH.loaded && this.session?.phase !== 'live' && !this.session?.stopped) return undefined;
		const words = this.language === 'en' || CHINESE_SENTENCES.now;
		return BENCH.now && words ? BENCH.now : undefined;
	});

	constructor() {
		super();
		const keepAll = (): void => {
			this.lessonKeeper?.now();
			this.sandboxKeeper?.now();
		};
		addEventListener('pagehide', keepAll);
		document.addEventListener('visibilitychange', keepAll);
		window.addEventListener('storage', ({ key }) => {
			const own = storage.keyOf(key ?? '');
			// Another tab has begun as another learner.
			if (own === 'current') location.reload();
			if (!own?.startsWith('progress.')) return;
			this.keptProgress.refresh();
			if (this.lesson) this.progress = this.keptProgress.of(this.lesson.id);
		});
	}

	/**
	 * Opens what the address says.
	 * @param mount draws the page, once its texts are there
	 */
	async begin(mount: () => void): Promise<void> {
		const language = kept('language', isLanguage) ?? preferredLanguage(navigator.languages);
		if (language !== 'en') {
			// The lesson is needed next, so it's loaded at the same time.
			if (this.route.page === 'lesson') this.loadLesson(this.route.lesson, language).catch(() => {});
			if (await this.hasMessages(language)) this.language = language;
			this.applyLanguage();
		}
		const opened = this.follow(this.route);
		// Keys that were pressed while the scripts began come first.
		await new Promise((resolve) => setTimeout(resolve));
		mount();
		await opened;
		await requestPart(this.route);
	}

	async setLanguage(language: Language): Promise<void> {
		if (!(await this.hasMessages(language))) return;
		// The diagrams would be gone until it's there.
		if (language === 'zh-CN' && this.bench && !(await CHINESE_SENTENCES.request().catch(() => undefined))) return;
		if (this.lesson) {
			const lesson = await this.loadLesson(this.lesson.id, language);
			if (lesson?.id === this.lesson.id) this.lesson = lesson;
		}
		this.language = language;
		keep('language', language);
		this.applyLanguage();
		this.noticeRefusal();
	}

	/** Every lesson with its title, or those of the learner's class, as soon as they've been loaded. */
	get course(): readonly CourseEntry[] {
		return courseOf(COURSE.now?.course ?? [], classOf(this.learner));
	}

	/** Virtual time as the page writes it. */
	clock = (ms: number): string => formatClock(ms);

	/** What H does: the step in view says so. */
	onHint: (() => void) | undefined;

	/** Shows a machine's terminal and moves the focus there. */
	openTerminal(machine: string): void {
		const { session } = this;
		if (!session) return;
		session.show(machine);
		this.pane = 'terminal';
		if (this.enlarged === 'diagram') this.enlarged = undefined;
		// Don't wait for the next frame: until the terminal has the focus, typed letters work as single-key shortcuts.
		void tick().then(() => session.screens.focus(machine));
	}

	go(route: Route): void {
		if (!this.address.go(route)) void this.follow(route);
	}

	/** Keeps where one is in the lesson, and what was reached and answered. */
	keepProgress(): void {
		if (!this.lessonSession) return;
		this.noteProgress();
		this.lessonSession.isTouched = true;
		this.lessonKeeper?.changed();
		this.noticeRefusal();
	}

	private noteProgress(): void {
		const { lesson, lessonSession: session } = this;
		if (!lesson || !session) return;
		const { notes, lessonState } = session;
		const ids = lesson.steps.map(({ id }) => id);
		const own = this.lessonKeeper?.isShared ? this.progress : undefined;
		this.progress = this.keptProgress.keep(lesson.id, {
			step: own?.step ?? ids[this.step] ?? '',
			done: ids.filter((id, i) => lessonState?.steps[i]?.done && !notes.played[id]),
			assisted: ids.filter((id) => notes.isAssisted(id)),
			skipped: ids.filter((id) => notes.skipped[id]),
			answers: {
				...Object.fromEntries(Object.entries(notes.answers).map(([key, { choice, sure }]) => [key, { choice, sure }])),
				...own?.answers
			},
			tries: triesOf(lesson, session)
		});
	}

	/** ID of the lesson that was left last. */
	lastLesson(): string | undefined {
		return kept('lesson', isText);
	}

	glossary(): Promise<Term[]> {
		return retried(() => loadGlossary(this.language));
	}

	/** Opens a lesson at the step that was left, with the machines as they are then. */
	resumeLesson(id: string): void {
		if (this.lesson?.id === id && this.lessonKeeper?.isShared) return this.leaveShared();
		const step = this.keptProgress.of(id)?.step ?? '';
		// While its machines are still there, they are as they were left.
		const here = this.lesson?.id === id ? this.lesson.steps[this.step]?.id : undefined;
		this.go({ page: 'lesson', lesson: id, step: here ?? step });
	}

	/** Goes from somebody else's session of a lesson to the learner's own. */
	leaveShared(): void {
		const { lesson } = this;
		if (!lesson) return;
		this.lessonKeeper?.now();
		rememberTab(lesson.id, '');
		this.lesson = this.note = undefined;
		this.go({ page: 'lesson', lesson: lesson.id, step: '' });
	}

	/** Opens a lesson from its beginning. What was reached stays reached. */
	async anew(id: string): Promise<void> {
		const same = this.lesson?.id === id && this.lessonSession !== undefined;
		const steps = stepsOf(this.course.find((entry) => entry.id === id)).map((step) => step.id);
		if (!same) {
			for (const world of this.worlds.of(id)) this.worlds.remove(world.id);
			this.keptProgress.forgetAnswers(id, steps);
		}
		this.go({ page: 'lesson', lesson: id, step: steps[0] ?? '' });
		if (same) await this.playTo(0);
	}

	/** Takes over the progress of another browser. */
	private takeProgress(read: Readonly<Record<string, Progress>>): void {
		const known = this.keptProgress.takeAll(read);
		if (this.lesson && known.includes(this.lesson.id)) this.progress = this.keptProgress.of(this.lesson.id);
		this.note = { tone: 'plain', title: this.t.contents.progressRead(known.length), text: '' };
		this.go({ page: 'contents' });
	}

	/** Goes on where one left another day: with the machines as they were, or else after playing the steps before. */
	async resume(): Promise<void> {
		const at = this.resumeAt;
		this.resumeAt = undefined;
		const { lesson } = this;
		if (at === undefined || !lesson) return;
		const turn = ++this.turn;
		const kept = worldOfLesson(lesson, at, this.worlds);
		if (kept) await RECORDINGS.request().catch(() => {});
		if (turn !== this.turn) return;
		if (!kept || !(await this.continueLesson(lesson, kept, turn))) await this.playTo(at);
		this.keepProgress();
	}

	turnTo(index: number): void {
		void this.walkTo(index);
	}

	/**
	 * Goes to a step as a learner does. The steps on the way there are finished for them, so that the next one works; those
	 * count as skipped, not as done. The last click wins.
	 */
	async walkTo(index: number): Promise<void> {
		const { lesson, lessonSession: session } = this;
		if (!lesson?.steps[index] || !session) return;
		this.wanted = index;
		if (this.isWalking || session.phase === 'starting') return;
		this.isWalking = true;
		const isOpen = (): boolean => this.lesson?.id === lesson.id && this.lessonSession === session;
		try {
			while (isOpen() && this.step !== this.wanted) {
				this.isSkipping = this.wanted > this.step && !session.lessonState?.steps[this.step]?.done;
				if (this.wanted < this.step) {
					this.place(this.wanted, 'new');
					continue;
				}
				const extras = await LESSON_EXTRAS.request().catch(() => undefined);
				if (!extras || !isOpen()) return;
				if (await extras.finishStep(session, lesson, this.step)) this.place(this.step + 1, 'new');
				else if (isOpen()) {
					await this.playTo(this.wanted);
					this.note = { tone: 'plain', title: this.t.step.restarted, text: '' };
				}
			}
		} finally {
			this.isWalking = this.isSkipping = false;
		}
		if (isOpen()) this.keepProgress();
	}

	/** Shows a step as the machines are now. */
	private place(index: number, entry: 'new' | 'same' | 'none'): void {
		const step = this.lesson?.steps[index];
		if (!this.lesson || !step) return;
		// Where the step before had brought a diagram into focus, the lesson's own comes back; another is the learner's choice.
		if (step.view) this.focus = step.view;
		else if (this.focus === this.lesson.steps[this.step]?.view) this.focus = this.lesson.view[0] ?? this.focus;
		this.step = index;
		this.lessonSession?.enterStep(index);
		// Whoever looks at another page by now stays there.
		if (entry === 'none' || this.route.page !== 'lesson') return;
		this.address.write({ page: 'lesson', lesson: this.lesson.id, step: step.id }, entry === 'new' ? 'push' : 'replace');
	}

	/** Starts the lesson anew and plays the steps before `index`. The steps from there on can be done again. */
	async playTo(index: number): Promise<void> {
		const { lesson, lessonSession: session } = this;
		if (!lesson || !session) return;
		const again = lesson.steps.slice(index).map(({ id }) => id);
		for (const step of again) session.notes.forget(step);
		this.keptProgress.forgetAnswers(lesson.id, again);
		await this.startAt(lesson, session, index);
	}

	private async startAt(lesson: Lesson, session: Session, index: number): Promise<void> {
		this.step = this.wanted = index;
		for (const step of lesson.steps.slice(0, index)) session.notes.played[step.id] = true;
		await session.start(recordingOf(lesson), { lesson, step: index });
		if (this.lesson?.id !== lesson.id || session.begun?.recording.lesson !== lesson.id) return;
		this.place(index, 'same');
		if (index > 0) await (await LESSON_EXTRAS.request()).bringEnvironment(session, lesson, index);
		if (this.wanted !== this.step) await this.walkTo(this.wanted);
	}

	/** @param kept ID of a sandbox that's continued */
	async startSandbox(recording: Recording, kept?: string, opening: Opening = {}): Promise<void> {
		this.sandboxKeeper?.now();
		this.closeSandbox();
		const session = this.newSession();
		const keeper = new Keeper(
			this.worlds,
			() => this.stateOf(session),
			kept,
			(id) => {
				// Another tab has the same sandbox open, so this one has a name of its own from now on.
				if (this.route.page !== 'sandbox' || this.route.world === id) return;
				this.route = { page: 'sandbox', world: id };
				this.address.write(this.route, 'replace');
			},
			opening.isShared
		);
		this.sandboxSession = session;
		this.sandboxKeeper = keeper;
		session.onChange = () => keeper.changed();
		this.pane = 'terminal';
		const desk = kept === undefined ? {} : readDesk(this.worlds.desk(kept));
		const diagrams = diagramsOf(recording.cluster);
		if (desk.focus) this.focus = desk.focus;
		if (!diagrams.includes(this.focus)) this.focus = diagrams[0]!;
		this.go({ page: 'sandbox', world: keeper.id });
		if (kept === undefined) await this.startRecording(session, recording, opening);
		else await session.start(recording, { desk });
		keeper.changed();
		this.noticeRefusal();
	}

	private closeSandbox(): void {
		const session = this.sandboxSession;
		this.sandboxKeeper?.stop();
		this.sandboxSession = this.sandboxKeeper = undefined;
		if (session) this.screens.delete(session.screens);
		session?.close();
	}

	/** ID of the sandbox that's running. */
	get sandboxId(): string | undefined {
		return this.sandboxKeeper?.id;
	}

	removeSandbox(id: string): void {
		if (id === this.sandboxId) this.closeSandbox();
		this.worlds.remove(id);
	}

	private stateOf(session: Session): { recording: Recording; desk: Desk } | undefined {
		const state = session.kept();
		const step = session === this.lessonSession ? (this.lesson?.steps[this.step]?.id ?? '') : '';
		return state && { recording: state.recording, desk: { ...state.desk, focus: this.focus, pane: this.pane, step } };
	}

	/** Replays what a recording contains, and says so if it ends differently than it did when it was saved. */
	private async startRecording(session: Session, recording: Recording, opening: Opening): Promise<void> {
		await session.start(recording, { ...opening, playing: !recording.outcome });
		// It may have stopped, or another world may have been started in the meantime.
		if (!recording.outcome || session.stopped || session.begun?.recording !== recording) return;
		const replayed = await session.recording();
		session.goOn();
		const { replayNote } = await RECORDINGS.request();
		const note = replayNote(recording, replayed, this.t.recording.differs);
		if (note) this.note = { tone: 'plain', ...note };
	}

	/** Opens a recording from a file; what is no recording changes nothing. */
	async openRecording(file: File): Promise<void> {
		const t = this.t.recording;
		const { playedSteps, readProgressFile, readRecording, textOfFile, whyUnreadable } = await RECORDINGS.request();
		let recording: Recording;
		try {
			const text = await textOfFile(file);
			const progress = readProgressFile(text);
			if (progress) return this.takeProgress(progress);
			recording = readRecording(text);
		} catch (error) {
			this.note = {
				tone: 'bad',
				title: t.unreadable(file.name),
				text: `${whyUnreadable(error, t.why)} ${t.unchanged}`
			};
			return;
		}
		this.note = undefined;
		const entry = this.lessons.find(({ id }) => id === recording.lesson);
		const lesson = entry && (await this.loadLesson(entry.id, this.language));
		await this.openSession(recording, { ...(lesson && { lesson }), played: playedSteps(recording) });
	}

	/** Opens a session in its lesson, or else as a new sandbox. */
	async openSession(recording: Recording, opening: Opening): Promise<void> {
		const { lesson, played = [], isShared } = opening;
		if (!lesson) return this.startSandbox(recording, undefined, opening);
		this.turn++;
		const session = this.openLessonSession(lesson, isShared);
		for (const step of played) session.notes.played[step] = true;
		const last = recording.inputs.findLast((input) => input.type === 'step');
		this.step = last?.type === 'step' ? stepNamed(lesson, last.step).index : 0;
		this.go({ page: 'lesson', lesson: lesson.id, step: lesson.steps[this.step]!.id });
		await this.startRecording(session, recording, opening);
	}

	async saveRecording(): Promise<void> {
		const recording = this.session?.stopped?.recording ?? (await this.session?.recording());
		if (!recording) return;
		download(JSON.stringify(recording), this.t.recording.fileName);
	}

	/** What was played, as the beginning of a lesson: lived through again in a worker of its own. */
	async saveAsLesson(): Promise<void> {
		const recording = await this.session?.recording();
		if (!recording) return;
		download(await useTool('recordedLesson', recording, this.language), `${this.language}.md`);
	}

	/** After the simulation stopped: the same inputs in a fresh worker, as far as they go. */
	async replayStopped(): Promise<void> {
		const session = this.session;
		const recording = session?.stopped?.recording ?? session?.begun?.recording;
		if (!session || !recording) return;
		const lesson = session.begun?.lesson;
		await session.start(recording, { playing: false, ...(lesson && { lesson }) });
	}

	/** Settles when the learner is where the last click leads. */
	async arrived(): Promise<void> {
		await this.address.arrived();
		for (let last; last !== this.following;) {
			last = this.following;
			await last;
		}
	}

	/** Settles when its machines run. */
	openLastLesson(): Promise<void> {
		return this.follow({ page: 'lesson', lesson: '', step: '' });
	}

	private follow(route: Route): Promise<void> {
		return (this.following = this.show(route));
	}

	private async show(route: Route): Promise<void> {
		const turn = ++this.turn;
		if (route.page === 'lesson') return this.followLesson(route.lesson, route.step, turn);
		if (route.page === 'shared') return this.followLink(route.link, turn);
		this.lessonSession?.leave();
		if (route.page !== 'sandbox') {
			// The start page lists it.
			this.sandboxKeeper?.now();
			this.sandboxSession?.leave();
			// The page before stays until there's something to show.
			if (!partOf(route.page).loaded) await requestPart(route);
			if (turn === this.turn) this.route = route;
			// Compiling it now would hold up this page.
			if (route.page !== 'class') setTimeout(prepareWorld, DRAWN_MS);
			return;
		}
		const world = route.world ?? this.sandboxId ?? this.worlds.of('')[0]?.id;
		if (world !== undefined && world === this.sandboxId) {
			this.route = { page: 'sandbox', world };
			this.sandboxSession?.comeBack();
			return;
		}
		if (world !== undefined && this.worlds.recording(world) !== undefined) {
			const { keptRecording } = await RECORDINGS.request();
			if (turn !== this.turn) return;
			const recording = keptRecording(this.worlds, world);
			if (recording) return this.startSandbox(recording, world);
		}
		if (route.world !== undefined) this.note = { tone: 'plain', title: this.t.sandbox.gone, text: '' };
		this.route = { page: 'start' };
		void requestPart(this.route);
	}

	private async followLink(link: string, turn: number): Promise<void> {
		const isFirst = this.route.page === 'shared';
		const before: Route = isFirst ? { page: 'home' } : this.route;
		const part = await SHARED_SESSIONS.request().catch(() => undefined);
		const open = await part?.sessionFrom(link, this);
		if (turn !== this.turn) return;
		// "Back" mustn't open it again.
		this.address.write(before, 'replace');
		if (open) await open();
		else if (isFirst) await this.follow(before);
	}

	private async followLesson(name: string, stepName: string, turn: number): Promise<void> {
		const ids = this.lessons.map(({ id }) => id);
		const asked = name || (this.lastLesson() ?? '');
		const id =
			ids.includes(asked) || isFromElsewhere(asked) ? asked : (nearestWord(asked, ids, asked.length / 2) ?? ids[0]);
		if (id === undefined) return this.follow({ page: 'start' });
		keep('lesson', id);
		const known = this.lesson?.id === id ? this.lesson : undefined;
		// It may be continued, which takes a recording.
		const recordings = !known && this.worlds.of(id).length > 0 && RECORDINGS.request().catch(() => {});
		const lesson = known ?? (await this.loadLesson(id, this.language));
		if (recordings) await recordings;
		// A question that arrives later would push the text below it away.
		const parts = lesson && !known ? partsFor([lesson.steps[stepNamed(lesson, stepName).index]!]) : [];
		if (parts.length > 0) await Promise.allSettled(parts.map((part) => part.request()));
		if (!lesson || turn !== this.turn) return;
		// It was about the lesson before.
		if (this.lesson && !known && this.note?.tone === 'plain') this.note = undefined;
		this.route = { page: 'lesson', lesson: id, step: stepName };
		this.sandboxSession?.leave();
		const { index, isNamed } = stepNamed(lesson, stepName);
		if (name && id !== name) this.note = { tone: 'plain', title: this.t.step.lessonGone(name, lesson.title), text: '' };
		else if (stepName && !isNamed)
			this.note = { tone: 'plain', title: this.t.step.gone(stepName, lesson.steps[index]!.title), text: '' };
		if (known && this.lessonSession) {
			this.lessonSession.comeBack();
			if (stepName === '' || index === this.step) return;
			// Back, Forward and links lead to steps that were seen already as the machines are now.
			if (!this.lessonSession.lessonState?.steps[index]?.visited) return this.walkTo(index);
			this.wanted = index;
			this.place(index, 'none');
			return;
		}
		const session = this.openLessonSession(lesson);
		const kept = worldOfLesson(lesson, stepName === '' ? undefined : index, this.worlds);
		if (kept && (await this.continueLesson(lesson, kept, turn, stepName === '' ? undefined : index))) return;
		if (this.lesson !== lesson) return;
		const left = stepNamed(lesson, this.progress?.step ?? '').index;
		this.resumeAt = stepName === '' && left > 0 ? left : undefined;
		session.notes.restore(this.progress?.answers ?? {});
		await this.startAt(lesson, session, index);
	}

	/** Makes a lesson the one that's open. Its machines aren't there yet. */
	private openLessonSession(lesson: Lesson, isShared?: boolean): Session {
		this.lessonKeeper?.now();
		this.lesson = lesson;
		this.resumeAt = undefined;
		this.focus = lesson.view[0] ?? diagramsOf(lesson.cluster)[0]!;
		this.progress = this.keptProgress.of(lesson.id);
		const session = (this.lessonSession ??= this.newSession());
		// The learner had left the lesson before.
		session.comeBack();
		session.notes.clear();
		this.keepLesson(lesson, session, undefined, isShared);
		return session;
	}

	private keepLesson(lesson: Lesson, session: Session, kept?: string, isShared?: boolean): void {
		const keeper = new Keeper(
			this.worlds,
			() => this.stateOf(session),
			kept,
			(id) => {
				rememberTab(lesson.id, id);
				// Teachers want to know how often a learner has tried a step that isn't finished.
				if (this.lesson?.id === lesson.id && !isShared) this.noteProgress();
			},
			isShared
		);
		this.lessonKeeper = keeper;
		session.onChange = () => keeper.changed();
	}

	/** @returns false if it can't be continued, because the lesson has other machines by now */
	private async continueLesson(lesson: Lesson, kept: string, turn: number, wanted?: number): Promise<boolean> {
		const recordings = RECORDINGS.loaded;
		const recording = recordings?.keptRecording(this.worlds, kept);
		const session = this.lessonSession;
		if (!recording || !session || !recordings?.isOfLesson(recording, lesson)) return false;
		const desk = readDesk(this.worlds.desk(kept));
		this.keepLesson(lesson, session, kept);
		session.notes.takeUp(desk.notes ?? {});
		this.step = stepNamed(lesson, desk.step ?? '').index;
		this.wanted = wanted ?? this.step;
		if (desk.pane) this.pane = desk.pane;
		if (desk.focus) this.focus = desk.focus;
		await session.start(recording, { lesson, desk });
		if (session.stopped) {
			this.worlds.remove(kept);
			return false;
		}
		if (turn === this.turn) this.place(this.step, 'same');
		if (this.wanted !== this.step) await this.walkTo(this.wanted);
		return true;
	}

	protected newSession(source = createLiveSource()): Session {
		const session = new Session(source, {
			ground: this.ground,
			reader: this.screenReader,
			scale: this.scale
		});
		this.screens.add(session.screens);
		return session;
	}

	/** A lesson was written on while the page is open: it begins anew at the step that is open. */
	async takeEdited(lesson: Lesson): Promise<void> {
		this.edited.set(`${lesson.id}/${lesson.language}`, lesson);
		const open = this.lesson;
		if (open?.id !== lesson.id || open.language !== lesson.language) return;
		const step = lesson.steps.findIndex(({ id }) => id === open.steps[this.step]?.id);
		this.lesson = lesson;
		await this.playTo(Math.max(0, step));
	}

	async loadLesson(id: string, language: Language): Promise<Lesson | undefined> {
		const edited = this.edited.get(`${id}/${language}`);
		if (edited) return edited;
		if (isFromElsewhere(id)) return (await FROM_ELSEWHERE.request()).lessonFromElsewhere(this, id, language);
		const entry = this.lessons.find((candidate) => candidate.id === id);
		return entry && retried(entry.load[language]);
	}
}

/** All languages have the same. */
const stepsOf = (entry: CourseEntry | undefined) => (entry?.languages.en ?? entry?.languages['zh-CN'])?.steps ?? [];

/** Without it, the page says that it's missing, and the rest of it works. */
async function requestPart({ page }: Route): Promise<void> {
	const part = partOf(page);
	await Promise.allSettled([part, ...(part === BENCH ? [TERMINAL] : [])].map((one) => one.request()));
}

/** Loads what comes after choosing a lesson or machines. */
function prepareWorld(): void {
	beginSpare();
	TERMINAL.request().catch(() => {});
}

function orderOf(view: readonly DiagramName[], shape: ClusterShape | undefined): DiagramName[] {
	return [...new Set<DiagramName>([...view, ...diagramsOf(shape)])];
}

export const [useApp, provideApp] = createContext<AppState>();
