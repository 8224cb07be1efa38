import type { UndoableAction } from '../../../core/lesson/guide/undoable-action.ts';
import { learnerStartIndex } from '../../../core/lesson/incident/incident.ts';
import { isNoise } from '../../../core/sim/trace.ts';
import { reviveView } from '../../../core/view/revive.ts';
import type { ClusterView, SeenEvent } from '../../../core/view/cluster.ts';
import { isFileInput } from '../../../core/world/file-inputs.ts';
import type { Input, Recording } from '../../../core/world/recording.ts';
import { headlineAt } from './headline.ts';
import { isSignificant } from './event-log.ts';
import { countSetUpInputs } from './set-up-inputs.ts';
import { recordingBefore, type Suspect } from './suspect.ts';
import { timelineAt, type TimelineEntry } from './timeline.ts';
import type { Session } from './session.svelte.ts';
import type { Source } from '../worker-client/source.ts';
import { Branches, type Branch } from './branches.svelte.ts';

/** The interval between frames while history is playing back, in real ms. */
const FRAME_MS = 100;
/** Ctrl+U. After an undo, this clears the undone command from the prompt. */
const CLEAR_LINE = '\x15';

const isAction = (input: Input): boolean =>
	input.type === 'key'
		? /[\r\n]/.test(input.data)
		: input.type === 'run' || input.type === 'fault' || isFileInput(input);

/**
 * Implements viewing history, undo, redo and branching for a session. Viewing history only reads recorded data. Any
 * input while the past is displayed starts a new branch, and the old branch is preserved.
 */
export class TimeMachine {
	readonly branches = new Branches();
	/** True while history is playing back. */
	isPlaying = $state(false);
	/** How many inputs came with an embed's session or a post's hidden set-up. Undo stops after them. */
	givenInputs = $state(0);
	private timer: ReturnType<typeof setTimeout> | undefined;
	/** The target of the latest seek, until it has been displayed. */
	private seekTarget: { t: number; seq?: number } | undefined;
	private showing: Promise<void> | undefined;
	/** Resolves when all queued undo, redo and branch operations have finished. Undefined if there are none. */
	private changing = $state.raw<Promise<unknown> | undefined>();
	/** The historical output that each machine's terminal is currently showing. */
	private readonly texts = new Map<string, string>();
	/** The redo stack: branches that were left by Undo, with the most recent last. */
	private redoStack = $state.raw<readonly Branch[]>([]);
	/** True while switching to another branch. */
	private isSwitching = false;

	constructor(
		private readonly session: Session,
		private readonly source: Source
	) {}

	/** Displays the state at the end of virtual millisecond `t`. If calls overlap, the last one wins. */
	seek(t: number, seq?: number): Promise<void> {
		// Wait for any pending undo or redo, because it returns to the present and would cancel this seek.
		return this.changing?.then(() => this.seek(t, seq)) ?? this.seekNow(t, seq);
	}

	private seekNow(t: number, seq?: number): Promise<void> {
		this.session.stills.close();
		// Don't seek if the simulation has stopped and its history is lost, because the worker may be gone.
		if (this.session.stopped && !this.session.stopped.hasPast) return Promise.resolve();
		const { isCauseHidden, arrival } = this.session;
		if (isCauseHidden && t < arrival) [t, seq] = [arrival, undefined];
		this.seekTarget = { t: Math.max(0, Math.round(t)), ...(seq !== undefined && { seq }) };
		this.showing ??= this.runSeeks().finally(() => (this.showing = undefined));
		return this.showing;
	}

	/** Seeks to the time of `event`, and shows that event in the explanation line. */
	seekToEvent(event: Pick<SeenEvent, 't' | 'seq'>): Promise<void> {
		return this.seek(event.t, event.seq);
	}

	/** Seeks to the previous or next significant event. */
	step(direction: -1 | 1): Promise<void> {
		const { session } = this;
		const { events } = session.facts.past;
		const at = session.facts.pastView?.seq ?? session.selection.latest?.seq ?? Infinity;
		const isNext = (event: SeenEvent): boolean =>
			isSignificant(event) && (direction < 0 ? event.seq < at : event.seq > at);
		const next = direction < 0 ? events.findLast(isNext) : events.find(isNext);
		if (next) return this.seekToEvent(next);
		return direction < 0 ? Promise.resolve() : this.toNow();
	}

