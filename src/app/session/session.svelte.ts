import type { Lesson } from '../../core/lesson/lesson-types.ts';
import type { ClusterView } from '../../core/view/cluster.ts';
import type { ClusterShape } from '../../core/world/cluster-shape.ts';
import { outcomeOf } from '../../core/world/outcome.ts';
import type { Recording } from '../../core/world/recording.ts';
import type { ScreenLook } from '../screens/screens.ts';
import type { Source, SourceListener } from '../source/source.ts';
import type { Call, MachineInfo, Moment, Past, RunResult, Stopped } from '../worker/protocol.ts';
import { deskOf, paneOf, type SessionDesk } from './desk.ts';
import { Facts } from './facts.svelte.ts';
import { LessonNotes } from './notes.svelte.ts';
import { Playback } from './playback.svelte.ts';
import { RecordingCopy } from './recording-copy.ts';
import { Selection } from './selection.svelte.ts';
import { Terminals } from './terminals.svelte.ts';
import { TimeMachine } from './time-machine.svelte.ts';
import { WebPage } from './web-page.svelte.ts';

export interface StartOptions {
	lesson?: Lesson;
	/** The steps before this one are played first. */
	step?: number;
	playing?: boolean;
	/** What the page showed of the world, if it's continued. */
	desk?: Partial<SessionDesk> | undefined;
	/** Told how the recording has ended. */
	onReplayed?: (end: Moment) => void;
}

/** The running simulation, for whoever plays a step in it. */
export interface Stage {
	/** Changed in place. */
	readonly cluster: ClusterView;
	/** Types into a machine's terminal. */
	input(machine: string, keys: string): void;
	fault(text: string): Promise<{ error?: string }>;
	/** Lets virtual time pass until it's true, or for `ms`. @returns whether it's true */
	until(isTrue: () => boolean, ms: number): Promise<boolean>;
	/** Another simulation has taken its place, or it has stopped. */
	isOver(): boolean;
}

/** One simulated world in the page: starts it, gives it the learner's inputs, and passes what it tells on to its parts. */
export class Session {
	readonly facts = new Facts();
	readonly selection = new Selection(this.facts);
	readonly playback: Playback;
	readonly terminals: Terminals;
	readonly time: TimeMachine;
	/** The browser beside the terminals. */
	readonly web = new WebPage((request) => this.act(() => this.call('browse', request)));
	/** What the learner answered, opened and typed. */
	readonly notes = new LessonNotes();
	/** For calls that only read. What changes the world goes through this class, so that it's stored. */
	readonly call: Call;
	machines = $state.raw<MachineInfo[]>([]);
	phase = $state<'starting' | 'live'>('starting');
	stopped = $state.raw<Stopped | undefined>();
	/** What the world was started from. */
	begun = $state.raw<{ recording: Recording; lesson?: Lesson } | undefined>();
	/** What it's made of. */
	readonly shape = $derived<ClusterShape | undefined>(this.begun?.recording.cluster);
	/** The learner has done something here. */
	isTouched = false;
	/** The learner did something that a reload must bring back. */
	onChange: () => void = () => {};
	/** The step that the learner is reading. The simulation says so a little later, and not in a branch that begins before it. */
	private step: number | undefined;
	/** The terminals aren't as large any more as the machines know: they're told when the present is in view again. */
	private hasOtherSizes = false;
	/** Grows with every world. */
	private life = 0;
	private recorded: RecordingCopy | undefined;
	private readonly stopListening: () => void;

	constructor(
		private readonly source: Source,
		look: ScreenLook
	) {
		const { facts, selection } = this;
		this.call = source.call;
		this.time = new TimeMachine(this, source);
		this.playback = new Playback(source.call, () => (facts.lookedAt ? this.time : undefined));
		this.terminals = new Terminals(
			facts,
			{
				input: (machine, text) => this.input(machine, text),
				resized: (machine, columns, rows) => this.resize(machine, columns, rows),
				drawn: (machine, length) => source.send({ type: 'ack', machine, length }),
				mentions: (text) => selection.mentionsIn(text),
				over: (thing) => selection.pointOver(thing),
				picked: (thing) => selection.pointFor([thing]),
				shown: () => void this.time.showTerminals()
			},
			look
		);
		this.notes.onKeep = () => this.changed();
		this.stopListening = source.listen({
			frame: (...frame) => this.take(...frame),
			output: (machine, text) => this.terminals.write(machine, text, this.phase === 'live'),
			recorded: (first, inputs) => {
				this.recorded?.add(first, inputs);
				if (this.phase === 'live') this.onChange();
			},
			stopped: (stopped) => {
				this.stopped = stopped;
				this.playback.tick();
			}
		});
	}

