import { encodeMessage, type ClientAction, type FromServer, type ServerState } from '../../common/connect-protocol.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { explainGoal } from '../../core/lesson/explain/explain-goal.ts';
import { LessonRunner } from '../../core/lesson/run/runner.ts';
import type { SeenEvent } from '../../core/view/cluster.ts';
import { InputError } from '../../site/input-error.ts';
import { KeepList } from '../../core/redaction/redactor.ts';
import type { RealSwarm } from '../real/connect.ts';
import { causeFault, type FaultInjector } from '../real/faults.ts';
import { Masks, withoutValues } from './masks.ts';
import { Terminal } from './terminal.ts';

/** A connected browser tab. */
export interface Tab {
	/** Sends one line of JSON. */
	send(line: string): void;
	close(): void;
}

/** Browsers allow six connections per server, and each tab holds one open. This leaves two for other requests. */
const MAX_TABS = 4;
/** Number of recent events that a new tab receives. */
const LAST_EVENTS = 1000;
/** When the trace exceeds this many events, the older half is dropped. */
const MAX_EVENTS = 20_000;
/** Events that arrive within this time are sent as one batch. */
const BATCH_MS = 30;
const TICK_MS = 1000;
/** A program is paused when a tab has more than this many characters of its output left to render. */
const MAX_UNRENDERED = 400_000;

/** The state that all browser tabs share: a real swarm, one terminal per machine, and the open lesson. */
export class SharedSwarm {
	private readonly tabs = new Map<Tab, Map<string, number>>();
	private readonly terminals: ReadonlyMap<string, Terminal>;
	private readonly missing: ServerState['missing'] = {};
	private readonly masks: Masks;
	private sentGaps = '';
	private runner: LessonRunner | undefined;
	private events: SeenEvent[] = [];
	private batchTimer: NodeJS.Timeout | undefined;
	private readonly tickTimer: NodeJS.Timeout;
	private mayBreak = false;

	constructor(
		private readonly swarm: RealSwarm,
		private readonly lessons: readonly Lesson[],
		private readonly faults: FaultInjector | undefined,
		keep = new KeepList()
	) {
		this.masks = new Masks(swarm.view, keep);
		this.terminals = new Map(
			swarm.machines.map(({ name }) => [
				name,
				new Terminal(name, swarm, {
					output: (text) => this.print(name, text),
					ended: () => this.broadcast({ type: 'ended', machine: name })
				})
			])
		);
		for (const { id, cluster } of lessons) {
			const missing = cluster.machines.map(({ name }) => name).filter((name) => !this.terminals.has(name));
			if (missing.length > 0) this.missing[id] = missing;
		}
		swarm.listen((event) => {
			this.events.push(event);
			this.batchTimer ??= setTimeout(() => this.flushEvents(), BATCH_MS);
			const { retained: kept } = swarm.sim.trace;
			if (kept.length > MAX_EVENTS) kept.splice(0, MAX_EVENTS / 2);
		});
		this.tickTimer = setInterval(() => this.flushEvents(), TICK_MS);
	}

	/**
	 * Adds a tab, and sends it the current state.
	 * @returns a function to call when the tab closes
	 */
	join(tab: Tab): () => void {
		for (const first of [...this.tabs.keys()].slice(0, Math.max(0, this.tabs.size + 1 - MAX_TABS))) {
			first.send(this.line({ type: 'replaced' }));
			this.tabs.delete(first);
			first.close();
		}
		// Flush pending events to the existing tabs first. The new tab's snapshot already includes them.
		this.flushEvents();
		const used = [...this.terminals].filter(([, { text }]) => text !== '');
		const output = Object.fromEntries(used.map(([name, { text }]) => [name, text]));
		// Append the terminal output separately, because it isn't redacted.
		tab.send(`${this.line({ type: 'whole', ...this.snapshot() }).slice(0, -1)},"output":${encodeMessage(output)}}`);
		for (const [machine, { hasExited: isOver }] of this.terminals)
			if (isOver) tab.send(this.line({ type: 'ended', machine }));
		this.tabs.set(tab, new Map());
		return () => {
			this.tabs.delete(tab);
			for (const machine of this.terminals.keys()) this.applyBackpressure(machine);
		};
	}

	/**
	 * Performs an action that a tab has requested.
	 * @throws InputError if the action is invalid or not allowed
	 */
	async perform(action: ClientAction, tab: Tab | undefined): Promise<void> {
		switch (action.type) {
			case 'input':
				return this.terminal(action.machine).input(this.masks.unmasked(action.text));
			case 'resize':
				return this.terminal(action.machine).resize(clampSize(action.columns), clampSize(action.rows));
			case 'ack': {
				const undrawn = tab && this.tabs.get(tab);
				undrawn?.set(action.machine, Math.max(0, (undrawn.get(action.machine) ?? 0) - action.length));
				return this.applyBackpressure(action.machine);
			}
			case 'lesson':
				return this.open(action.id);
			case 'step':
				this.runner?.enter(action.index);
				return;
			case 'allow faults':
				this.mayBreak = true;
				return this.sendSnapshot();
			case 'fault':
				if (!this.mayBreak) throw new InputError('first confirm that this swarm may be broken');
				await causeFault(this.swarm, action.text, this.faults);
				return this.swarm.poll();
			default:
				throw new InputError("the page and the server don't fit together. Reload the page");
		}
	}