	/** Seeks by `ms`, relative to the displayed time. */
	seekBy(ms: number): Promise<void> {
		return this.seek((this.seekTarget?.t ?? this.session.now) + ms);
	}

	/** Plays back history at the current speed until it reaches the present. */
	play(): void {
		this.isPlaying = true;
		let last = performance.now();
		const next = async (): Promise<void> => {
			const now = performance.now();
			await this.seekBy((now - last) * this.session.playback.status.speed);
			last = now;
			if (this.isPlaying && this.session.facts.pastView) this.timer = setTimeout(() => void next(), FRAME_MS);
			else this.pause();
		};
		this.timer = setTimeout(() => void next(), FRAME_MS);
	}

	pause(): void {
		clearTimeout(this.timer);
		this.isPlaying = false;
	}

	toNow(): Promise<void> {
		return this.seek(Infinity);
	}

	private async runSeeks(): Promise<void> {
		while (this.seekTarget) {
			const { t, seq } = this.seekTarget;
			if (t < this.session.playback.status.now) await this.show(t, seq);
			else if (this.session.facts.pastView) await this.leave();
			if (this.seekTarget?.t === t) this.seekTarget = undefined;
		}
	}

	private async show(t: number, seq: number | undefined): Promise<void> {
		const { session } = this;
		const { pastView: moment, cluster: before } = session.facts;
		const { machines } = session.terminals.columns;
		const past = await this.source.call('look', { at: t, machines, ...(moment && { since: moment.t }) });
		if (session.facts.pastView !== moment || session.phase !== 'live') return;
		const { events } = session.facts.past;
		for (const event of past.events ?? []) {
			before.apply(event);
			if (!isNoise(event)) moment?.timeline.apply(event);
		}
		const headline = (seq === undefined ? undefined : session.facts.past.find(seq)) ?? headlineAt(events, past.t).event;
		this.showTexts(past.output);
		session.facts.lookAt({
			t: past.t,
			seq: headline?.seq ?? 0,
			cluster: past.view ? reviveView(past.view) : before,
			timeline: moment && past.events ? moment.timeline : timelineAt(events, past.t),
			lesson: past.lesson
		});
		session.selection.lookBackAt(headline);
		if (this.isPlaying) session.facts.emit(past.events ?? []);
	}

	/** Loads the historical output for terminals that have just become visible. */
	async showTerminals(): Promise<void> {
		const { pastView: moment } = this.session.facts;
		const machines = this.session.terminals.columns.machines.filter((machine) => !this.texts.has(machine));
		if (!moment || machines.length === 0) return;
		const past = await this.source.call('look', { at: moment.t, machines });
		if (this.session.facts.pastView?.t === past.t) this.showTexts(past.output);
	}

	private showTexts(output: Readonly<Record<string, string>>): void {
		for (const [machine, text] of Object.entries(output)) {
			const shown = this.texts.get(machine);
			if (shown === text) continue;
			this.texts.set(machine, text);
			this.session.terminals.screens.rewrite(machine, text, shown);
		}
	}

	/** Stops displaying history, and restores the terminals' current output. */
	private async leave(): Promise<void> {
		const { session } = this;
		this.pause();
		const past = await this.source.call('look', { at: session.playback.status.now, machines: [...this.texts.keys()] });
		this.showTexts(past.output);
		this.texts.clear();
		session.showPresent();
	}

	/**
	 * Starts a new branch if the past is displayed, or waits for a pending undo or redo. Await this before sending any
	 * input.
	 */
	async branchIfInPast(): Promise<void> {
		if (!this.changing && this.session.facts.pastView) await this.enqueue(() => this.branch());
		else await this.changing;
	}

	/** True while the past is displayed or an undo or redo is pending. Input must then wait for `branchIfInPast`. */
	get isInPast(): boolean {
		return this.session.facts.pastView !== undefined || this.changing !== undefined;
	}

	/** True while an undo, redo or branch switch is in progress. */
	get isChanging(): boolean {
		return this.changing !== undefined;
	}

