// An election or a request only takes a few virtual milliseconds. Slow motion stops virtual time between two steps of the
// simulation, at a beat, so that the page can show a message on its way. The simulation never notices.
import { WAITING_MS } from '../../../core/sim/net/journey.ts';
import type { Sim } from '../../../core/sim/sim.ts';
import { isRoutine } from '../../../core/trace-events.ts';
import type { ClusterView, SeenEvent } from '../../../core/view/cluster.ts';
import type { Beat, Scene, Topic } from '../../../core/view/slow-motion.ts';
import type { Input } from '../../../core/world/recording.ts';
import type { WorldListener } from './world-instance.ts';

/** The most real ms that slow motion may add to one command or fault, and to one lesson. */
export const BUDGET_MS = { action: 5000, lesson: 30_000 } as const;
/** How much longer than its `ms` a beat waits for the page, which starts its clock once it has drawn the beat. */
const GRACE_MS = 1500;
const RAFT_MS = { timeout: 900, ask: 1100, answer: 900, laterAnswer: 500 } as const;
/** The real ms of a round trip, for the first, second … request of a lesson's step. */
const TRIP_MS = [1400, 900, 650, 500];
/** Elections and changes take this share of their time once a step has shown one. */
const REPEATED = 0.6;

/** The election or change that's being followed. */
interface Followed {
	topic: 'election' | 'change';
	machine: string;
	at: number;
	pace: number;
	hasAsked: boolean;
	arrived: string[];
}

/** An exchange that hasn't been decided within this many virtual ms has failed. */
const EXCHANGE_MS = 200;

/** Stands between a world and its listener. It finds the beats, and keeps back what a message causes until it has arrived. */
export class SlowMotion implements WorldListener {
	/** The topics that the page wants to see. */
	topics: readonly Topic[] = [];
	/** The beat at which time stands still. */
	beat: Beat | undefined;
	/** The real time at which the beat ends, even if the page doesn't end it. */
	deadline = 0;
	private startedAt = 0;
	/** What the current step has to tell the listener. It stays here while the step's message is on its way. */
	private kept: (() => void)[] | undefined;
	/** The world's view, during a step that the pacer can stop after. */
	private view: ClusterView | undefined;
	private id = 0;
	private lessonLeft = Infinity;
	private actionLeft = 0;
	private requests = 0;
	private hasChanged = false;
	/** The topics that have been skipped since the last action. */
	private readonly skipped = new Set<Topic>();
	/** The managers that have stood for election since the last fault. Without a quorum, they'd do so for ever. */
	private readonly candidates = new Set<string>();
	/** How often each topic has been shown in this lesson's step. */
	private shown: Record<Topic, number> = { election: 0, change: 0, request: 0 };
	private followed: Followed | undefined;
	private lastSender = '';

	constructor(
		private readonly listener: WorldListener,
		private readonly clock: () => number
	) {}

	/** True while the page hasn't been told about the last step. */
	get isKeepingBack(): boolean {
		return this.kept !== undefined;
	}

	/** Forgets the beat of a world that has been replaced. */
	reset(): void {
		this.beat = this.kept = this.followed = undefined;
		this.actionLeft = 0;
	}

	setBudget(isLesson: boolean): void {
		this.lessonLeft = isLesson ? BUDGET_MS.lesson : Infinity;
		this.shown = { election: 0, change: 0, request: 0 };
	}

	/** Gives a new command, fault or page in the Browser its own budget. */
	beginAction(): void {
		this.actionLeft = BUDGET_MS.action;
		this.requests = 0;
		this.hasChanged = false;
		this.skipped.clear();
	}

	/**
	 * Runs one step of the simulation, and sets `beat` if time is to stand still after it. The listener only hears of the step
	 * afterwards, because curl prints its answer before its request is reported.
	 */
	step(sim: Pick<Sim, 'step'>, view: ClusterView): boolean {
		this.view = view;
		this.kept = [];
		try {
			return sim.step();
		} finally {
			this.view = undefined;
			if (this.beat?.is !== 'answer' && this.beat?.is !== 'trip') this.passOn();
		}
	}

	private passOn(): void {
		const { kept = [] } = this;
		this.kept = undefined;
		for (const tell of kept) tell();
	}

	/** Ends the beat, and passes on what was kept back. */
	release(): void {
		if (!this.beat) return;
		const ms = this.clock() - this.startedAt;
		this.actionLeft -= ms;
		this.lessonLeft -= ms;
		this.beat = undefined;
		this.passOn();
	}

	/** Ends the beat, and leaves out the further ones of its topic until the next action. */
	skip(): void {
		if (this.beat) this.skipped.add(this.beat.topic);
		this.release();
	}

