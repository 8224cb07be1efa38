import type { Figure, Outcome, Setting } from '../../../core/lesson/figure/figure.ts';
import { scriptOf } from '../../../core/lesson/figure/settings.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import { isDrawn } from '../../../core/view/ingress/port-requests.ts';
import type { Beat } from '../../../core/view/slow-motion.ts';
import type { RecordedBeat } from '../worker/beat-finder.ts';
import { EventFilter, FILTER_SPEED } from '../worker/event-filter.ts';
import type { FigureResult, FigureCommand } from '../worker/figures.ts';
import type { HashedRecording } from '../worker/protocol.ts';
import { callFigures, nextRunId } from './figure-worker.ts';

/** The interval between frames, in real ms. */
const FRAME_MS = 33;
/** The same during a beat, whose travellers only move with the frames. */
const BEAT_FRAME_MS = 16;
/** The maximum real time that one frame can cover, so that playback doesn't jump after the page was busy or hidden. */
const MAX_LAG_MS = 250;
/**
 * Target durations in real ms. A long animation is sped up to last about `usual`, and a short one is slowed down to
 * last `least`.
 */
const DURATION_MS = { usual: 9000, least: 3000 };

interface Listener {
	/** Called for each frame. The first frame contains all events from the figure's setup. */
	frame(events: SeenEvent[], now: number): void;
	/** Called when playback ends, and again after each button's script has ended. */
	end(outcome: Outcome, commands: FigureCommand[]): void;
	fail(message: string): void;
}

/**
 * Preloads the worker and the code that `figure` needs. Errors are ignored here, and reported when the figure is
 * played.
 */
export const warmUp = (figure: Figure): void => void callFigures('warmUp', figure).catch(() => {});

const speedFor = (ms: number): number =>
	ms < DURATION_MS.least
		? Math.max(0.1, Math.ceil((10 * ms) / DURATION_MS.least) / 10)
		: Math.max(1, Math.round(ms / DURATION_MS.usual));

/**
 * Plays an animated figure in real time. The worker simulates ahead of the playback, so pauses and slow computers can't
 * change the result.
 */
export class FigurePlayback {
	/** The speed in virtual seconds per real second. */
	speed = 1;
	/** The virtual time at which the figure's `play` script began. */
	from = 0;
	/** The text of the most recent command or fault. */
	running = '';
	/** The beat of slow motion at which time stands still, and how much of it has passed, from 0 to 1. */
	slowMotion: { beat: Beat; share: number } | undefined;
	private readonly id = nextRunId();
	private readonly presses: string[];
	private readonly isInstant: boolean;
	private readonly collapse = new EventFilter();
	/** Events that were received from the worker but haven't been shown yet. */
	private buffered: SeenEvent[] = [];
	/** The script's beats that haven't ended yet. */
	private beats: RecordedBeat[] = [];
	/**
	 * The script that is playing. `number` is the count of button presses so far, `known` is the virtual time simulated
	 * so far, and `least` is its earliest possible end.
	 */
	private script: { number: number; from: number; known: number; least: number; ending?: FigureResult } | undefined;
	private fetched: Promise<void>;
	/** Scripts up to this number jump to their end instead of being animated. */
	private skipped = -1;
	private now = 0;
	private state: 'playing' | 'paused' | 'closed' = 'playing';
	private hasEnded = false;
	private timer: ReturnType<typeof setTimeout> | undefined;

	constructor(
		private readonly figure: Figure,
		private readonly setting: Setting,
		private readonly listener: Listener,
		{ isInstant = false, presses = [] }: { isInstant?: boolean; presses?: readonly string[] } = {}
	) {
		this.isInstant = isInstant;
		this.presses = [];
		this.fetched = this.fetch([]);
		for (const button of presses) this.press(button);
	}

	/** The fraction of the current script that has been shown, from 0 to 1. */
	get progress(): number {
		const { script, now } = this;
		if (!script || this.hasEnded) return Number(this.hasEnded);
		return (now - script.from) / Math.max(1, Math.max(script.least, script.known) - script.from);
	}

	pause(): void {
		if (this.state === 'playing') this.state = 'paused';
	}

	resume(): void {
		if (this.state !== 'paused') return;
		this.state = 'playing';
		this.show();
	}

	/** Jumps to the end. */
	finish(): void {
		this.skipped = this.presses.length;
		this.show();
	}

	/**
	 * Runs a button's script. The current script jumps to its end first, because `lesson test` only verifies that
	 * sequence.
	 */
	press(button: string): void {
		this.skipped = this.presses.length;
		this.presses.push(button);
		const presses = [...this.presses];
		this.fetched = this.fetched.then(() => this.fetch(presses));
	}

