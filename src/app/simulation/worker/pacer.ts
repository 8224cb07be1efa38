import type { LessonRunner, LessonState } from '../../../core/lesson/run/runner.ts';
import type { TestActivity } from '../../../core/lesson/run/test-activity.ts';
import type { Ending } from '../../../core/view/slow-motion.ts';
import { hasFinishingCommand } from './finishing-commands.ts';
import { FRAME_MS, FrameSender } from './frame-sender.ts';
import type { Host } from './host.ts';
import type { Status, Stopped } from './protocol.ts';
import { WorldInstance } from './world-instance.ts';
import { SlowMotion } from './slow-motion.ts';
import { StallDetector } from './stall-detector.ts';
import { waitsIn, type Waits } from '../../../core/lesson/guide/waits.ts';
import { WaitSkip } from './waiting.ts';
import type { WorldFactory, WorldApi } from './world-api.ts';

/** How long the simulation may run before yielding to incoming messages, in real ms. */
const SLICE_MS = 8;
/** The time slice for replays. It can be longer than SLICE_MS, because there's no typing to echo. */
export const REPLAY_SLICE_MS = 50;
/** The maximum lag to catch up on, in real ms. A longer lag, such as after a laptop has slept, is dropped. */
const MAX_LAG_MS = 250;
/**
 * How long an idle page may delay events in order to batch them, in real ms. Waking up for a heartbeat costs more than
 * simulating it.
 */
const IDLE_DELAY_MS = 500;
/** How often to check whether a skipped wait is over, in virtual ms. */
const SKIP_STEP_MS = 50;
/** How often to recompute `Waits` while there are no new events, in virtual ms. */
const WAITS_MS = 500;
/** How far a paused simulation may advance to finish echoing input, in virtual ms. */
const ECHO_MS = 50;
/** How far to run ahead after a beat, in virtual ms. The page then gets the next beat in the same frame, and nothing blinks. */
const NEXT_BEAT_MS = 40;
/** How far to run ahead when slow motion is skipped, so that a command has ended before the next key reaches its terminal. */
const SKIPPED_MS = 400;
/** How much virtual time passes at once for a command that has already waited for the page to load, in ms. */
const OVERDUE_MS = 1000;
export const SPEEDS = { least: 0.1, most: 100 } as const;

/**
 * Advances a simulation's virtual time in step with the real clock, and sends the results to the page.
 *
 * The simulation runs in short slices, so that keystrokes are handled promptly. An input is only applied after all work
 * that is due in the current virtual millisecond, so that a replay sees the same order.
 */
export class Pacer {
	/** The main world, which the page displays. */
	instance: WorldInstance | undefined;
	factory: WorldFactory | undefined;
	playing = false;
	speed = 1;
	readonly frames: FrameSender;
	/** The main world's listener, which passes everything on to `frames`. */
	readonly slowMotion: SlowMotion;
	/** Set while a simulation is starting, including any replay or autoplayed steps. */
	opening: Promise<unknown> | undefined;
	replaying: { done: number; of: number } | undefined;
	testing: TestActivity | undefined;
	stopped: Stopped | undefined;
	/** False while the user is away from the page. */
	isAttended = true;
	/** The number of calls from the page that are waiting for a result from the simulation. */
	pendingResults = 0;
	/** Incremented whenever the world is replaced, so that async work on the old world can stop. */
	generation = 0;
	/** The reference point for pacing: virtual time `anchorNow` corresponds to real time `anchorWall`. */
	private anchorNow = 0;
	private anchorWall = 0;
	/** The virtual time up to which the simulation doesn't wait for the real clock. */
	private hurriesUntil = 0;
	private readonly stall = new StallDetector();
	/** The world for which a lazy module is being loaded, to avoid requesting the module twice. */
	private waiting: WorldApi | undefined;
	private skip: WaitSkip | undefined;
	/** The cached result of `waitsIn`. */
	private waits: { key: string; found: Waits } | undefined;
	private cancelTick = (): void => {};
	/** What waits for slow motion to end. */
	private postponed: (() => void)[] = [];

	/** @param onProgress called after the simulation has advanced */
	constructor(
		private readonly host: Host,
		private readonly onProgress: () => void
	) {
		this.frames = new FrameSender(
			host,
			() => this.status(),
			() => this.lessonState()
		);
		this.slowMotion = new SlowMotion(this.frames, () => host.clock());
	}

