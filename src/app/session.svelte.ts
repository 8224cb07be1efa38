import type { Lesson } from '../core/lesson/lesson-types.ts';
import type { LessonState } from '../core/lesson/runner.ts';
import { isNoise } from '../core/sim/trace.ts';
import type { ClusterView, CommandView, SeenEvent } from '../core/view/cluster.ts';
import { revived } from '../core/view/revive.ts';
import type { ClusterShape } from '../core/world/cluster-shape.ts';
import type { Recording } from '../core/world/recording.ts';
import type { SeenBy } from './bench/seen-by.ts';
import type { Pointed, Thing, ThingNames } from './bench/pointing.ts';
import type { Story } from './explanation/explained.ts';
import { isTelling, isUrgent, StoryEvents } from './explanation/story-events.ts';
import { deskOf, type SessionDesk } from './kept/desk.ts';
import { RecordingCopy } from './kept/recording-copy.ts';
import { knowingNothing, timelineAt, type Known } from './known.ts';
import { LessonNotes } from './lesson/notes.svelte.ts';
import type { Stage } from './lesson/terminal-machines.ts';
import { StepEnds } from './lesson/step-ends.ts';
import { BENCH } from './parts.ts';
import { Redraws } from './redraws.ts';
import type { Source } from './source/source.ts';
import { textToInsert, tokenFor, type Tokens } from './terminal/carried.ts';
import { closeColumn, nextColumn, showIn, split, type Columns } from './terminal/columns.ts';
import { plainText } from './terminal/plain.ts';
import { programName } from './terminal/program-name.ts';
import { findTraps } from './terminal/punctuation.ts';
import { Screens, type ScreenLook } from './terminal/screens.ts';
import type { KeptBranches } from './time/branches/branches.svelte.ts';
import type { LookedAt, TimeMachine } from './time/time-machine.svelte.ts';
import type { Timeline } from './time/timeline.ts';
import { WebPage } from './web/web-page.svelte.ts';
import type { MachineInfo, Moment, Past, PrintedBy, RunResult, Status, Stopped } from './worker/protocol.ts';

/** How long what a hint shows has its ring. */
const POINTED_MS = 4000;
/** How long the explanation line speaks of what the pointer rests on in a terminal. */
const RESTS_MS = 6000;
const IDLE: Status = { now: 0, playing: false, speed: 1, waiting: false, read: [] };
/** Virtual seconds for each real one while commands are played for the learner; the page then hears no heartbeats. */
const FAST = 100;

