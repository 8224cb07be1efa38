import { isAside, isRoutine, type TraceEvent, type Stamp } from '../trace-events.ts';
import type { Journey } from './journey.ts';
import type { Remark } from './remark.ts';
import { Unwritten } from './unwritten.ts';

export type TracedEvent = TraceEvent & Stamp;
export type TraceListener = (event: TracedEvent) => void;

/** Events that come with every heartbeat, or with every visitor who is served: they are shown live, but neither kept nor a cause of anything. */
export function isNoise(event: TraceEvent): boolean {
	if (event.type === 'life') return true;
	if (event.type === 'visit') return !event.failure && !event.isNews;
	if (event.type === 'journey') return isRoutine(event);
	return (
		event.type === 'raft.timer' || event.type === 'net.recv' || (event.type === 'net.send' && event.noise === true)
	);
}

/** How far the numbers of two asides in a row are apart. */
const ASIDE_STEP = 2 ** -20;
const LONGEST_ERROR = 300;

/**
 * Events that only report. Nothing happens because a manager wrote its log or a command ended, so whatever follows one of
 * them in the same turn keeps the cause that it had. All other events are the cause of what follows them.
 */
const REPORTS: ReadonlySet<TraceEvent['type']> = new Set([
	'command.end',
	'lesson.step',
	'check.pass',
	'net.send',
	'net.drop',
	'raft.append',
	'raft.commit',
	'raft.ignored',
	'raft.load',
	'raft.members',
	'raft.peer',
	'raft.snapshot',
	'raft.stop',
	'raft.truncate',
	'raft.vote',
	'raft.votes',
	'store.apply',
	'store.reset',
	'node.state',
	'node.spec',
	'service.change',
	'object.change',
	'task.state',
	'task.gone',
	'scheduler.assign',
	'scheduler.wait',
	'restart',
	'dispatcher.register',
	'engine.swarm',
	'api.response',
	'health',
	'volume',
	'volume.empty',
	'ingress.ports',
	'ingress.backends',
	'visit',
	'classic.answer'
]);

/**
 * What happened, in order: the one source of all pictures and explanations. State machines never read it.
 *
 * Every event carries its time, its number and the number of the event that led to it. That's `cause`, which the queue
 * (sim.ts) restores for every timer, message and process that an event started. Where several things are done in one go,
 * or something is done because of an object, whoever does it names the cause (`because`, `latest`).
 */
export class Trace {
	/** Number of the event that the code now running was started by; 0 for none. */
	cause = 0;
	/** The request that the code now running is working on. */
	journey: Journey | undefined;
	/** Makes an event of a journey. That takes a view of the whole world. */
	reportJourney: ((journey: Journey) => void) | undefined;
	/**
	 * By the ID of an object, sometimes with a word for one side of it: the event that last changed it. What's done because
	 * of the object has this cause.
	 */
	readonly latest = new Map<string, number>();
	/** Kept events in order, without the noise. */
	readonly kept: TracedEvent[] = [];
	/** How many events `dropKept` has removed from the start of `kept`. */
	dropped = 0;
	/** `after`: how many kept events came before it. */
	readonly remarks: { remark: Remark; t: number; after: number }[] = [];
	/** How many were emitted, with the noise and without the asides. */
	count = 0;
	private lastSeq = 0;
	private readonly listeners: TraceListener[] = [];
	private readonly noise = new Digest();
	/** Of the kept events up to `digested`: the rest is added when somebody asks. */
	private readonly events = new Digest();
	private digested = 0;
	private shared = 0;

	constructor(private readonly clock: { readonly now: number }) {}

	/**
	 * Appends one event. Unless it only reports something, it's the cause of what follows in this turn.
	 * @param event noise is stamped in place, so it has to be a new object
	 * @returns its number (`seq`, from 1).
	 */
	emit(event: TraceEvent): number {
		const isCounted = !isAside(event);
		const seq = (this.lastSeq = isCounted ? ++this.count : this.lastSeq + ASIDE_STEP);
		const isKept = !isNoise(event);
		const traced = (isKept ? Object.assign({}, event) : event) as TracedEvent;
		traced.seq = seq;
		traced.t = this.clock.now;
		traced.cause = this.cause;
		if (!isKept) {
			if (isCounted) this.digestNoise(traced);
		} else {
			this.kept.push(traced);
			if (isCounted && !REPORTS.has(event.type)) this.cause = seq;
		}
		for (const listener of this.listeners) listener(traced);
		return seq;
	}