	/** Queues `change` behind any pending changes, because the user can press Undo faster than it completes. */
	private enqueue<T>(change: () => Promise<T>): Promise<T> {
		const changed = (this.changing ?? Promise.resolve()).then(change);
		const settled = changed
			.catch(() => {})
			.then(() => {
				if (this.changing === settled) this.changing = undefined;
			});
		this.changing = settled;
		return changed;
	}

	/** Clears the redo stack. Called whenever there is new input. */
	clearRedo(): void {
		if (this.redoStack.length > 0) this.redoStack = [];
	}

	/** True if the learner has run a command, injected a fault or saved a file since they began. */
	get canUndo(): boolean {
		const { facts, files, arrival, isTouched, puzzle } = this.session;
		const { commands, faults, moments } = facts.present.timeline;
		// In an incident, only the learner's own actions can be undone, not the commands that set it up.
		if (arrival > 0 && !puzzle) return moments.at(-1)?.kind !== 'step' || isTouched;
		if (commands + faults === 0 && !files.hasSaved) return false;
		void files.saveCount;
		const { inputs } = this.session;
		const first = this.firstUndoable(inputs);
		return first === 0 || inputs.some((input, i) => i >= first && isAction(input));
	}

	/** Returns the index of the first input that Undo may take back, which is the one with which the learner began. */
	private firstUndoable(inputs: readonly Input[]): number {
		// A step that opens the timeline may ask the learner to undo what an earlier step has done.
		if (this.session.shownStep?.show?.includes('timeline')) return 0;
		return Math.max(this.givenInputs, learnerStartIndex(inputs), countSetUpInputs(inputs, this.session.notes.played));
	}

	get canRedo(): boolean {
		return this.redoStack.length > 0;
	}

	/**
	 * Rewinds to just before the last command, fault or file edit, unless that was before the learner began.
	 * @param until if given, rewinds to before the last action up to this virtual time, whoever's it was
	 * @returns false if there's nothing to undo
	 */
	undo(until?: number): Promise<boolean> {
		return this.rewind(until, (last) => {
			if (until !== undefined) return last;
			const { inputs } = this.session;
			const kept = inputs.findLastIndex(({ t }) => t < last.t) + 1 + last.before.length;
			// A terminal's sizes can come in any order with the last keys of the set-up, and needn't stay.
			const isSetUpLost = inputs.slice(kept, this.firstUndoable(inputs)).some(({ type }) => type !== 'size');
			return isSetUpLost ? undefined : last;
		});
	}

	/**
	 * Rewinds to a point in the recording, and keeps the rest as a branch.
	 * @returns false if nothing can be undone
	 */
	rewindTo(point: UndoableAction): Promise<boolean> {
		return this.rewind(undefined, () => point);
	}

	private async rewind(
		until: number | undefined,
		pointFor: (last: UndoableAction) => UndoableAction | undefined
	): Promise<boolean> {
		// Save the editor's drafts first, because an unsaved edit is the most recent action.
		const saving = this.isInPast ? undefined : this.session.files.save();
		if (saving) await saving;
		return this.enqueue(async () => {
			const { session } = this;
			const { initial } = session;
			if (session.stopped) return false;
			await this.seekNow(Infinity);
			const last = await this.source.call('lastAction', until);
			if (!last || session.initial !== initial) return false;
			const action = pointFor(last);
			if (!action) return false;
			// Display the earlier state immediately, because replaying the simulation up to it takes a while.
			await this.seekNow(action.t - 1);
			const left = await this.branchAt(action.t - 1, action.before);
			this.redoStack = [...this.redoStack, left];
			if (action.typedOn !== undefined) this.source.send({ type: 'input', machine: action.typedOn, text: CLEAR_LINE });
			session.changed();
			return true;
		});
	}

	/**
	 * Reverts the last `undo`.
	 * @returns false if there's nothing to redo
	 */
	redo(): Promise<boolean> {
		return this.enqueue(async () => {
			const last = this.redoStack.at(-1);
			if (!last) return false;
			this.redoStack = this.redoStack.slice(0, -1);
			await this.enter(last);
			return true;
		});
	}

	/** Switches to another branch, and continues from its end. */
	switchTo(branch: Branch): Promise<void> {
		return this.enqueue(() => this.enter(branch));
	}