/** One simulated world and all that the page knows of it. The lesson and the sandbox have one each. */
export class Session {
	machines = $state.raw<MachineInfo[]>([]);
	status = $state.raw<Status>(IDLE);
	/** How fast time really passes. While something is played for the learner, that isn't the speed they've chosen. */
	pace = $state(1);
	/** Grows whenever `cluster`, `timeline` or `past` have changed, or another moment is in view; they are changed in place. */
	version = $state(0);
	/** Grows instead when nothing but heartbeats has come: only timers and messages of Raft have changed. */
	beats = $state(0);
	/** The moment of the past that's in view; undefined: the present is. */
	lookedAt = $state.raw<LookedAt | undefined>();
	/** The same, for what an effect does when it ends: there, `lookedAt` would be the one before. */
	private isLookingBack = false;
	/** The terminals aren't as large any more as the machines know: they're told when the present is in view again. */
	private hasOtherSizes = false;
	private presentLesson = $state.raw<LessonState | undefined>();
	/** The step that the learner is reading. The simulation says so a little later, and not in a branch that begins before it. */
	private step: number | undefined;
	stopped = $state.raw<Stopped | undefined>();
	phase = $state<'starting' | 'live'>('starting');
	/** Terminals side by side; the active one is where commands go. */
	columns = $state.raw<Columns>({ machines: [], active: '' });
	/** Machines that have printed something while they were not shown. */
	unread = $state.raw<ReadonlySet<string>>(new Set());
	/** The event in the explanation line: the last one, unless one is held or the line is in use. */
	latest = $state.raw<SeenEvent | undefined>();
	private newest: SeenEvent | undefined;
	private isLineInUse = false;
	held = $state.raw<SeenEvent | undefined>();
	/** Held only because the pointer is over its mark. */
	private isGlance = false;
	/** Whose view of the cluster was chosen; undefined: nothing was. */
	seenBy = $state.raw<SeenBy | undefined>();
	/** Marks that have a ring in the diagrams: what a terminal's pointer or a hint speaks of. */
	pointed = $state.raw<Pointed | undefined>();
	private pointing: ReturnType<typeof setTimeout> | undefined;
	/** More than heartbeats has come since `version` last grew. */
	private hasNews = false;
	private readonly redraws = new Redraws(() => {
		if (this.hasNews) this.version++;
		else this.beats++;
		this.hasNews = false;
	});
	private names: { version: number; names: ThingNames } | undefined;
	/** As in `status.read`, but it only changes when a program begins or ends reading, not with every frame. */
	private read = $state.raw<readonly string[]>([]);
	/** Machines asked for, while they start. */
	expected = $state(0);
	/** What the world was made of. */
	shape = $state.raw<ClusterShape | undefined>();
	private known = knowingNothing();
	/** Everything that has happened, also if an earlier moment is in view. */
	past = new StoryEvents();
	private timeMachine: TimeMachine | undefined;
	/** What was stored of other branches, until somebody needs it. */
	private keptBranches: KeptBranches | undefined;
	/** Made when it's needed. */
	private told: Story | undefined;
	stepEnds = new StepEnds();
	/** What commands of the lesson printed, by machine and number of the command. */
	private printed = $state.raw<Readonly<Record<string, string>>>({});
	/** The browser beside the terminals. */
	readonly web: WebPage;
	/** What the learner answered, opened and typed. */
	readonly notes = new LessonNotes();
	readonly screens: Screens;
	private resumes = true;
	/** Another page is looked at. */
	private isAway = false;
	/** What was asked for last. The simulation says so a little later. */
	private isPlaying = true;
	/** Somebody has stopped time since this world began to start. */
	private isHeld = false;
	private speed = 1;
	private isFast = false;
	/** The learner has done something here. */
	isTouched = false;
	/** Grows with every world. */
	private life = 0;
	private recorded: RecordingCopy | undefined;
	/** Told about every frame, even if nothing but time has passed. */
	private readonly clocks = new Set<() => void>();
	private readonly greeted = new Set<string>();
	/** Told about every batch of events, for what moves in the diagrams. */
	private readonly watchers = new Set<(events: readonly SeenEvent[]) => void>();
	private readonly stopListening: () => void;
	/** What the world was started from. */
	begun = $state.raw<{ recording: Recording; lesson?: Lesson } | undefined>();
	/** Chinese punctuation was pasted: what, and where. */
	pasted = $state.raw<{ machine: string; text: string } | undefined>();
	/** What a screen reader reads out: the output of terminals that are shown. */
	spoken = $state.raw<{ machine: string; text: string; more: number }>({ machine: '', text: '', more: 0 });
	/** What was copied from a terminal last: so many lines, or nothing because the browser refused. */
	copied = $state.raw<{ lines: number | undefined } | undefined>();
	/** Tokens that terminals have shown, to carry them to another machine. */
	tokens = $state.raw<Tokens>({});
	/** The learner did something that a reload must bring back. */
	onChange: () => void = () => {};

