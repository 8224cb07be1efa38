import { commandsOf, type Lesson, type LessonCommand, type Step } from '../../../core/lesson/lesson-types.ts';
import { isNoise } from '../../../core/sim/trace.ts';
import type { ClusterView } from '../../../core/view/cluster.ts';
import type { ClusterShape } from '../../../core/world/cluster-shape.ts';
import { isFileInput, type FileLocation } from '../../../core/world/file-inputs.ts';
import type { SaveFailure } from '../../../core/world/machine-files.ts';
import { outcomeOf } from '../../../core/world/outcome.ts';
import { puzzleIn } from '../../../core/world/puzzle.ts';
import type { Recording } from '../../../core/world/recording.ts';
import type { ScreenAppearance } from '../../xterm/screens.ts';
import { reportActivity, watchActivity } from '../../ui/dom/user-activity.ts';
import { Cancelled, withCancellation } from '../worker-client/cancellation.ts';
import type { Source, SourceListener } from '../worker-client/source.ts';
import type { WorkerHealth } from '../worker-client/watchdog.ts';
import type { Call, HashedRecording, PastState, RunResult, Stopped } from '../worker/protocol.ts';
import type { MachineInfo } from '../../../common/machine-info.ts';
import { uiStateOf, paneOf, type PuzzleEnd, type SessionUiState } from './ui-state.ts';
import { Facts } from './facts.svelte.ts';
import { OpenFiles } from './files.svelte.ts';
import { LessonNotes } from './notes.svelte.ts';
import { Playback } from './playback.svelte.ts';
import type { Preview } from './preview.ts';
import { RecordingCopy } from './recording-copy.ts';
import { Selection } from './selection.svelte.ts';
import { ownSince } from './shared-actions.ts';
import { Stills } from './stills.ts';
import { suspectIn, type Suspect } from './suspect.ts';
import { CLEAR_LINE, Terminals } from './terminals.svelte.ts';
import { TimeMachine } from './time-machine.svelte.ts';
import { WebPage } from './web-page.svelte.ts';

export interface StartOptions {
	lesson?: Lesson;
	/** The index of the lesson step to start at. Earlier steps are autoplayed. */
	step?: number;
	playing?: boolean;
	/** The number of simulation events after which the replay stops. */
	maxEvents?: number;
	/** The saved UI state to restore when resuming a session. */
	desk?: Partial<SessionUiState> | undefined;
	/** Called with the final state once the recording has been replayed. */
	onReplayed?: (end: HashedRecording) => void;
	/**
	 * Set if the page crashed after this many inputs on the last visit. The recording is then only replayed if the
	 * learner asks for it.
	 */
	crashedAfter?: number | undefined;
}

/** Describes a stopped simulation, with the data needed to recover it. */
export interface StoppedSession extends Stopped {
	/** The full recording, including inputs that an interrupted replay didn't reach. */
	recording: Recording;
	/** The number of inputs that the simulation had reached. */
	reached: number;
	/** The input that probably caused the stop, if any. */
	suspect: Suspect | undefined;
}

/**
 * Indicates that the simulation is busy and might hang or crash. If the page dies in this state, the next visit must
 * not replay the session automatically.
 */
export interface CrashRisk {
	/** The number of inputs that the simulation has reached. */
	reached: number;
	/** True if the simulation is stuck. The risk then remains even if the learner closes or reloads the page normally. */
	isStuck: boolean;
}

/** The interface through which autoplay controls the running simulation. */
export interface AutoplayTarget {
	/** The live cluster state, which is mutated in place. */
	readonly cluster: ClusterView;
	/** Types into a machine's terminal. */
	input(machine: string, keys: string): void;
	fault(text: string): Promise<{ error?: string }>;
	readonly files: Pick<OpenFiles, 'read' | 'write'>;
	/**
	 * Waits for `isTrue` to return true, for at most `ms` of virtual time.
	 * @returns true if the condition was met
	 */
	until(isTrue: () => boolean, ms: number): Promise<boolean>;
	/** Returns true if the simulation has stopped or has been replaced. */
	isOver(): boolean;
}