	get world(): WorldApi | undefined {
		return this.instance?.world;
	}

	get lesson(): LessonRunner | undefined {
		return this.instance?.lesson;
	}

	/** Disconnects the current world from the page. */
	detach(): void {
		this.instance?.setListener(undefined);
		this.instance = this.skip = this.waits = undefined;
		this.slowMotion.reset();
		this.postponed = [];
		this.pendingResults = this.hurriesUntil = 0;
	}

	play(): void {
		if (this.stopped) return;
		this.playing = true;
		this.anchor();
		this.tick();
	}

	pause(): void {
		this.catchUpAtOnce();
		this.skip = undefined;
		this.playing = false;
		this.frames.flush(true);
	}

	setAttended(isAttended: boolean): void {
		this.catchUp();
		this.isAttended = isAttended;
		this.anchor();
		this.tick();
		if (isAttended) this.onProgress();
	}

	/** True if the simulation is suspended because the user is away and no work is pending. */
	private get isSuspended(): boolean {
		if (this.isAttended || !this.world || this.replaying || this.skip || this.testing) return false;
		return !this.playing || !hasFinishingCommand(this.world, this.pendingResults > 0);
	}

	setSpeed(speed: number): void {
		this.catchUpAtOnce();
		this.speed = Math.min(SPEEDS.most, Math.max(SPEEDS.least, speed));
		this.anchor();
		this.tick();
	}

	/** Lets the command that was just entered run without waiting for the real clock. */
	hurry(): void {
		if (this.world && this.playing) this.hurriesUntil = this.world.sim.now + OVERDUE_MS;
	}

	/** Advances to the next non-routine event, but by at most one virtual minute. */
	stepEvent(): void {
		this.catchUpAtOnce();
		this.playing = false;
		this.guard(() => {
			const sim = this.requireWorld().sim;
			const before = sim.trace.retained.length;
			const until = sim.now + 60_000;
			for (let at = sim.nextAt(); at !== undefined && at <= until; at = sim.nextAt()) {
				sim.step();
				if (sim.trace.retained.length > before) break;
			}
		});
		this.frames.flush(true);
	}

	/**
	 * Fast-forwards until something happens that a learner would notice, without changing the play state. This isn't
	 * recorded, because the result is the same as waiting.
	 */
	async skipWait(): Promise<void> {
		if (this.opening || this.skip || this.stopped) return;
		if (this.slowMotion.beat) return this.endBeat('skipped');
		const world = this.requireWorld();
		const skip = (this.skip = new WaitSkip(world, this.lesson?.state));
		/** Runs one time slice, and returns true if the wait is over. */
		const slice = (): boolean => {
			const begun = this.host.clock();
			const shouldYield = (): boolean => this.host.clock() - begun >= SLICE_MS || this.frames.outputIsLong();
			while (
				!this.frames.isBehind() &&
				!shouldYield() &&
				this.runToBeat(world, world.sim.now + SKIP_STEP_MS, shouldYield)
			)
				if (skip.isOver()) return true;
			return this.slowMotion.beat !== undefined || skip.isOver();
		};
		while (this.skip === skip) {
			const isOver = this.guard(slice) !== false;
			this.anchor();
			this.frames.flush(isOver);
			if (isOver) this.skip = undefined;
			else await this.yieldToEventLoop();
		}
		this.frames.flush(true);
		this.tick();
	}

	/**
	 * Runs all remaining work in the current virtual millisecond. A time slice can stop partway through, but a replay
	 * never does.
	 */
	async finishMillisecond(): Promise<void> {
		for (;;) {
			this.endBeat('dropped');
			const { sim } = this.requireWorld();
			if (this.guard(() => sim.runUntil(sim.now)) !== false || this.stopped) return;
			await this.yieldToEventLoop();
		}
	}

	/** Runs one time slice, and schedules the next. */
	tick(): void {
		const world = this.world;
		if (!world || this.stopped) return;
		const isCaughtUp = this.catchUp();
		if (this.slowMotion.beat) return this.holdBeat();
		if (isCaughtUp && this.playing) this.onProgress();
		this.frames.flush(false);
		if (this.stopped || !this.playing || this.isSuspended || this.frames.isBehind()) return;
		this.scheduleTick(isCaughtUp ? Math.max(FRAME_MS / 2, this.untilNext(world)) : 0);
	}