	constructor(
		private readonly source: Source,
		look: ScreenLook
	) {
		this.web = new WebPage((request) => this.recordedBy(() => source.call('browse', request)));
		this.screens = new Screens(
			{
				input: (machine, text) => this.input(machine, text),
				resized: (machine, columns, rows) => {
					// Terminals of the world before are still on the page while the next one starts.
					if (this.phase === 'starting' || !this.shape?.machines.some(({ name }) => name === machine)) return;
					if (this.lookedAt) {
						this.hasOtherSizes = true;
						return;
					}
					source.send({ type: 'resize', machine, columns, rows });
					this.changed(false);
				},
				drawn: (machine, length) => source.send({ type: 'ack', machine, length }),
				pasted: (machine, text) => {
					if (findTraps(text).length > 0) this.pasted = { machine, text };
				},
				mentions: (text) => {
					const names = this.thingNames();
					return names ? BENCH.loaded!.mentionsIn(text, names) : [];
				},
				over: (thing) => this.pointOver(thing),
				picked: (thing) => this.pointFor([thing]),
				say: (machine, text, more) => (this.spoken = { machine, text, more }),
				copied: (lines) => (this.copied = { lines }),
				token: (machine, token) => {
					if (this.tokens[machine]?.token === token.token) return;
					const at = Math.max(0, ...Object.values(this.tokens).map((one) => one.at)) + 1;
					this.tokens = { ...this.tokens, [machine]: { ...token, at } };
				},
				carry: (machine) => this.insertToken(machine)
			},
			look
		);
		this.notes.onKeep = () => this.changed();
		this.stopListening = source.listen({
			frame: (status, events, lesson, printed) => {
				this.take(status, events, lesson);
				for (const one of printed) void this.keepPrinted(one);
			},
			output: (machine, text) => {
				this.screens.write(machine, text);
				// A prompt alone is no news, neither the first one nor when a new width draws it again.
				const isFirst = !this.greeted.has(machine);
				this.greeted.add(machine);
				if (
					!isFirst &&
					text.includes('\n') &&
					!this.columns.machines.includes(machine) &&
					this.phase === 'live' &&
					!this.unread.has(machine)
				) {
					this.unread = new Set([...this.unread, machine]);
				}
			},
			recorded: (first, inputs) => {
				this.recorded?.add(first, inputs);
				if (this.phase === 'live') this.onChange();
			},
			stopped: (stopped) => {
				this.stopped = stopped;
				for (const clock of [...this.clocks]) clock();
			}
		});
	}

	/**
	 * Starts a world, in the place of the one before.
	 * @param options.desk what the page showed of it, if it's continued
	 * @param options.onReplayed told how the recording has ended
	 */
	async start(
		recording: Recording,
		options: {
			lesson?: Lesson;
			step?: number;
			playing?: boolean;
			desk?: Partial<SessionDesk> | undefined;
			onReplayed?: (end: Moment) => void;
		} = {}
	): Promise<void> {
		this.forget();
		const { desk } = options;
		const playing = desk?.playing ?? options.playing ?? true;
		// How long things take is part of what a lesson tells, so a new one begins at the usual speed.
		const isSameLesson = this.begun?.lesson?.id === options.lesson?.id;
		this.speed = desk?.speed ?? (isSameLesson ? this.speed : 1);
		const isReplay = recording.inputs.length > 0;
		const life = this.life;
		this.isFast = isReplay;
		this.isTouched = isReplay;
		// Another lesson begins at its first machine.
		const keepsColumns = desk?.columns !== undefined || isSameLesson;
		this.begun = { recording, ...(options.lesson && { lesson: options.lesson }) };
		const recorded = (this.recorded = new RecordingCopy(recording));
		this.keptBranches = desk?.branches;
		if (desk?.branches) this.timeMachine?.branches.takeUp(desk.branches, recording);
		this.expected = recording.cluster.machines.length;
		this.shape = recording.cluster;
		const machines = await this.source.call('start', {
			recording,
			...(options.lesson && { lesson: options.lesson }),
			...(options.step !== undefined && { step: options.step }),
			playing: playing && !isReplay && !this.isAway,
			speed: isReplay ? FAST : this.speed
		});
		if (machines.length === 0 || life !== this.life) return;
		// The terminals that are drawn next may have other sizes, and programs can hear of that.
		if (options.onReplayed) {
			options.onReplayed(await this.source.call('moment'));
			if (life !== this.life) return;
		}
		this.machines = machines;
		if (desk?.columns?.machines.every((name) => machines.some((machine) => machine.name === name)))
			this.columns = desk.columns;
		if (desk?.web) Object.assign(this.web, desk.web);
		const there = this.columns.machines.filter((name) => machines.some((machine) => machine.name === name));
		this.columns =
			keepsColumns && there.includes(this.shown)
				? { machines: there, active: this.shown }
				: { machines: [machines[0]!.name], active: machines[0]!.name };
		this.unread = new Set();
		this.phase = 'live';
		this.screens.announce();
		this.isFast = false;
		if (isReplay) void this.source.call('setSpeed', this.speed);
		this.resumes = this.isPlaying = playing && !this.isHeld;
		if (isReplay && this.resumes && !this.isAway) void this.source.call('play');
		if (this.isHeld) void this.source.call('pause');
		recorded.take(await this.source.call('recording'));
	}