const namesOf = (machines: readonly { name: string }[]): string[] => machines.map(({ name }) => name);

/**
 * The page's side of one simulation. Starts it in the worker, forwards the learner's input, and distributes the
 * resulting events and output.
 */
export class Session {
	readonly facts = new Facts();
	readonly selection = new Selection(this.facts);
	readonly playback: Playback;
	readonly terminals: Terminals;
	readonly time: TimeMachine;
	readonly stills = new Stills(this);
	/** The state of the simulated Browser tab. */
	readonly web = new WebPage(({ connection = 'kept', ...request }) => {
		const lesson = this.initial?.lesson;
		return this.runAction(() =>
			this.call('browse', !lesson || lesson.keepsConnections ? { ...request, connection } : request)
		);
	});
	/** Access to the machines' files, and the editor's tabs. */
	readonly files = new OpenFiles(this, (place, text) => this.writeFile(place, text));
	readonly notes = new LessonNotes();
	/** Calls the worker. Use this only for reads: changes must go through this class's methods, so that they're saved. */
	readonly call: Call;
	machines = $state.raw<MachineInfo[]>([]);
	phase = $state<'starting' | 'live'>('starting');
	stopped = $state.raw<StoppedSession | undefined>();
	/** The UI snapshot to show while a saved session is being replayed. */
	preview = $state.raw<Preview | undefined>();
	/** The recording and lesson that the simulation was started with. */
	initial = $state.raw<{ recording: Recording; lesson?: Lesson } | undefined>();
	/** If this session demonstrates an error, the ID of that error's entry. */
	errorEntry = $state<string>();
	/** If somebody has shared this session, the virtual times of their actions. */
	sharedTimes: readonly number[] | undefined;
	/** The cluster's initial configuration. */
	readonly shape = $derived<ClusterShape | undefined>(this.initial?.recording.cluster);
	/** The puzzle that somebody has made of this sandbox, if any. */
	readonly puzzle = $derived(puzzleIn(this.initial?.recording.inputs ?? []));
	puzzleEnd = $state<PuzzleEnd>();
	/** True if a sandbox has a text of its own, in the place of a lesson's. */
	readonly hasOwnText = $derived(this.errorEntry !== undefined || this.puzzle !== undefined);
	/** True during an incident or a puzzle that the learner has neither fixed nor given up on. */
	readonly isUnsolved = $derived.by(() => {
		if (this.puzzle) return !this.puzzleEnd;
		const { fixed, debrief } = this.facts.presentLesson?.moments ?? {};
		return this.initial?.lesson?.incident !== undefined && (fixed ?? debrief) === undefined;
	});
	/** True while the UI must not reveal an incident's cause. */
	readonly isCauseHidden = $derived.by(() => this.isUnsolved || Object.values(this.notes.diagnosis).includes('asked'));
	/** The virtual time at which the learner takes over in an incident or a puzzle, and otherwise 0. */
	readonly arrival = $derived(
		this.initial?.lesson?.incident ? (this.facts.presentLesson?.steps[0]?.enteredAt ?? 0) : (this.puzzle?.t ?? 0)
	);
	/** True once the learner has done anything in this session. */
	isTouched = false;
	/** Counts the learner's keys, faults and other actions on the cluster. */
	actionCount = $state(0);
	/** Called after a change that needs to be saved. */
	onChange: () => void = () => {};
	/** Saves the session, and then doesn't save it until the result is called. See `inOneStep`. */
	holdSaves: () => () => void = () => () => {};
	/** Returns the index of the first step that the learner can see. Only an embed hides earlier ones. */
	firstStep: () => number = () => 0;
	/** Called with the bug or the refusal that ended an action for which nobody waits. */
	onFailure: (failure: { error: unknown } | { refusal: string }) => void = () => {};
	/** Called when `risk` may have changed. */
	onRisk: () => void = () => {};
	private pulse: WorkerHealth = 'answering';
	/** The options of the last `start` call. */
	private options: StartOptions = {};
	/**
	 * The index of the step that the learner is reading. The simulation's current step can lag behind, or be rewound by a
	 * new branch.
	 */
	private step: number | undefined;
	/** True if a terminal was resized while history was displayed. The new sizes are sent on returning to the present. */
	private hasOtherSizes = false;
	/** Incremented whenever the simulation is replaced, so that async code can detect stale results. */
	private generation = 0;
	/** Resolves when the latest call of `start` has finished, or the session is closed. */
	private starting = Promise.resolve();
	private endStarting = (): void => {};
	private recorded: RecordingCopy | undefined;
	private readonly source: Source;
	private readonly stopListening: () => void;
	private readonly stopWatching = watchActivity((isAttended) => void this.call('setAttended', isAttended));

