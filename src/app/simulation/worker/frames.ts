import type { LessonState } from '../../../core/lesson/runner.ts';
import { isNoise } from '../../../core/sim/trace.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { Input } from '../../../core/world/recording.ts';
import { Collapse, COLLAPSE_SPEED } from './collapse.ts';
import type { Host } from './host.ts';
import { Printed } from './printed.ts';
import type { Status } from './protocol.ts';

/** Real milliseconds between two frames. */
export const FRAME_MS = 16;
/** Between frames that tell nothing but the time and heartbeats: the clock shows tenths of a second. */
const CLOCK_MS = 100;
/** The same when time goes faster than real time. */
const FAST_CLOCK_MS = 33;
/** When nothing but the time and heartbeats has been told for so long, the page is idle. */
const IDLE_MS = 20_000;
/** Between such frames when nothing else has been told for a while. Most of what an idle page costs is drawing its clock. */
const CALM = [
	{ afterMs: IDLE_MS, clockMs: 5000 },
	{ afterMs: 2000, clockMs: 1000 }
] as const;
/** Characters a terminal may be behind before time waits for it. */
const BEHIND = 128 * 1024;

/**
 * What the page is told of a world: its inputs and what terminals print at once, all else in frames, of which there
 * are no more than the page can draw.
 */
export class Frames {
	private output = new Map<string, string>();
	/** How many of the world's inputs the page has. */
	private inputsTold = 0;
	private readonly printed = new Printed();
	/** Characters posted for each terminal and not drawn yet. */
	private readonly behind = new Map<string, number>();
	private events: SeenEvent[] = [];
	private readonly collapse = new Collapse();
	private last = -Infinity;
	/** When more than the time and heartbeats was told last. */
	private lastNews = -Infinity;
	private lastPosted = '';
	private lastNow = -1;
	private lessonText = '';
	private cancelFlush = (): void => {};

	constructor(
		private readonly host: Host,
		private readonly status: () => Status,
		private readonly lesson: () => LessonState | undefined
	) {}

	/** Begins with nothing told, except for the inputs that a branch begins with. */
	clear(inputsTold = 0): void {
		this.inputsTold = inputsTold;
		this.output.clear();
		this.printed.clear();
		this.behind.clear();
		this.events = [];
		this.collapse.clear();
		this.lastPosted = '';
		this.lastNews = this.host.clock();
		this.lessonText = '';
	}

	add(event: SeenEvent): void {
		this.events.push(event);
		if (event.type === 'command') this.printed.begin(event.where, event.id);
		else if (event.type === 'command.end') this.printed.end(event.where, event.id);
	}

	print(machine: string, text: string): void {
		this.output.set(machine, (this.output.get(machine) ?? '') + text);
		this.printed.add(machine, text);
	}

	announce(input: Input): void {
		this.host.post({ type: 'recorded', first: this.inputsTold++, inputs: [input] });
	}

	/** The page has drawn `length` characters of a terminal. */
	drawn(machine: string, length: number): void {
		this.behind.set(machine, Math.max(0, (this.behind.get(machine) ?? 0) - length));
	}

	isBehind(): boolean {
		for (const length of this.behind.values()) if (length > BEHIND) return true;
		return false;
	}

	get isIdle(): boolean {
		return this.host.clock() - this.lastNews > IDLE_MS;
	}

	/** Real milliseconds until the page's clock shows another time. */
	untilClock(): number {
		const { now, speed } = this.status();
		const step = this.clockStep(speed);
		return (step - (now % step)) / speed;
	}

	/** Virtual milliseconds between two times that the page's clock shows. */
	private clockStep(speed: number): number {
		if (speed > 1) return FAST_CLOCK_MS * speed;
		const silence = this.host.clock() - this.lastNews;
		return (CALM.find(({ afterMs }) => silence > afterMs)?.clockMs ?? CLOCK_MS) * speed;
	}

	/** Whether what was printed since the last flush leaves a terminal behind. */
	outputIsLong(): boolean {
		for (const [machine, text] of this.output) if (text.length + (this.behind.get(machine) ?? 0) > BEHIND) return true;
		return false;
	}

	/** @param always also when the last frame is younger than FRAME_MS */
	flush(always: boolean): void {
		this.flushOutput();
		const wall = this.host.clock();
		const status = this.status();
		if (!always && wall - this.last < FRAME_MS) {
			// The next turn may be a long time away.
			this.cancelFlush();
			const standsStill = !status.playing || status.waiting;
			this.cancelFlush = this.host.after(FRAME_MS, () => this.flush(standsStill));
			return;
		}
		const lesson = this.lessonNews();
		const { now, ...rest } = status;
		const key = JSON.stringify(rest);
		if (lesson === undefined && key === this.lastPosted && this.events.every(isNoise)) {
			if (now === this.lastNow && this.events.length === 0) return;
			const step = this.clockStep(status.speed);
			if (!always && Math.floor(now / step) === Math.floor(this.lastNow / step)) return;
		} else this.lastNews = wall;
		this.last = wall;
		this.lastPosted = key;
		this.lastNow = now;
		const isFast = status.speed >= COLLAPSE_SPEED || status.skipping;
		const events = isFast ? this.collapse.few(this.events) : this.collapse.all(this.events);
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
		if (this.output.size > 0) this.lastNews = this.host.clock();
		for (const [machine, text] of this.output) {
			this.behind.set(machine, (this.behind.get(machine) ?? 0) + text.length);
			this.host.post({ type: 'output', machine, text });
		}
		this.output.clear();
	}

	/** The lesson's state if it is another than the last one told. */
	private lessonNews(): LessonState | undefined {
		const state = this.lesson();
		if (!state) return undefined;
		const text = JSON.stringify(state);
		if (text === this.lessonText) return undefined;
		this.lessonText = text;
		return state;
	}
}