	/** Everything that it takes to continue another day, up to this moment; undefined while there's nothing new to keep. */
	kept(): { recording: Recording; desk: SessionDesk } | undefined {
		const { begun, recorded, status, stopped } = this;
		if (!recorded || this.phase !== 'live' || stopped) return undefined;
		// Opening a lesson alone keeps nothing.
		if (begun?.lesson && !this.isTouched) return undefined;
		const outcome = BENCH.loaded?.outcomeOf(this.known.cluster);
		const recording = { ...recorded.withTyped(status.now), ...(outcome && { outcome }) };
		const desk = deskOf(this, this.isAway ? this.resumes : this.isPlaying, this.speed);
		const branches = this.timeMachine ? this.timeMachine.branches.kept(recording) : this.keptBranches;
		return { recording, desk: { ...desk, ...(branches && { branches }) } };
	}

	/** Starts the world again from its recording. Keys that aren't in it yet are dropped: they may have stopped the worker. */
	async recover(): Promise<void> {
		const { lesson } = this.begun ?? {};
		const recording = this.recorded?.taken(this.status.now);
		if (recording) await this.start(recording, { ...(lesson && { lesson }), desk: this.kept()?.desk });
	}

	private changed(isTouched = true): void {
		this.isTouched ||= isTouched;
		this.onChange();
	}

	/** The cluster at the moment in view. */
	get cluster(): ClusterView {
		return (this.lookedAt ?? this.known).cluster;
	}

	get timeline(): Timeline {
		return (this.lookedAt ?? this.known).timeline;
	}

	get lessonState(): LessonState | undefined {
		return this.lookedAt ? this.lookedAt.lesson : this.presentLesson;
	}

	/** How everything is now, whatever is in view. */
	get present(): Known & { lessonState: LessonState | undefined; now: number } {
		return { ...this.known, lessonState: this.presentLesson, now: this.status.now };
	}

	/** Looks back, and changes the past. It comes with the diagrams. */
	get time(): TimeMachine | undefined {
		if (!this.timeMachine && BENCH.loaded) {
			this.timeMachine = new BENCH.loaded.TimeMachine(this, this.source);
			const { keptBranches, begun } = this;
			if (keptBranches && begun) this.timeMachine.branches.takeUp(keptBranches, begun.recording);
		}
		return this.timeMachine;
	}

	/** Whether time goes on: the present's, or that of the past in view. */
	get isRunning(): boolean {
		return this.lookedAt ? (this.timeMachine?.isPlaying ?? false) : this.status.playing;
	}

	/**
	 * Shows another moment.
	 * @param told what the explanation line speaks of
	 * @param events what has happened since the last one, if that's known
	 */
	lookAt(moment: LookedAt | undefined, told?: SeenEvent, events: readonly SeenEvent[] = []): void {
		this.lookedAt = moment;
		this.isLookingBack = moment !== undefined;
		this.held = undefined;
		this.latest = moment ? told : this.newest;
		this.version++;
		if (moment) {
			if (this.timeMachine?.isPlaying) for (const watcher of this.watchers) watcher(events);
			return;
		}
		if (this.hasOtherSizes) this.screens.announce();
		this.hasOtherSizes = false;
		if (this.isPlaying && !this.isAway) void this.source.call('play');
	}