	constructor(backend: Source, look: ScreenAppearance) {
		const { facts, selection } = this;
		const source = (this.source = withCancellation(backend));
		this.call = source.call;
		this.time = new TimeMachine(this, source);
		this.playback = new Playback(source.call, () => (facts.pastView ? this.time : undefined));
		// A still would hide what happens from now on.
		this.playback.onAdvance = () => this.stills.reset();
		this.terminals = new Terminals(
			facts,
			{
				input: (machine, text, isOverdue) => {
					// Cancel any queued command when the user types, because it would be inserted into the middle of their line.
					if (text !== '\r') delete this.notes.queued[machine];
					this.input(machine, text, isOverdue);
				},
				resized: (machine, columns, rows) => this.resize(machine, columns, rows),
				drawn: (machine, length) => source.send({ type: 'ack', machine, length }),
				mentions: (text) => selection.mentionsIn(text),
				over: (thing) => selection.hoverInTerminal(thing),
				picked: (thing) => selection.highlightBriefly([thing]),
				shown: () => void this.time.showTerminals(),
				stepCommands: () => cardsOf(this.initial?.lesson, facts.presentLesson?.current)
			},
			look
		);
		this.notes.onChange = () => this.changed();
		this.stopListening = source.listen({
			frame: (...frame) => this.handleFrame(...frame),
			output: (machine, text) => {
				this.terminals.write(machine, text, this.phase === 'live');
				this.files.followVi(machine, text);
				this.files.invalidate();
			},
			recorded: (first, inputs) => {
				this.recorded?.add(first, inputs);
				if (facts.ownSince === Infinity) facts.ownSince = ownSince(inputs, this.sharedTimes);
				if (inputs.some(isFileInput)) this.files.hasSaved = true;
				if (this.phase === 'live') this.onChange();
				this.onRisk();
			},
			stopped: (stopped) => this.stop(stopped),
			pulse: (pulse) => {
				this.pulse = pulse;
				this.onRisk();
			}
		});
	}

	/** The displayed virtual time, in ms. */
	get now(): number {
		return this.facts.pastView?.t ?? this.playback.status.now;
	}

	get risk(): CrashRisk | undefined {
		const { pulse, stopped } = this;
		if (stopped)
			return ['hang', 'crash'].includes(stopped.cause) ? { reached: stopped.reached, isStuck: true } : undefined;
		const isBusy = this.phase === 'starting' ? this.isTouched : pulse !== 'answering';
		return isBusy ? { reached: this.recorded?.reached ?? 0, isStuck: pulse === 'stuck' } : undefined;
	}

	/** The step that the learner is reading, or undefined in a sandbox. */
	get shownStep(): Step | undefined {
		const current = this.facts.presentLesson?.current;
		return this.initial?.lesson?.steps[this.step ?? current ?? -1];
	}

	/** The inputs that the worker has confirmed. */
	get inputs(): Recording['inputs'] {
		return this.recorded?.confirmed(0).inputs ?? [];
	}

	/** Starts a simulation from `recording`, replacing the current one. */
	start(recording: Recording, options: StartOptions = {}): Promise<void> {
		const endPrevious = this.endStarting;
		this.starting = new Promise((resolve) => (this.endStarting = resolve));
		endPrevious();
		const { endStarting } = this;
		return this.begin(recording, options).finally(endStarting);
	}

	/**
	 * False if another `start` has replaced the one with `recording`. Check it before you enter a step after a start, or
	 * that step's goals may be checked while the new simulation is still playing the earlier steps.
	 */
	hasStartedFrom(recording: Recording): boolean {
		return this.initial?.recording === recording;
	}