	/** Runs `tell` now, or once the message that has caused it has arrived. */
	afterArrival(tell: () => void): void {
		if (this.kept) this.kept.push(tell);
		else tell();
	}

	add(event: SeenEvent, pending?: string): void {
		this.see(event);
		this.afterArrival(() => this.listener.add(event, pending));
	}

	print(machine: string, text: string): void {
		this.afterArrival(() => this.listener.print(machine, text));
	}

	announce(input: Input): void {
		this.listener.announce(input);
	}

	private see(event: SeenEvent): void {
		if (event.type === 'lesson.step') this.shown = { election: 0, change: 0, request: 0 };
		if (event.type === 'fault') this.candidates.clear();
		if (event.type === 'command' || event.type === 'fault') this.beginAction();
		if (!this.view || this.beat) return;
		if (event.type === 'journey') this.seeRequest(event);
		else this.seeRaft(event, this.view);
	}

	private seeRequest(journey: Extract<SeenEvent, { type: 'journey' }>): void {
		const isLearners = journey.by === 'browser' || (journey.by === 'command' && journey.from.kind !== 'container');
		if (!isLearners || journey.count === 0 || isRoutine(journey) || !this.wants('request')) return;
		const nth = ++this.requests;
		// A request that hangs has already been drawn on its way.
		if (journey.ms >= WAITING_MS) return;
		this.hold({ topic: 'request', is: 'trip', nth, journey }, TRIP_MS[this.shown.request++] ?? TRIP_MS.at(-1)!);
	}

	private seeRaft(event: SeenEvent, view: ClusterView): void {
		if (event.type === 'net.recv') this.lastSender = event.from;
		if (this.followed && event.t > this.followed.at + EXCHANGE_MS) this.followed = undefined;
		if (!this.followed) return this.begin(event, view);
		const { topic, machine, pace, hasAsked, arrived } = this.followed;
		if (event.type === 'net.send' && event.from === machine && !hasAsked) {
			if (event.reply || event.kind !== (topic === 'election' ? 'V' : 'A')) return;
			this.followed.hasAsked = true;
			this.hold({ topic, is: 'ask', machine }, RAFT_MS.ask * pace);
		} else if (!('where' in event) || event.where !== machine) return;
		else if (event.type === 'raft.role') this.followed = undefined;
		else if (topic === 'election' && event.type === 'raft.votes' && hasAsked) {
			const ms = arrived.length > 0 ? RAFT_MS.laterAnswer : RAFT_MS.answer;
			this.hold({ topic, is: 'answer', machine, from: [this.lastSender], arrived: [...arrived] }, ms * pace);
			arrived.push(this.lastSender);
		} else if (topic === 'change' && event.type === 'raft.commit') {
			const change = view.exchanges.latest.get(machine);
			if (change?.type !== 'change' || !change.isCommitted) return;
			const from = Object.keys(change.parts).filter((name) => change.parts[name]!.answer);
			this.followed = undefined;
			if (hasAsked) this.hold({ topic, is: 'answer', machine, from, arrived }, RAFT_MS.answer * pace);
		}
	}

	/** Starts to follow a manager's first election since the last fault, or a command's first change. */
	private begin(event: SeenEvent, view: ClusterView): void {
		if (event.type !== 'raft.role' && event.type !== 'raft.append') return;
		const exchange = view.exchanges.latest.get(event.where);
		if (exchange?.seq !== event.seq || exchange.type === 'read' || view.managers().length < 2) return;
		const { type: topic, machine } = exchange;
		const isNew =
			exchange.type === 'change'
				? exchange.line !== '' && !this.hasChanged
				: !exchange.isWon && !this.candidates.has(machine);
		if (!isNew || !this.wants(topic)) return;
		if (topic === 'election') this.candidates.add(machine);
		else this.hasChanged = true;
		const pace = this.shown[topic]++ > 0 ? REPEATED : 1;
		this.followed = { topic, machine, at: event.t, pace, hasAsked: false, arrived: [] };
		if (exchange.type === 'election' && exchange.waitedMs !== undefined)
			this.hold({ topic: 'election', is: 'timeout', machine }, RAFT_MS.timeout * pace);
	}

	private wants(topic: Topic): boolean {
		return this.topics.includes(topic) && !this.skipped.has(topic);
	}

	private hold(scene: Scene, ms: number): void {
		const left = Math.min(this.actionLeft, this.lessonLeft);
		if (!this.wants(scene.topic) || ms > left) return;
		this.beat = { ...scene, id: ++this.id, ms };
		this.startedAt = this.clock();
		this.deadline = this.startedAt + Math.min(ms + GRACE_MS, left);
	}
}