	/** Takes over a new branch: everything is as it was at its beginning. */
	adopt({ t, seq = Infinity, view, lesson, output }: Past, recording: Recording): void {
		const step = (this.step ??= this.presentLesson?.current) ?? -1;
		this.life++;
		this.begun = { ...this.begun!, recording };
		this.recorded = new RecordingCopy(recording);
		this.recorded.take(recording);
		this.past = new StoryEvents(this.past.events.filter((event) => event.t <= t && event.seq <= seq));
		this.told = undefined;
		this.known = { cluster: revived(view!), timeline: timelineAt(this.past.events, t) };
		this.newest = this.past.events.findLast(isTelling);
		this.presentLesson = lesson;
		this.status = { ...this.status, now: t };
		this.notes.dropClicks(this.known.cluster.commands.length);
		for (const [machine, text] of Object.entries(output)) this.screens.rewrite(machine, text);
		this.hasOtherSizes = true;
		this.lookAt(undefined);
		// The learner goes on with the step that they're reading.
		if (lesson && step >= 0 && lesson.current !== step) void this.source.call('enterStep', step);
		this.changed();
	}

	/** Starts another recording of the same session, and goes on at its end. */
	async restart(recording: Recording, clicks: Record<string, string>): Promise<void> {
		const lesson = this.begun?.lesson;
		const step = this.step ?? this.presentLesson?.current ?? -1;
		const desk = deskOf(this, this.isPlaying, this.speed);
		await this.start(recording, { desk, ...(lesson && { lesson }) });
		this.notes.clicks = clicks;
		if (step >= 0) this.enterStep(step);
	}

	/** Something else than an input has changed what's stored. */
	noteChange(): void {
		this.changed();
	}

	/** What has happened, in sentences. Only for what comes with the diagrams. */
	get story(): Story {
		this.told ??= new BENCH.loaded!.Story(this.past.events);
		return this.told;
	}

	/** Machine whose terminal is active. */
	get shown(): string {
		return this.columns.active;
	}

	/** Virtual time of the moment in view. */
	get now(): number {
		return this.lookedAt?.t ?? this.status.now;
	}

	show(machine: string): void {
		if (!this.machines.some(({ name }) => name === machine)) return;
		this.web.shown = false;
		this.columns = showIn(this.columns, machine);
		if (this.unread.has(machine)) this.unread = new Set([...this.unread].filter((name) => name !== machine));
		if (this.lookedAt) void this.time?.showTerminals();
	}

	/** How a machine is drawn while it is in no swarm. */
	shapeOf(machine: string): 'manager' | 'worker' {
		const { shape } = this;
		if (shape?.classic) {
			const managers = [...this.cluster.classic.managers.values()];
			return managers.some((manager) => manager.running && manager.machine === machine) ? 'manager' : 'worker';
		}
		return shape?.machines.find(({ name }) => name === machine)?.role ?? 'worker';
	}

	/** One terminal more beside the active one. */
	split(): void {
		this.columns = split(
			this.columns,
			this.machines.map(({ name }) => name)
		);
		this.show(this.shown);
	}

	/** Whether there is room for one more, and a machine for it. */
	get canSplit(): boolean {
		return (
			nextColumn(
				this.columns,
				this.machines.map(({ name }) => name)
			) !== undefined
		);
	}

	closeColumn(machine: string): void {
		this.columns = closeColumn(this.columns, machine);
	}

	/** Rings marks for four seconds. */
	pointFor(things: readonly Thing[]): void {
		this.pointed = BENCH.loaded?.pointedAt(things, this.cluster);
		clearTimeout(this.pointing);
		this.pointing = setTimeout(() => (this.pointed = undefined), POINTED_MS);
	}