	/** Resolves when the simulation is no longer starting, because it's live, has stopped or was closed. */
	async started(): Promise<void> {
		for (let last; last !== this.starting;) await (last = this.starting);
	}

	private async begin(recording: Recording, options: StartOptions): Promise<void> {
		const { lesson, step, desk, onReplayed, crashedAfter, maxEvents } = (this.options = options);
		const { playback, terminals } = this;
		reportActivity();
		const generation = this.reset();
		this.errorEntry ??= desk?.errorEntry;
		this.puzzleEnd ??= desk?.puzzleEnd;
		const isPlaying = desk?.playing ?? options.playing ?? true;
		const isReplay = (this.isTouched = recording.inputs.length > 0);
		// A different lesson starts in a terminal and at normal speed, because timing is part of what lessons teach.
		const isSameLesson = this.initial?.lesson?.id === lesson?.id;
		const first = this.initial?.lesson && cardsOf(lesson, step)[0]?.node;
		const pace = playback.begin(isPlaying, desk?.speed ?? (isSameLesson ? playback.speed : 1), isReplay);
		this.initial = { recording, ...(lesson && { lesson }) };
		const recorded = (this.recorded = new RecordingCopy(recording));
		this.sharedTimes = desk?.sharedTimes;
		this.facts.ownSince = ownSince(recording.inputs, this.sharedTimes);
		this.preview = isReplay ? desk?.preview : undefined;
		if (this.preview) terminals.open(namesOf(recording.cluster.machines), desk?.columns);
		if (desk?.branches) this.time.branches.deserialize(desk.branches, recording);
		if (crashedAfter !== undefined) {
			this.stop({ at: 0, message: 'The page ended while the simulation was busy.', cause: 'crash' }, crashedAfter);
			return this.idle(recording);
		}
		this.onRisk();
		this.facts.firstStep = lesson ? this.firstStep() : 0;
		const firstStep = Math.max(this.facts.firstStep, step ?? 0);
		const machines = await this.call('start', {
			...this.initial,
			...(firstStep > 0 && { firstStep }),
			...(step !== undefined && { step }),
			...pace,
			maxEvents
		});
		if (generation !== this.generation) return;
		if (this.stopped?.cause === 'neighbour') return this.start(recording, options);
		if (machines.length === 0) return;
		// Capture the final state before the terminals open, because resizing them can affect running programs.
		if (onReplayed) {
			onReplayed(await this.call('moment'));
			if (generation !== this.generation) return;
		}
		this.machines = machines;
		const columns = isSameLesson ? terminals.columns : first ? { machines: [first], active: first } : undefined;
		if (!this.preview) terminals.open(namesOf(machines), desk?.columns ?? columns);
		if (!isSameLesson) terminals.pane = undefined;
		const keys = this.preview?.keys ?? [];
		this.preview = undefined;
		if (desk?.web) {
			this.web.deserialize(desk.web);
			terminals.pane = paneOf(desk);
		}
		this.phase = 'live';
		this.facts.flush();
		this.files.deserialize(desk?.files);
		terminals.screens.sendSizes();
		playback.goLive(isPlaying, isReplay);
		for (const { machine, text } of keys) this.input(machine, text);
		if (keys.length > 0) terminals.show(terminals.shown);
		await this.copyRecording(recorded);
		this.onRisk();
	}

	/** Ends the simulation, even in the middle of a replay. The session is unusable until the next `start`. */
	discard(): void {
		this.generation++;
		if (this.initial) void this.idle(this.initial.recording);
	}

	/** Starts an empty simulation, because the worker may still be running the previous one. */
	private async idle(recording: Recording): Promise<void> {
		await this.call('start', { recording: { ...recording, inputs: [], end: 0 }, playing: false, speed: 1 });
	}

	/** Replays another recording of this session, keeping the UI state and the current step. */
	async restart(recording: Recording, clicks: Record<string, string>): Promise<void> {
		const lesson = this.initial?.lesson;
		const step = this.step ?? this.facts.presentLesson?.current ?? -1;
		await this.start(recording, { desk: uiStateOf(this), ...(lesson && { lesson }) });
		if (!this.hasStartedFrom(recording)) return;
		this.notes.clicks = clicks;
		if (step >= 0) this.enterStep(step);
	}