	/** Returns the recording and trace hash up to the displayed time. */
	async moment(): Promise<HashedRecording> {
		const at = this.isInstant || this.skipped >= this.presses.length ? Infinity : this.now;
		for (let awaited; awaited !== this.fetched;) await (awaited = this.fetched);
		const whole = this.script?.ending?.moment;
		if (!whole) throw new Error('the figure has stopped');
		if (at >= whole.recording.end) return whole;
		return callFigures('momentAt', whole.recording, Math.max(this.from, Math.floor(at)));
	}

	close(): void {
		if (this.isClosed()) return;
		this.state = 'closed';
		clearTimeout(this.timer);
		this.buffered = [];
		this.fetched.then(() => callFigures('drop', this.id)).catch(() => {});
	}

	private isClosed(): boolean {
		return this.state === 'closed';
	}

	private async fetch(presses: readonly string[]): Promise<void> {
		const { id, figure, setting } = this;
		try {
			if (!this.isClosed()) await callFigures('begin', id, figure, { ...setting }, presses);
			while (!this.isClosed()) {
				const batch = await callFigures('resume', id);
				if (!batch || this.isClosed()) continue;
				const { events, beats, now, ending } = batch;
				this.buffered = this.buffered.concat(events);
				if (this.script?.number !== presses.length) this.open(presses, now);
				this.beats.push(...beats.filter(({ beat }) => beat.topic !== 'request' || isDrawn(beat.journey)));
				const script = Object.assign(this.script!, { known: now }, ending && { ending });
				this.speed = figure.speed ?? speedFor(Math.max(script.least, now) - script.from);
				this.show();
				if (ending) return;
			}
		} catch (error) {
			if (!this.isClosed()) this.listener.fail(error instanceof Error ? error.message : String(error));
			this.close();
		}
	}

	/** Starts playing a new script, and immediately shows all events that precede it. */
	private open(presses: readonly string[], from: number): void {
		const { play, buttons } = scriptOf(this.figure, this.setting);
		const actions = presses.length > 0 ? buttons[presses.at(-1)!]! : play;
		const least = actions.reduce((sum, one) => sum + (one.type === 'wait' && !one.until ? one.ms : 0), from);
		this.script = { number: presses.length, from, known: from, least };
		if (presses.length === 0) this.from = from;
		this.now = from;
		this.hasEnded = false;
		this.running = '';
		this.dropBeats();
		if (!this.isSkipped()) this.listener.frame(this.collapse.thin(this.buffered.splice(0)), from);
	}

	private isSkipped(): boolean {
		return this.isInstant || this.script!.number <= this.skipped;
	}

	/** Schedules the next frame, or jumps to the end if the script is being skipped. */
	private show(): void {
		const { script } = this;
		if (script?.number !== this.presses.length || this.hasEnded || this.isClosed()) return;
		if (this.isSkipped()) {
			this.dropBeats();
			if (script.ending) this.goTo(script.known);
			return;
		}
		if (this.state === 'paused') return;
		const started = performance.now();
		this.timer ??= setTimeout(
			() => {
				this.timer = undefined;
				const ms = Math.min(MAX_LAG_MS, performance.now() - started);
				// Schedule the next frame before rendering this one, so that rendering time counts as elapsed time.
				this.show();
				if (this.state === 'playing' && !this.hasEnded && !this.isSkipped()) this.advance(ms);
			},
			this.slowMotion ? BEAT_FRAME_MS : FRAME_MS
		);
	}

	private dropBeats(): void {
		this.beats = [];
		this.slowMotion = undefined;
	}

	/** Plays `ms` of real time: of the current beat, or else up to the next one. */
	private advance(ms: number): void {
		const held = this.slowMotion;
		if (held) {
			const share = held.share + ms / held.beat.ms;
			this.slowMotion = share < 1 ? { ...held, share } : undefined;
			if (this.slowMotion) return this.listener.frame([], Math.floor(this.now));
			this.beats.shift();
		}
		const [next] = this.beats;
		const time = this.now + ms * this.speed;
		if (!next || next.at.t > time) return this.goTo(time);
		this.slowMotion = { beat: next.beat, share: 0 };
		this.goTo(next.at.t, next.at.seq);
	}

	private goTo(time: number, lastSeq = Infinity): void {
		const { known, ending } = this.script!;
		this.now = Math.min(known, time);
		const last = this.buffered.findLastIndex(({ t, seq }) => t <= this.now && seq <= lastSeq);
		const events = this.buffered.splice(0, last + 1);
		for (const event of events) {
			if (event.type === 'command') this.running = event.line;
			else if (event.type === 'fault') this.running = event.text;
		}
		const isEnd = ending !== undefined && this.now === known && !this.slowMotion;
		this.hasEnded = isEnd;
		const isFast = this.speed >= FILTER_SPEED || this.isSkipped();
		this.listener.frame(isFast ? this.collapse.thin(events) : this.collapse.passAll(events), Math.floor(this.now));
		if (isEnd) this.listener.end(ending.outcome, ending.commands);
	}
}