	/** The pointer is over a name in a terminal, or has left it. */
	private pointOver(thing: Thing | undefined): void {
		clearTimeout(this.pointing);
		this.pointed = thing && BENCH.loaded?.pointedAt([thing], this.cluster);
		this.glance(thing && BENCH.loaded?.seqOfThing(thing, this.cluster));
		// A pointer that rests doesn't ask any more.
		if (thing) this.pointing = setTimeout(() => this.glance(undefined), RESTS_MS);
	}

	/** undefined until there are diagrams in which something could have a mark. */
	private thingNames(): ThingNames | undefined {
		if (this.names?.version !== this.version) {
			const bench = BENCH.loaded;
			this.names = bench && { version: this.version, names: new bench.ThingNames(this.cluster) };
		}
		return this.names?.names;
	}

	input(machine: string, text: string): void {
		// Until the machines are where the learner left them, nobody can type.
		if (this.phase === 'starting') return;
		if (this.isInPast) {
			// If it can't begin a branch, the simulation has stopped, and the page says so.
			this.inPresent(() => this.input(machine, text)).catch(() => {});
			return;
		}
		this.timeMachine?.forgetUndone();
		// Ctrl+C and Ctrl+U clear the line, with the command that a lesson has typed into it.
		if (/[\x03\x15]/.test(text) && this.notes.typed?.machine === machine) this.notes.typed = undefined;
		this.source.send({ type: 'input', machine, text });
		this.recorded?.type(machine, text);
		this.changed();
	}

	/** Types the token that another terminal has printed last. @returns false if there's none that this machine needs */
	insertToken(machine: string): boolean {
		const token = tokenFor(machine, this.tokens, this.reader(machine) !== undefined);
		if (token) this.screens.type(machine, textToInsert(token, this.screens.line(machine)));
		return token !== undefined;
	}

	/** The command that holds a machine's terminal, if one runs. */
	running(machine: string): CommandView | undefined {
		return this.cluster.commands.findLast((command) => command.machine === machine && command.code === undefined);
	}

	/** The program that takes what is typed on a machine, in place of its shell: 'docker login'. */
	reader(machine: string): string | undefined {
		const line = this.read.includes(machine) ? this.running(machine)?.line : undefined;
		return line === undefined ? undefined : programName(line);
	}

	/** The past is in view, or a new branch is being made there. */
	private get isInPast(): boolean {
		return this.lookedAt !== undefined || this.timeMachine?.isChanging === true;
	}

	/** Does something as soon as the moment in view is the present. */
	private async inPresent<T>(act: () => T | Promise<T>): Promise<T> {
		await this.time?.here();
		return act();
	}

	/** Another page is looked at: time stands still until one comes back. */
	leave(): void {
		void this.timeMachine?.toNow();
		if (this.phase === 'live' && !this.isAway) this.resumes = this.isPlaying;
		this.isAway = true;
		this.setPlaying(false);
	}

	comeBack(): void {
		this.isAway = false;
		if (this.resumes && this.phase === 'live') this.setPlaying(true);
	}