	/**
	 * Restarts the simulation after a crash or hang.
	 * @param recording the recording to replay, by default the full one
	 */
	async recover(recording?: Recording): Promise<void> {
		const { initial, options, stopped } = this;
		if (!initial || !stopped) return;
		// If the simulation stopped while starting, repeat the original start, including its autoplayed steps.
		const isRepeated = !recording && this.phase === 'starting';
		const from = recording ?? (isRepeated ? initial.recording : stopped.recording);
		await this.start(from, {
			...(initial.lesson && { lesson: initial.lesson }),
			...(isRepeated && options.step !== undefined && { step: options.step }),
			desk: this.uiState(from)
		});
		this.changed(false);
	}

	/** Returns the recording so far. This also works after the simulation has stopped. */
	async recording(): Promise<Recording> {
		if (!this.time.isInPast) await this.files.save();
		return this.stopped?.recording ?? this.call('recording');
	}

	/** Returns the data needed to resume this session later, or undefined if there's nothing worth saving. */
	serialize(): { recording: Recording; desk: SessionUiState } | undefined {
		const { initial, recorded, stopped } = this;
		// Don't save a lesson that was only opened.
		if (!recorded || (!this.isTouched && (initial?.lesson || this.phase === 'starting'))) return undefined;
		const outcome = this.phase === 'live' && outcomeOf(this.facts.present.cluster);
		const recording = stopped?.recording ?? {
			...recorded.withTyped(this.playback.status.now),
			...(outcome && { outcome })
		};
		const preview = this.preview ?? (this.phase === 'live' && !this.time.isInPast ? this.terminals.preview() : {});
		return { recording, desk: { ...this.uiState(recording), preview } };
	}

	/** Reports a change that needs to be saved. */
	changed(isTouched = true): void {
		this.isTouched ||= isTouched;
		this.onChange();
	}

	/** Runs a change that has several parts. Storage has the session as it was before, until all of them are done. */
	async inOneStep<T>(change: () => Promise<T>): Promise<T> {
		const release = this.holdSaves();
		try {
			return await change();
		} finally {
			release();
		}
	}

	/** Shows the present again. */
	showPresent(): void {
		this.facts.lookAt(undefined);
		this.selection.followLatest();
		if (this.hasOtherSizes) this.terminals.screens.sendSizes();
		this.hasOtherSizes = false;
		this.files.invalidate();
		this.playback.backInPresent();
	}

	/** Switches to a new branch, resetting the page's state to the fork point `past`. */
	adopt(past: PastState, recording: Recording): void {
		const { facts, playback } = this;
		const step = (this.step ??= facts.presentLesson?.current) ?? -1;
		this.generation++;
		this.initial = { ...this.initial!, recording };
		this.recorded = new RecordingCopy(recording);
		this.recorded.update(recording);
		this.files.hasSaved = recording.inputs.some(isFileInput);
		// The highlighted lines of an edit that has been undone now hold other text.
		for (const tab of this.files.tabs) tab.marked = [];
		facts.adopt(past);
		facts.ownSince = ownSince(recording.inputs, this.sharedTimes);
		this.terminals.outputs.keepOnly(facts.present.cluster.commands.filter(({ code }) => code !== undefined));
		this.selection.adopt();
		playback.status = { ...playback.status, now: past.t };
		this.notes.dropClicks(facts.present.cluster.commands.length);
		for (const [machine, text] of Object.entries(past.output)) this.terminals.screens.rewrite(machine, text);
		this.hasOtherSizes = true;
		this.showPresent();
		for (const [machine, text] of Object.entries(past.output)) this.files.followVi(machine, text);
		// Keep the learner on the step that they're reading, even if the branch begins before it.
		if (past.lesson && step >= 0 && past.lesson.current !== step) void this.call('enterStep', step);
		this.changed();
	}