	close(): void {
		clearInterval(this.tickTimer);
		clearTimeout(this.batchTimer);
		for (const terminal of this.terminals.values()) terminal.close();
		for (const tab of this.tabs.keys()) tab.close();
		this.tabs.clear();
	}

	private terminal(machine: string): Terminal {
		const terminal = this.terminals.get(machine);
		if (!terminal) throw new InputError(`there's no connection to a machine called ${machine}`);
		return terminal;
	}

	private open(id: string): void {
		const lesson = this.lessons.find((one) => one.id === id);
		if (!lesson && id !== '') throw new InputError(`there's no lesson called ${id}`);
		// The previous runner stays subscribed to events, so disable it by clearing its current step.
		if (this.runner) this.runner.state.current = -1;
		this.swarm.sim.observer = undefined;
		const runner = (this.runner = lesson && new LessonRunner(this.swarm.sim, lesson, this.swarm.view));
		if (runner) runner.canBeCopied = false;
		if (runner) runner.explain = (goal) => withoutValues(explainGoal(runner, goal));
		// Unlock all steps, because a real swarm can't be replayed to the start of a step.
		for (const step of this.runner?.state.steps ?? []) step.visited = true;
		this.runner?.enter(0);
		this.sendSnapshot();
		void this.swarm.poll();
	}

	private snapshot(): ServerState {
		const { swarm, runner, mayBreak } = this;
		const { retained: kept } = swarm.sim.trace;
		const last = kept.length - LAST_EVENTS;
		return {
			now: swarm.sim.now,
			machines: swarm.machines.map(({ name }) => {
				const address = swarm.view.machines.get(name)?.address ?? '';
				const isManager = swarm.view.machines.get(name)?.manager === true;
				return { name, address, role: isManager ? 'manager' : 'worker' };
			}),
			localShells: swarm.machines.flatMap(({ name, isShellLocal }) => (isShellLocal ? name : [])),
			view: swarm.view,
			// Include older `lesson.step` events too, because the page looks up where each step began.
			events: kept.filter(
				(event, i) => i >= last || (event.type === 'lesson.step' && event.lesson === runner?.lesson.id)
			),
			lesson: runner?.state,
			mayBreak,
			missing: this.missing,
			gaps: swarm.gaps
		};
	}

	private sendSnapshot(): void {
		this.flushEvents();
		this.broadcast({ type: 'whole', ...this.snapshot() });
	}

	private flushEvents(): void {
		clearTimeout(this.batchTimer);
		this.batchTimer = undefined;
		const { events, runner, swarm } = this;
		this.events = [];
		const { gaps } = swarm;
		if (gaps.join() !== this.sentGaps) this.broadcast({ type: 'gaps', gaps });
		this.sentGaps = gaps.join();
		if (this.tabs.size === 0) return;
		const now = Math.max(swarm.sim.now, Date.now() - swarm.sim.epochMs);
		this.broadcast({ type: 'frame', now, events, ...(runner && { lesson: runner.state }) });
	}

	private broadcast(message: FromServer): void {
		if (this.tabs.size === 0) return;
		const line = this.line(message);
		for (const tab of this.tabs.keys()) tab.send(line);
	}

	private line(message: FromServer): string {
		return this.masks.line(message, this.runner?.lesson);
	}

	/** Sends terminal output to all tabs. It isn't redacted, because users need to see the tokens that they ask for. */
	private print(machine: string, text: string): void {
		const line = encodeMessage({ type: 'output', machine, text } satisfies FromServer);
		for (const [tab, undrawn] of this.tabs) {
			undrawn.set(machine, (undrawn.get(machine) ?? 0) + text.length);
			tab.send(line);
		}
		this.applyBackpressure(machine);
	}

	/** Pauses a machine's output while the slowest tab is too far behind, and resumes it otherwise. */
	private applyBackpressure(machine: string): void {
		const max = Math.max(0, ...[...this.tabs.values()].map((undrawn) => undrawn.get(machine) ?? 0));
		this.terminals.get(machine)?.setPaused(max > MAX_UNRENDERED);
	}
}

/** Clamps a number of terminal columns or rows to a valid value. */
const clampSize = (given: number): number => Math.min(1000, Math.max(1, Math.round(Number(given)) || 1));