	play = (): void => {
		if (this.lookedAt) return this.time?.play();
		this.isHeld = false;
		this.setPlaying(true);
	};
	pause = (): void => {
		if (this.lookedAt) return this.time?.pause();
		this.isHeld = true;
		this.setPlaying(false);
	};
	/** Lets time go on after something that needed it to stand still, unless somebody has stopped it in the meantime. */
	goOn(): void {
		if (!this.isHeld) this.setPlaying(true);
	}
	private setPlaying(isPlaying: boolean): void {
		this.isPlaying = isPlaying;
		if (isPlaying) void this.source.call('play');
		else void this.source.call('pause');
	}
	stepEvent = (): void => {
		if (this.lookedAt) return void this.time?.step(1);
		this.isHeld = true;
		this.isPlaying = false;
		void this.source.call('stepEvent');
	};
	setSpeed = (speed: number): void => {
		this.speed = speed;
		void this.source.call('setSpeed', speed);
	};
	run = (machine: string, command: string): Promise<RunResult> =>
		this.recordedBy(() => this.source.call('run', machine, command));
	fault = (text: string): Promise<{ error?: string }> =>
		this.recordedBy(async () => {
			const { recorded } = this;
			const result = await this.source.call('fault', text);
			// The answer can overtake the stream, and a reload right after it must bring the fault back.
			await this.source.call('recording').then(
				(recording) => recorded?.take(recording),
				// The simulation has stopped, and the page says so.
				() => {}
			);
			return result;
		});
	recording = (): Promise<Recording> => this.source.call('recording');
	snapshot = (): Promise<unknown> => this.source.call('snapshot');
	hash = (): Promise<string> => this.source.call('hash');
	moment = (): Promise<Moment> => this.source.call('moment');

	/** What the learner or a program in the page did. Once it's done, the page shows what came of it. */
	private recordedBy<T>(act: () => Promise<T>): Promise<T> {
		if (this.isInPast) return this.inPresent(() => this.recordedBy(act));
		this.timeMachine?.forgetUndone();
		const input = act();
		this.changed();
		return input.finally(() => this.redraws.catchUp());
	}

	enterStep(index: number): void {
		// Going on in the lesson is nothing that's done in the past.
		if (this.lookedAt) void this.timeMachine?.toNow();
		this.step = index;
		void this.source.call('enterStep', index);
		this.changed(false);
	}

	/** Plays something for the learner, as fast as it goes; then time goes on as before. */
	async hurry<T>(play: (stage: Stage) => Promise<T>): Promise<T> {
		const { life, speed, isPlaying } = this;
		const isOver = (): boolean => life !== this.life || this.stopped !== undefined;
		this.isFast = true;
		void this.source.call('setSpeed', FAST);
		if (!isPlaying) this.setPlaying(true);
		try {
			return await play({
				cluster: this.cluster,
				input: (machine, keys) => this.input(machine, keys),
				fault: (text) => this.fault(text),
				until: (isTrue, ms) => this.until(isTrue, ms, isOver),
				isOver
			});
		} finally {
			if (!isOver()) {
				this.isFast = false;
				void this.source.call('setSpeed', speed);
				if (!isPlaying || this.isAway) this.setPlaying(false);
			}
		}
	}

	private until(isTrue: () => boolean, ms: number, isOver: () => boolean): Promise<boolean> {
		const end = this.now + ms;
		return new Promise((resolve) => {
			const look = (): void => {
				const isReached = !isOver() && isTrue();
				if (!isReached && !isOver() && this.now < end) return;
				this.clocks.delete(look);
				resolve(isReached);
			};
			this.clocks.add(look);
			look();
		});
	}

	watch(watcher: (events: readonly SeenEvent[]) => void): () => void {
		this.watchers.add(watcher);
		return () => this.watchers.delete(watcher);
	}

	/** Holds the explanation line at an event; undefined lets it follow what happens. */
	hold(seq: number | undefined): void {
		this.held = seq === undefined ? undefined : this.past.find(seq);
		this.isGlance = false;
	}

	/** The same while the pointer rests on a mark, or until something urgent happens. */
	glance(seq: number | undefined): void {
		this.hold(seq);
		this.isGlance = seq !== undefined;
	}

	/** Shows what an event has led to at its moment. */
	goTo(event: SeenEvent): void {
		void this.time?.lookAt(event);
	}

	/** Shows the last event in the explanation line again, and what it has led to. */
	followLatest(): void {
		if (this.lookedAt) return void this.time?.toNow();
		this.held = undefined;
		this.latest = this.newest;
	}

	/** While somebody uses the explanation line, it doesn't change: they may be about to press one of its links. */
	useLine(isInUse: boolean): void {
		this.isLineInUse = isInUse;
		if (!isInUse && !this.isLookingBack) this.latest = this.newest;
	}