	/** Returns the role to draw a machine with while it isn't in a swarm. */
	shapeOf(machine: string): 'manager' | 'worker' {
		const { shape } = this;
		if (shape?.classic) {
			const managers = [...this.facts.cluster.classic.managers.values()];
			return managers.some((manager) => manager.running && manager.machine === machine) ? 'manager' : 'worker';
		}
		return shape?.machines.find(({ name }) => name === machine)?.role ?? 'worker';
	}

	input(machine: string, text: string, isOverdue = false): void {
		// Save the editor's drafts first, so that commands see the files as the editor shows them.
		const saving = this.files.save();
		if (saving) void saving.then(() => this.type(machine, text));
		else this.type(machine, text, isOverdue);
	}

	private type(machine: string, text: string, isOverdue = false): void {
		if (this.preview && !this.stopped) {
			(this.preview.keys ??= []).push({ machine, text });
			return this.changed();
		}
		if (this.phase === 'starting' || this.stopped) return;
		this.actionCount++;
		this.stills.close();
		if (this.time.isInPast) {
			// Typing in the past starts a new branch. That only fails if the simulation has stopped, which is reported
			// separately.
			this.time.branchIfInPast().then(
				() => this.type(machine, text),
				() => {}
			);
			return;
		}
		// Dismiss bash's "Display all 230 possibilities?" prompt with Ctrl+G, because it would swallow the start of the new
		// line.
		if (text.startsWith(CLEAR_LINE) && this.terminals.screens.line(machine).endsWith('(y or n)'))
			this.type(machine, '\x07');
		this.time.clearRedo();
		// Ctrl+C and Ctrl+U clear the line, including any command that the lesson has typed there.
		if (/[\x03\x15]/.test(text) && this.notes.typed?.machine === machine) this.notes.typed = undefined;
		this.source.send({ type: 'input', machine, text, ...(isOverdue && { isOverdue }) });
		this.recorded?.type(machine, text);
		this.changed();
	}

	run(machine: string, command: string): Promise<RunResult> {
		return this.runAction(() => this.call('run', machine, command));
	}

	private writeFile({ machine, path }: FileLocation, text: string): Promise<SaveFailure | undefined> {
		return this.runActionNow(() => this.call('writeFile', machine, path, text));
	}

	fault(text: string): Promise<{ error?: string }> {
		return this.runAction(() => this.call('fault', text));
	}

	/** Injects a fault for a control that has no place for an error. */
	inject(text: string): void {
		this.unawaited(this.fault(text).then(({ error }) => error && !this.stopped && this.onFailure({ refusal: error })));
	}

	/** Reports an action's failure, unless the simulation has been replaced, or has stopped and says so itself. */
	unawaited(action: Promise<unknown>): void {
		action.catch((error: unknown) => {
			if (!this.stopped && !(error instanceof Cancelled)) this.onFailure({ error });
		});
	}

	enterStep(index: number): void {
		// Steps can only be changed in the present.
		this.stills.close();
		if (this.facts.pastView) void this.time.toNow();
		this.step = index;
		void this.call('enterStep', index);
		this.changed(false);
	}

	/** Runs `play` with the simulation at maximum speed, then restores the previous speed. */
	fastForward<T>(play: (stage: AutoplayTarget) => Promise<T>): Promise<T> {
		const { generation, playback } = this;
		const isOver = (): boolean => generation !== this.generation || this.stopped !== undefined;
		const stage: AutoplayTarget = {
			cluster: this.facts.cluster,
			input: (machine, keys) => this.input(machine, keys),
			fault: (text) => this.fault(text),
			files: this.files,
			until: (isTrue, ms) => playback.until(isTrue, ms, isOver),
			isOver
		};
		reportActivity();
		this.stills.close();
		return playback.fastForward(() => play(stage), isOver);
	}

	/** Pauses the session when the learner navigates to another page. */
	leave(): void {
		void this.time.toNow();
		this.playback.leave();
	}

	close(): void {
		// Calls to a closed worker never return.
		this.endStarting();
		this.stopListening();
		this.stopWatching();
		this.source.close();
		this.terminals.screens.dispose();
	}