	/** Shows the page the beat, and waits for the page to end it. */
	private holdBeat(): void {
		this.frames.flush(true);
		this.cancelTick();
		this.cancelTick = this.host.after(this.slowMotion.deadline - this.host.clock(), () => this.endBeat('played'));
	}

	/** Lets time go on, if slow motion holds it. */
	endBeat(how: Ending): void {
		const { world, slowMotion } = this;
		if (!world || !slowMotion.beat) return;
		if (how === 'played') slowMotion.release();
		else slowMotion.skip();
		const shouldYield = (): boolean => this.frames.outputIsLong();
		const { sim } = world;
		this.guard(() =>
			how === 'played'
				? this.runToBeat(world, sim.now + NEXT_BEAT_MS, shouldYield)
				: sim.runUntil(sim.now + (how === 'skipped' ? SKIPPED_MS : 0), shouldYield)
		);
		this.anchor();
		this.frames.flush(true);
		this.scheduleTick(0);
		if (!slowMotion.beat) for (const run of this.postponed.splice(0)) run();
	}

	/** Runs `run` now, or once slow motion has ended. It's for inputs that nobody has typed, which would otherwise end it. */
	afterBeats(run: () => void): void {
		this.catchUp();
		if (!this.slowMotion.beat) return run();
		this.postponed.push(run);
		this.holdBeat();
	}

	/** Like `Sim.runUntil`, but also stops after a step that has reached a beat of slow motion. */
	private runToBeat({ sim, view }: WorldApi, time: number, shouldYield: () => boolean): boolean {
		const { slowMotion } = this;
		const isSlow = slowMotion.topics.length > 0 && this.playing && this.speed <= 1 && !this.opening && !this.replaying;
		if (!isSlow) return sim.runUntil(time, shouldYield);
		for (let steps = 1; !slowMotion.beat && (sim.nextAt() ?? Infinity) <= time && slowMotion.step(sim, view); steps++)
			if (steps % 64 === 0 && shouldYield()) return false;
		return !slowMotion.beat && sim.runUntil(time);
	}

	/** Like `catchUp`, but doesn't stay at a beat. */
	private catchUpAtOnce(): void {
		this.catchUp();
		this.endBeat('dropped');
	}

	/** Returns the real time, in ms, until the next simulation event or clock update. */
	private untilNext({ sim }: WorldApi): number {
		const due = this.anchorNow + (this.host.clock() - this.anchorWall) * this.speed;
		const untilEvent = ((sim.nextAt() ?? Infinity) - due) / this.speed;
		return Math.min(Math.max(untilEvent, this.frames.isIdle ? IDLE_DELAY_MS : 0), this.frames.untilClock());
	}

	/**
	 * Advances virtual time to match the real clock, working for at most SLICE_MS.
	 * @returns false if the simulation is still behind
	 */
	private catchUp(): boolean {
		const world = this.world;
		if (!world || this.stopped || this.slowMotion.beat) return true;
		if (!this.playing || this.isSuspended || this.frames.isBehind() || world.sim.pendingModule) {
			this.anchor();
			return true;
		}
		const begun = this.host.clock();
		const due = this.anchorNow + (begun - this.anchorWall) * this.speed;
		const { hurriesUntil } = this;
		const target = Math.max(world.sim.now, Math.floor(due), hurriesUntil);
		const isReached = this.guard(() =>
			this.runToBeat(world, target, () => this.host.clock() - begun >= SLICE_MS || this.frames.outputIsLong())
		);
		if (isReached) this.hurriesUntil = 0;
		if (hurriesUntil > 0 || (isReached === false && due - world.sim.now > MAX_LAG_MS * this.speed)) this.anchor();
		return isReached !== false;
	}

	/** Applies an input to the simulation, and runs its immediate effects. */
	applyInput<T>(what: (world: WorldApi) => T): T | undefined {
		this.catchUpAtOnce();
		const world = this.world;
		if (!world || this.stopped) return undefined;
		const result = this.guard(() => {
			const begun = this.host.clock();
			const shouldYield = (): boolean => this.host.clock() - begun >= SLICE_MS;
			world.sim.runUntil(world.sim.now, shouldYield);
			// External input isn't caused by any trace event.
			world.sim.trace.cause = 0;
			const value = what(world);
			this.runToBeat(world, world.sim.now, shouldYield);
			return value;
		});
		this.onProgress();
		this.frames.flush(false);
		if (this.playing) this.scheduleTick(0);
		return result;
	}

