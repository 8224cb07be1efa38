import type { LessonState } from '../../../core/lesson/run/runner.ts';
import { isNoise } from '../../../core/sim/trace.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { Input } from '../../../core/world/recording.ts';
import { EventFilter, FILTER_SPEED } from './event-filter.ts';
import type { Host } from './host.ts';
import { OutputCapture } from './output-capture.ts';
import type { Status } from './protocol.ts';

/** The minimum interval between frames, in real ms. */
export const FRAME_MS = 16;
/** The interval between frames that contain only the time and heartbeats. The page's clock shows tenths of a second. */
const CLOCK_MS = 100;
/** Replaces CLOCK_MS when the simulation runs faster than real time. */
const FAST_CLOCK_MS = 33;
/** The page counts as idle after this long with nothing but clock updates and heartbeats. */
const IDLE_MS = 20_000;
/**
 * Slower clock intervals to use after `afterMs` without activity. Redrawing the clock is an idle page's main CPU cost.
 */
const IDLE_CLOCK_INTERVALS = [
	{ afterMs: IDLE_MS, clockMs: 5000 },
	{ afterMs: 2000, clockMs: 1000 }
] as const;
/** The backpressure limit: the simulation pauses while a terminal has more than this many characters left to render. */
const MAX_BACKLOG = 128 * 1024;

/**
 * Sends a simulation's activity to the page. Inputs and terminal output are sent immediately. Events and status are
 * batched into rate-limited frames.
 */
export class FrameSender {
	private output = new Map<string, string>();
	/** The number of inputs that have been sent to the page. */
	private inputsSent = 0;
	private readonly printed = new OutputCapture();
	/** The number of characters sent to each terminal that it hasn't rendered yet. */
	private readonly backlog = new Map<string, number>();
	private events: SeenEvent[] = [];
	private readonly filter = new EventFilter();
	private last = -Infinity;
	/** The real time at which anything other than clock updates and heartbeats was last sent. */
	private lastActivity = -Infinity;
	private lastPosted = '';
	private lastNow = -1;
	private lessonText = '';
	private cancelFlush = (): void => {};

	constructor(
		private readonly host: Host,
		private readonly status: () => Status,
		private readonly lesson: () => LessonState | undefined
	) {}

	/** Resets the state for a new simulation. For a branch, pass the number of inputs that the page already has. */
	clear(inputsSent = 0): void {
		this.inputsSent = inputsSent;
		this.output.clear();
		this.printed.clear();
		this.backlog.clear();
		this.events = [];
		this.filter.clear();
		this.lastPosted = '';
		this.lastActivity = this.host.clock();
		this.lessonText = '';
	}

	add(event: SeenEvent, pending = ''): void {
		this.events.push(event);
		if (event.type === 'command') this.printed.begin(event.where, event.id, pending);
		else if (event.type === 'command.end') this.printed.end(event.where, event.id, pending);
	}

	print(machine: string, text: string): void {
		this.output.set(machine, (this.output.get(machine) ?? '') + text);
		this.printed.add(machine, text);
	}

	announce(input: Input): void {
		this.host.post({ type: 'recorded', first: this.inputsSent++, inputs: [input] });
	}

	/** Acknowledges that a terminal has rendered `length` characters. */
	acknowledge(machine: string, length: number): void {
		this.backlog.set(machine, Math.max(0, (this.backlog.get(machine) ?? 0) - length));
	}

	isBehind(): boolean {
		for (const length of this.backlog.values()) if (length > MAX_BACKLOG) return true;
		return false;
	}

	get isIdle(): boolean {
		return this.host.clock() - this.lastActivity > IDLE_MS;
	}

	/** Returns the real time, in ms, until the page's clock needs to be updated. */
	untilClock(): number {
		const { now, speed } = this.status();
		const step = this.clockStep(speed);
		return (step - (now % step)) / speed;
	}

	/** Returns the virtual time, in ms, between updates of the page's clock. */
	private clockStep(speed: number): number {
		if (speed > 1) return FAST_CLOCK_MS * speed;
		const silence = this.host.clock() - this.lastActivity;
		return (IDLE_CLOCK_INTERVALS.find(({ afterMs }) => silence > afterMs)?.clockMs ?? CLOCK_MS) * speed;
	}

	/** Returns true if flushing the buffered output would push a terminal over the backpressure limit. */
	outputIsLong(): boolean {
		for (const [machine, text] of this.output)
			if (text.length + (this.backlog.get(machine) ?? 0) > MAX_BACKLOG) return true;
		return false;
	}

	/**
	 * Sends buffered output, and a frame if one is due.
	 * @param force true to bypass the rate limit for frames
	 */
	flush(force: boolean): void {
		this.flushOutput();
		const wall = this.host.clock();
		const status = this.status();
		if (!force && wall - this.last < FRAME_MS) {
			// Schedule another flush, because the simulation may not run again for a long time.
			this.cancelFlush();
			const standsStill = !status.playing || status.waiting;
			this.cancelFlush = this.host.after(FRAME_MS, () => this.flush(standsStill));
			return;
		}
		const lesson = this.changedLessonState();
		const { now, ...rest } = status;
		const key = JSON.stringify(rest);
		if (lesson === undefined && key === this.lastPosted && !this.printed.hasNews && this.events.every(isNoise)) {
			if (now === this.lastNow && this.events.length === 0) return;
			const step = this.clockStep(status.speed);
			if (!force && Math.floor(now / step) === Math.floor(this.lastNow / step)) return;
		} else this.lastActivity = wall;
		this.last = wall;
		this.lastPosted = key;
		this.lastNow = now;
		const isFast = status.speed >= FILTER_SPEED || status.skipping;
		const events = isFast ? this.filter.thin(this.events) : this.filter.passAll(this.events);
		this.events = [];
		const printed = this.printed.take();
		this.host.post({
			type: 'frame',
			status,
			events,
			...(lesson && { lesson }),
			...(printed.length > 0 && { printed })
		});
	}

	private flushOutput(): void {
		if (this.output.size > 0) this.lastActivity = this.host.clock();
		for (const [machine, text] of this.output) {
			this.backlog.set(machine, (this.backlog.get(machine) ?? 0) + text.length);
			this.host.post({ type: 'output', machine, text });
		}
		this.output.clear();
	}

	/** Returns the lesson's state if it has changed since it was last sent. */
	private changedLessonState(): LessonState | undefined {
		const state = this.lesson();
		if (!state) return undefined;
		const text = JSON.stringify(state);
		if (text === this.lessonText) return undefined;
		this.lessonText = text;
		return state;
	}
}