	/** Runs an action that changes the simulation. Saves the editor's drafts first, and redraws afterwards. */
	private runAction<T>(what: () => Promise<T>): Promise<T> {
		return this.files.save()?.then(() => this.runActionNow(what)) ?? this.runActionNow(what);
	}

	private runActionNow<T>(what: () => Promise<T>): Promise<T> {
		if (this.stopped) return Promise.reject(new Error(this.stopped.message));
		this.actionCount++;
		this.stills.close();
		if (this.time.isInPast) return this.time.branchIfInPast().then(() => this.runActionNow(what));
		this.time.clearRedo();
		const { recorded } = this;
		const input = what();
		this.changed();
		return input.finally(async () => {
			// The worker's report of the input can arrive after its response. Without this, an immediate reload would lose it.
			await this.copyRecording(recorded);
			this.facts.flush();
		});
	}

	private uiState(recording: Recording): SessionUiState {
		// During startup, the terminals and panes haven't been restored yet, so use the state that was passed to `start`.
		const { branches: _, notes: __, ...wanted } = this.phase === 'starting' ? (this.options.desk ?? {}) : {};
		const branches = this.time.branches.serialize(recording);
		return { ...uiStateOf(this), ...wanted, ...(branches && { branches }) };
	}

	private copyRecording(copy: RecordingCopy | undefined): Promise<void> {
		return this.call('recording').then(
			(recording) => copy?.update(recording),
			// Ignore the error: the simulation has stopped, which is reported separately.
			() => {}
		);
	}

	private stop(stopped: Stopped, reached = this.recorded?.reached ?? 0): void {
		if (!this.recorded) return;
		const { cause } = stopped;
		const now = Math.max(stopped.at, this.playback.status.now);
		const recording = this.recorded.withTyped(now);
		const suspect = ['error', 'hang', 'crash'].includes(cause) ? suspectIn(recording, reached) : undefined;
		const at = Math.max(now, recording.inputs.slice(0, reached).at(-1)?.t ?? 0);
		this.stopped = { ...stopped, at, recording, reached, suspect };
		this.pulse = 'answering';
		this.playback.halt();
		this.stills.reset();
		this.onRisk();
		// Recover automatically if another simulation brought down the shared worker. During startup, `start` retries
		// instead.
		if (cause === 'neighbour' && this.phase === 'live') void this.recover();
	}

	private resize(machine: string, columns: number, rows: number): void {
		// Ignore resizes from the previous simulation's terminals, which stay on the page while the next one starts.
		if (this.phase === 'starting' || !this.shape?.machines.some(({ name }) => name === machine)) return;
		if (this.facts.pastView) {
			this.hasOtherSizes = true;
			return;
		}
		this.source.send({ type: 'resize', machine, columns, rows });
		this.changed(false);
	}

	private handleFrame(...[status, events, lesson, printed]: Parameters<SourceListener['frame']>): void {
		for (const one of printed) this.terminals.outputs.add(one);
		this.facts.apply(events, lesson);
		this.selection.apply(events);
		// In slow motion, the picture mustn't trail the line and the terminal.
		if (status.beat ?? this.playback.status.beat) this.facts.flush();
		this.playback.setStatus(status);
		this.terminals.setReaders(status.read);
		// Ignore `undo` commands during a replay, because they already took effect when they were recorded.
		const isNew = this.phase === 'live' && !status.replaying;
		for (const { type } of events) if (isNew && type === 'undo') void this.time.undo();
		if (events.length > 0) this.facts.emit(events);
		if (!events.every(isNoise)) this.files.invalidate();
		this.playback.tick();
	}

	/** Resets all per-simulation state, and returns the new generation number. */
	private reset(): number {
		this.phase = 'starting';
		if (this.pulse === 'stuck') this.pulse = 'answering';
		this.stopped = this.step = this.notes.typed = undefined;
		const { time, facts, selection, stills, terminals, web, files } = this;
		for (const part of [time, facts, selection, stills, terminals, web, files]) part.reset();
		return ++this.generation;
	}
}

/** Returns the commands on the cards of a lesson's step. */
function cardsOf(lesson: Lesson | undefined, index = 0): LessonCommand[] {
	const step = lesson?.steps[index];
	return step ? commandsOf(step) : [];
}