	/** Virtual time of the moment in view. */
	get now(): number {
		return this.facts.lookedAt?.t ?? this.playback.status.now;
	}

	/** Starts a world, in the place of the one before. */
	async start(recording: Recording, { lesson, step, desk, onReplayed, ...options }: StartOptions = {}): Promise<void> {
		const { playback, terminals } = this;
		const life = this.forget();
		const isPlaying = desk?.playing ?? options.playing ?? true;
		const isReplay = (this.isTouched = recording.inputs.length > 0);
		// How long things take is part of what a lesson tells, so a new one begins at the usual speed, and at its first machine.
		const isSameLesson = this.begun?.lesson?.id === lesson?.id;
		const pace = playback.begin(isPlaying, desk?.speed ?? (isSameLesson ? playback.speed : 1), isReplay);
		this.begun = { recording, ...(lesson && { lesson }) };
		const recorded = (this.recorded = new RecordingCopy(recording));
		if (desk?.branches) this.time.branches.takeUp(desk.branches, recording);
		const machines = await this.call('start', { ...this.begun, ...(step !== undefined && { step }), ...pace });
		if (machines.length === 0 || life !== this.life) return;
		// The terminals that are drawn next may have other sizes, and programs can hear of that.
		if (onReplayed) {
			onReplayed(await this.call('moment'));
			if (life !== this.life) return;
		}
		this.machines = machines;
		const names = machines.map(({ name }) => name);
		terminals.open(names, desk?.columns ?? (isSameLesson ? terminals.columns : undefined));
		if (desk?.web) {
			this.web.takeUp(desk.web);
			terminals.pane = paneOf(desk);
		}
		this.phase = 'live';
		terminals.screens.announce();
		playback.goLive(isPlaying, isReplay);
		recorded.take(await this.call('recording'));
	}

	/** Starts another recording of the same session, and goes on at its end. */
	async restart(recording: Recording, clicks: Record<string, string>): Promise<void> {
		const lesson = this.begun?.lesson;
		const step = this.step ?? this.facts.presentLesson?.current ?? -1;
		await this.start(recording, { desk: deskOf(this), ...(lesson && { lesson }) });
		this.notes.clicks = clicks;
		if (step >= 0) this.enterStep(step);
	}

	/** Starts the world again from its recording. Keys that aren't in it yet are dropped: they may have stopped the worker. */
	async recover(): Promise<void> {
		const { lesson } = this.begun ?? {};
		const recording = this.recorded?.taken(this.playback.status.now);
		if (recording) await this.start(recording, { ...(lesson && { lesson }), desk: this.kept()?.desk });
	}

	/** Everything that it takes to continue another day, up to this moment; undefined while there's nothing new to keep. */
	kept(): { recording: Recording; desk: SessionDesk } | undefined {
		const { begun, recorded } = this;
		if (!recorded || this.phase !== 'live' || this.stopped) return undefined;
		// Opening a lesson alone keeps nothing.
		if (begun?.lesson && !this.isTouched) return undefined;
		const outcome = outcomeOf(this.facts.present.cluster);
		const recording = { ...recorded.withTyped(this.playback.status.now), outcome };
		const branches = this.time.branches.kept(recording);
		return { recording, desk: { ...deskOf(this), ...(branches && { branches }) } };
	}

	/** Something has changed that's stored. */
	changed(isTouched = true): void {
		this.isTouched ||= isTouched;
		this.onChange();
	}

	/** Shows the present again. */
	showPresent(): void {
		this.facts.lookAt(undefined);
		this.selection.followLatest();
		if (this.hasOtherSizes) this.terminals.screens.announce();
		this.hasOtherSizes = false;
		this.playback.backInPresent();
	}

	/** Takes over a new branch: everything is as it was at its beginning. */
	adopt(past: Past, recording: Recording): void {
		const { facts, playback } = this;
		const step = (this.step ??= facts.presentLesson?.current) ?? -1;
		this.life++;
		this.begun = { ...this.begun!, recording };
		this.recorded = new RecordingCopy(recording);
		this.recorded.take(recording);
		facts.adopt(past);
		this.selection.adopt();
		playback.status = { ...playback.status, now: past.t };
		this.notes.dropClicks(facts.present.cluster.commands.length);
		for (const [machine, text] of Object.entries(past.output)) this.terminals.screens.rewrite(machine, text);
		this.hasOtherSizes = true;
		this.showPresent();
		// The learner goes on with the step that they're reading.
		if (past.lesson && step >= 0 && past.lesson.current !== step) void this.call('enterStep', step);
		this.changed();
	}