	/** Says why a check is not reached, in `language`: the world speaks the language it was started in. */
	say(step: number, check: number, lesson: Lesson): string {
		const said = this.lessonState?.steps[step]?.checks[check]?.say ?? '';
		const begun = this.begun?.lesson;
		if (said === '' || !begun || begun.language === lesson.language) return said;
		const checks = (l: Lesson) => l.steps[step]?.blocks.flatMap((b) => (b.type === 'check' ? [b.check] : [])) ?? [];
		const place = checks(begun)[check]?.else.findIndex((reason) => reason.say === said) ?? -1;
		return checks(lesson)[check]?.else[place]?.say ?? said;
	}

	close(): void {
		this.stopListening();
		this.source.close();
		this.screens.dispose();
	}

	/** Docker was stopped by a command. After a fault, the fault itself is the news. */
	private isStoppedByHand(event: SeenEvent): boolean {
		if (event.type !== 'machine' || event.daemon !== 'down' || event.power === 'off') return false;
		return this.past.find(event.cause)?.type !== 'fault';
	}

	private take(status: Status, events: readonly SeenEvent[], lesson: LessonState | undefined): void {
		const isNew = this.phase === 'live' && !status.replaying;
		for (const event of events) {
			this.stepEnds.before(event, this, this.begun?.lesson?.view ?? []);
			this.known.cluster.apply(event);
			if (isNoise(event)) continue;
			this.known.timeline.apply(event);
			this.past.add(event);
			// A replay has come back from it already.
			if (isNew && event.type === 'undo') void this.time?.undo();
			if (isTelling(event) || this.isStoppedByHand(event)) this.newest = event;
			if (this.isGlance && isUrgent(event)) this.hold(undefined);
		}
		this.pace = status.replaying ? FAST : status.speed;
		// How fast a replay goes isn't what the learner has chosen.
		this.status = this.isFast ? { ...status, speed: this.speed } : status;
		if (status.read.join() !== this.read.join()) this.read = status.read;
		if (lesson) this.presentLesson = lesson;
		if (!this.lookedAt && (!this.isLineInUse || !this.latest)) this.latest = this.newest;
		if (events.length > 0) {
			this.hasNews ||= !events.every(isNoise);
			this.redraws.request(this.hasNews);
			for (const watcher of this.watchers) watcher(events);
		}
		for (const clock of [...this.clocks]) clock();
	}

	/** What a command has printed, as its terminal showed it; undefined for what nobody typed. */
	printedBy({ machine, id }: Pick<CommandView, 'machine' | 'id'>): string | undefined {
		return this.printed[`${machine} ${id}`];
	}

	private async keepPrinted({ machine, id, text }: PrintedBy): Promise<void> {
		const { begun, cluster } = this;
		// Only a lesson is printed.
		if (!begun?.lesson) return;
		const plain = await plainText(text);
		if (this.cluster === cluster) this.printed = { ...this.printed, [`${machine} ${id}`]: plain };
	}

	private forget(): void {
		this.life++;
		this.isHeld = false;
		this.isTouched = false;
		this.lookedAt = undefined;
		this.isLookingBack = false;
		this.timeMachine?.forget();
		this.known = knowingNothing();
		this.past = new StoryEvents();
		this.told = undefined;
		this.stepEnds = new StepEnds();
		this.printed = {};
		this.stopped = undefined;
		this.latest = undefined;
		this.newest = undefined;
		this.held = undefined;
		this.presentLesson = this.step = undefined;
		this.pasted = undefined;
		this.copied = undefined;
		this.tokens = {};
		this.pointed = undefined;
		this.seenBy = undefined;
		this.web.forget();
		this.phase = 'starting';
		this.status = { ...IDLE, speed: this.speed };
		this.read = [];
		this.screens.clear();
		this.greeted.clear();
		this.notes.typed = undefined;
		this.version++;
		for (const clock of [...this.clocks]) clock();
	}
}