	/**
	 * Restarts a stopped simulation from just before the suspected input. The rest of the recording is preserved as a
	 * branch.
	 */
	async resumeBefore(recording: Recording, { index, t, machine, text }: Suspect): Promise<void> {
		const { branches, session } = this;
		const before = session.facts.present.timeline.moments.filter((moment) => moment.t < t);
		const at = { t, seq: before.at(-1)?.seq ?? 0 };
		// Add a timeline entry for the suspected input, because the simulation may have stopped before reporting it.
		const seq = Math.max(at.seq, branches.current.from?.seq ?? 0) + 1;
		const last: TimelineEntry = { t, seq, kind: 'command', text: `${machine && `${machine}$ `}${text || '…'}` };
		const clicks = { ...session.notes.clicks };
		branches.begin(at, branches.leave({ recording, clicks, moments: [...before, last], stopsAt: index }));
		await session.recover(recordingBefore(recording, index));
		if (!session.stopped) session.notes.dropClicks(session.facts.present.cluster.commands.length);
	}

	private async enter(branch: Branch): Promise<void> {
		const { session } = this;
		await this.seekNow(Infinity);
		this.branches.leave(await this.present());
		this.branches.enter(branch);
		if (branch.played) session.notes.played = { ...branch.played };
		await this.replay(branch);
	}

	/** Changes every branch in the same way, and replays the current one. Undo and redo go on as before. */
	rewrite(change: (branch: Branch) => Branch): Promise<void> {
		return this.enqueue(async () => {
			await this.seekNow(Infinity);
			const [current, ...others] = (await this.allBranches()).map(change);
			this.redoStack = this.redoStack.map(change);
			this.branches.others = others;
			this.branches.enter(current!);
			await this.replay(current!);
		});
	}

	private async replay({ recording, clicks }: Branch): Promise<void> {
		this.isSwitching = true;
		try {
			await this.session.restart(recording, clicks);
		} finally {
			this.isSwitching = false;
		}
		this.session.changed();
	}

	private async branch(): Promise<void> {
		const { pastView } = this.session.facts;
		if (!pastView) return;
		await this.branchAt(Math.max(pastView.t, this.session.arrival));
		this.clearRedo();
	}

	/** Starts a new branch at virtual time `t`, and returns the previous branch. */
	private async branchAt(t: number, retainedInputs: readonly Input[] = []): Promise<Branch> {
		const { session } = this;
		this.pause();
		const present = await this.present();
		const past = await this.source.call('branch', t, retainedInputs);
		const left = this.branches.leave(present);
		this.texts.clear();
		const recording = await this.source.call('recording');
		session.adopt(past, recording);
		this.givenInputs = Math.min(this.givenInputs, recording.inputs.length);
		this.branches.begin({ t: past.t, seq: past.seq ?? session.facts.past.events.at(-1)?.seq ?? 0 }, left);
		return left;
	}

	/** Returns a snapshot of the current branch. */
	async present(): Promise<Pick<Branch, 'recording' | 'clicks' | 'played' | 'moments'>> {
		const { session } = this;
		return {
			recording: await session.recording(),
			clicks: { ...session.notes.clicks },
			played: { ...session.notes.played },
			moments: [...session.facts.present.timeline.moments]
		};
	}

	/** Returns all branches, with the current one first. */
	async allBranches(): Promise<Branch[]> {
		return [{ ...this.branches.current, ...(await this.present()) }, ...this.branches.others];
	}

	/** Returns a branch's cluster state at time `at`, or its final state if the branch ends earlier. */
	async clusterOf(branch: Branch, at: number): Promise<{ t: number; cluster: ClusterView }> {
		const isPresent = branch.id === this.branches.current.id;
		const past = isPresent
			? await this.source.call('look', { at, machines: [] })
			: await this.source.call('beside', recordingBefore(branch.recording, branch.stopsAt ?? Infinity), at);
		return { t: past.t, cluster: reviveView(past.view!) };
	}

	/** Resumes the simulation, which was paused for comparing branches. */
	stopComparing(): void {
		if (!this.session.facts.pastView) this.session.showPresent();
	}

	/** Resets the state for a new simulation. The branches are preserved during a branch switch. */
	reset(): void {
		this.pause();
		this.texts.clear();
		this.seekTarget = undefined;
		if (this.isSwitching) return;
		this.clearRedo();
		this.branches.clear();
		this.givenInputs = 0;
	}
}