	/** How a machine is drawn while it is in no swarm. */
	shapeOf(machine: string): 'manager' | 'worker' {
		const { shape } = this;
		if (shape?.classic) {
			const managers = [...this.facts.cluster.classic.managers.values()];
			return managers.some((manager) => manager.running && manager.machine === machine) ? 'manager' : 'worker';
		}
		return shape?.machines.find(({ name }) => name === machine)?.role ?? 'worker';
	}

	input(machine: string, text: string): void {
		// Until the machines are where the learner left them, nobody can type.
		if (this.phase === 'starting') return;
		if (this.time.isInPast) {
			// If it can't begin a branch, the simulation has stopped, and the page says so.
			this.time.here().then(
				() => this.input(machine, text),
				() => {}
			);
			return;
		}
		this.time.forgetUndone();
		// Ctrl+C and Ctrl+U clear the line, with the command that a lesson has typed into it.
		if (/[\x03\x15]/.test(text) && this.notes.typed?.machine === machine) this.notes.typed = undefined;
		this.source.send({ type: 'input', machine, text });
		this.recorded?.type(machine, text);
		this.changed();
	}

	run(machine: string, command: string): Promise<RunResult> {
		return this.act(() => this.call('run', machine, command));
	}

	fault(text: string): Promise<{ error?: string }> {
		return this.act(async () => {
			const { recorded } = this;
			const result = await this.call('fault', text);
			// The answer can overtake the stream, and a reload right after it must bring the fault back.
			await this.call('recording').then(
				(recording) => recorded?.take(recording),
				// The simulation has stopped, and the page says so.
				() => {}
			);
			return result;
		});
	}

	enterStep(index: number): void {
		// Going on in the lesson is nothing that's done in the past.
		if (this.facts.lookedAt) void this.time.toNow();
		this.step = index;
		void this.call('enterStep', index);
		this.changed(false);
	}

	/** Plays something for the learner, as fast as it goes; then time goes on as before. */
	hurry<T>(play: (stage: Stage) => Promise<T>): Promise<T> {
		const { life, playback } = this;
		const isOver = (): boolean => life !== this.life || this.stopped !== undefined;
		const stage: Stage = {
			cluster: this.facts.cluster,
			input: (machine, keys) => this.input(machine, keys),
			fault: (text) => this.fault(text),
			until: (isTrue, ms) => playback.until(isTrue, ms, isOver),
			isOver
		};
		return playback.hurry(() => play(stage), isOver);
	}

	/** Another page is looked at. */
	leave(): void {
		void this.time.toNow();
		this.playback.leave();
	}

	close(): void {
		this.stopListening();
		this.source.close();
		this.terminals.screens.dispose();
	}

	/** What the learner or a program in the page did. Once it's done, the page shows what came of it. */
	private act<T>(what: () => Promise<T>): Promise<T> {
		if (this.time.isInPast) return this.time.here().then(() => this.act(what));
		this.time.forgetUndone();
		const input = what();
		this.changed();
		return input.finally(() => this.facts.catchUp());
	}

	private resize(machine: string, columns: number, rows: number): void {
		// Terminals of the world before are still on the page while the next one starts.
		if (this.phase === 'starting' || !this.shape?.machines.some(({ name }) => name === machine)) return;
		if (this.facts.lookedAt) {
			this.hasOtherSizes = true;
			return;
		}
		this.source.send({ type: 'resize', machine, columns, rows });
		this.changed(false);
	}

	private take(...[status, events, lesson, printed]: Parameters<SourceListener['frame']>): void {
		this.facts.take(events, lesson);
		this.selection.take(events);
		this.playback.take(status);
		this.terminals.takeReaders(status.read);
		// A replay has come back from it already.
		const isNew = this.phase === 'live' && !status.replaying;
		for (const { type } of events) if (isNew && type === 'undo') void this.time.undo();
		if (events.length > 0) this.facts.tell(events);
		this.playback.tick();
		// Only a lesson is printed.
		if (this.begun?.lesson) for (const one of printed) void this.terminals.keepPrinted(one);
	}

	/** @returns the number of the next world */
	private forget(): number {
		this.phase = 'starting';
		this.stopped = this.step = this.notes.typed = undefined;
		for (const part of [this.time, this.facts, this.selection, this.terminals, this.web]) part.forget();
		return ++this.life;
	}
}