	remark(remark: Remark): void {
		this.remarks.push({ remark, t: this.clock.now, after: this.dropped + this.kept.length });
	}

	/** Frees the kept events, in a world that nobody looks at. `hash` and `share` are meaningless afterwards. */
	dropKept(): void {
		this.dropped += this.kept.length;
		this.kept.length = 0;
	}

	/** Notes the words of an error, for an incident's debrief. */
	error(where: string, text: string, task = ''): void {
		const short = text.length > LONGEST_ERROR ? `${text.slice(0, LONGEST_ERROR)}…` : text;
		if (text !== '') this.emit({ type: 'error', where, task, text: new Unwritten(short) });
	}

	/** Does something that has another cause than the code around it. */
	because<T>(cause: number, run: () => T): T {
		const around = this.cause;
		this.cause = cause;
		try {
			return run();
		} finally {
			this.cause = around;
		}
	}

	listen(listener: TraceListener): () => void {
		this.listeners.push(listener);
		return () => {
			const at = this.listeners.indexOf(listener);
			if (at >= 0) this.listeners.splice(at, 1);
		};
	}

	/** Takes events that another life of the same recording has traced instead of its own, so that they're in memory only once. */
	share({ kept }: Trace): void {
		const end = Math.min(this.kept.length, kept.length);
		for (; this.shared < end; this.shared++) this.kept[this.shared] = kept[this.shared]!;
	}

	/** 16 hexadecimal digits over every byte emitted so far, noise included: equal hashes, equal runs. */
	hash(): string {
		for (; this.digested < this.kept.length; this.digested++) {
			const event = this.kept[this.digested]!;
			if (!isAside(event)) this.events.addText(JSON.stringify(event));
		}
		return this.events.with(this.noise);
	}

	/** Without the JSON, and character by character only once a word: an idle world does little else. */
	private digestNoise(event: TracedEvent): void {
		const { noise } = this;
		noise.addNumber(event.t);
		noise.addNumber(event.cause);
		switch (event.type) {
			case 'raft.timer':
				noise.addWord(event.where);
				noise.addNumber(event.timeoutMs);
				return;
			case 'net.recv':
				noise.addNumber(event.id);
				noise.addWord(event.from);
				noise.addWord(event.to);
				return;
			case 'net.send':
				noise.addNumber(event.id);
				noise.addWord(event.from);
				noise.addWord(event.to);
				noise.addWord(event.kind + (event.reply ?? ''));
				noise.addWord(event.what);
				noise.addNumber(event.latencyMs);
				return;
			default:
				noise.addText(JSON.stringify(event));
		}
	}
}

/** Two FNV-like hashes of 32 bits, mixed with one another. */
class Digest {
	private low = 0x811c9dc5;
	private high = 0x2bbb42d1;
	/** Hashes of words that come again and again. */
	private readonly words = new Map<string, number>();

	addText(text: string): void {
		let { low, high } = this;
		for (let i = 0; i < text.length; i++) {
			const code = text.charCodeAt(i);
			low = Math.imul(low ^ code, 16777619);
			high = Math.imul(high ^ code, 2246822519);
		}
		this.low = low ^ (high >>> 15);
		this.high = high ^ (low >>> 13);
	}

	addNumber(number: number): void {
		this.low = Math.imul(this.low ^ number, 16777619) ^ (this.high >>> 15);
		this.high = Math.imul(this.high ^ number, 2246822519) ^ (this.low >>> 13);
	}

	addWord(word: string): void {
		let hash = this.words.get(word);
		if (hash === undefined) {
			hash = 0x811c9dc5;
			for (let i = 0; i < word.length; i++) hash = Math.imul(hash ^ word.charCodeAt(i), 16777619);
			this.words.set(word, hash);
		}
		this.addNumber(hash);
	}

	/** Of both. */
	with(other: Digest): string {
		const hex = (n: number): string => (n >>> 0).toString(16).padStart(8, '0');
		return hex(this.high ^ Math.imul(other.high, 16777619)) + hex(this.low ^ Math.imul(other.low, 16777619));
	}
}