	/**
	 * Advances a paused simulation just far enough to echo typed input, since terminal output is limited per virtual
	 * millisecond.
	 */
	finishEcho(machine: string): void {
		if (this.playing || this.opening || this.stopped) return;
		for (let ms = 0; ms < ECHO_MS && this.world?.terminal(machine).hasPendingEcho(); ms++)
			this.applyInput(({ sim }) => sim.runUntil(sim.now + 1));
	}

	createInstance(options: ConstructorParameters<typeof WorldInstance>[1]): WorldInstance {
		if (!this.factory) throw new Error('no world has been started');
		this.host.post({ type: 'making' });
		const instance = new WorldInstance(this.factory, options);
		this.host.post({ type: 'pong' });
		return instance;
	}

	scheduleTick(ms: number): void {
		this.cancelTick();
		this.cancelTick = this.host.after(ms, () => this.tick());
	}

	yieldToEventLoop(): Promise<void> {
		return new Promise((resolve) => void this.host.after(0, resolve));
	}

	private status(): Status {
		return {
			now: this.world?.sim.now ?? 0,
			playing: this.playing,
			speed: this.speed,
			waiting: this.frames.isBehind(),
			read: this.world?.machines.map(({ name }) => name).filter((name) => this.world?.terminal(name).isRead()) ?? [],
			...(this.replaying ? { replaying: this.replaying } : this.world && { waits: this.waitsIn(this.world) }),
			...(this.slowMotion.beat && { beat: this.slowMotion.beat }),
			...(this.skip && { skipping: true }),
			...(this.isSuspended && { resting: true }),
			...(this.testing && { testing: this.testing })
		};
	}

	private waitsIn(world: WorldApi): Waits {
		const key = `${world.sim.trace.retained.length} ${Math.floor(world.sim.now / WAITS_MS)}`;
		if (this.waits?.key !== key) this.waits = { key, found: waitsIn(world) };
		return this.waits.found;
	}

	/** Returns the lesson's state, or undefined if the simulation has stopped, or the state is ahead of what the page knows. */
	private lessonState(): LessonState | undefined {
		return this.stopped || this.slowMotion.isKeepingBack ? undefined : this.lesson?.state;
	}

	anchor(): void {
		this.anchorNow = this.world?.sim.now ?? 0;
		this.anchorWall = this.host.clock();
	}

	requireInstance(): WorldInstance {
		if (!this.instance) throw new Error('no world has been started');
		return this.instance;
	}

	requireWorld(): WorldApi {
		return this.requireInstance().world;
	}

	/**
	 * Runs simulation code. If it throws or stalls, stops the simulation, reports that to the page and returns undefined.
	 */
	guard<T>(run: () => T): T | undefined {
		try {
			const begun = this.host.clock();
			const result = run();
			if (this.world && this.stall.isStalled(this.world, this.host.clock() - begun))
				return this.fail('Virtual time has stopped moving.', 'hang');
			this.loadAwaited();
			return result;
		} catch (error) {
			return this.fail(error);
		}
	}

	/**
	 * Loads the lazy module that the simulation is blocked on, if any, and then resumes. No virtual time passes while it
	 * loads.
	 */
	private loadAwaited(): void {
		const { world } = this;
		const module = world?.sim.pendingModule;
		if (!module || this.waiting === world) return;
		this.waiting = world;
		this.factory!.load(module).then(
			() => {
				if (this.world !== world) return;
				this.waiting = undefined;
				this.anchor();
				this.applyInput(() => {});
			},
			(error: unknown) => this.world === world && this.fail(error, 'file')
		);
	}

	fail(error: unknown, cause: Stopped['cause'] = 'error'): undefined {
		this.playing = false;
		this.slowMotion.release();
		const message = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
		this.stopped = { at: this.world?.sim.now ?? 0, message, cause, hasPast: this.instance !== undefined };
		this.frames.flush(true);
		this.host.post({ type: 'stopped', stopped: this.stopped });
		return undefined;
	}
}
