import type { LessonRunner, LessonState } from '../../../core/lesson/runner.ts';
import type { TestActivity } from '../../../core/lesson/test-activity.ts';
import { hasAskedWait } from './asked-waits.ts';
import { FRAME_MS, Frames } from './frames.ts';
import type { Host } from './host.ts';
import type { Status, Stopped } from './protocol.ts';
import { Life } from './life.ts';
import { Stall } from './stall.ts';
import { Skip, waitsIn, type Waits } from './waiting.ts';
import type { Makers, WorldFace } from './world-face.ts';

/** Real milliseconds after which a slice of simulation lets messages in. */
const SLICE_MS = 8;
/** The same while replaying, when nobody types. */
export const REPLAY_SLICE_MS = 50;
/** Real milliseconds of arrears that are made up for; what is older is dropped (a laptop that slept). */
const ARREARS_MS = 250;
/** Real milliseconds by which something may be shown late on an idle page. Waking up for each heartbeat costs more than simulating it. */
const IDLE_DELAY_MS = 500;
/** Virtual milliseconds between two looks at whether a skipped wait is over. */
const SKIP_STEP_MS = 50;
/** The same for looks at what the learner may be waiting for, while nothing happens. */
const WAITS_MS = 500;
/** The most virtual milliseconds that an echo may take while time is paused. */
const ECHO_MS = 50;
export const SPEEDS = { least: 0.1, most: 100 } as const;

/**
 * Runs one world's virtual time against the real clock, and carries what happens to the page.
 *
 * The clock moves only in `turn`, in slices short enough for a keypress to get in. An input is handed over only when
 * everything due at the present virtual millisecond has been done, so that a replay sees the same order.
 */
export class Pacer {
	/** The world in view. */
	life: Life | undefined;
	makers: Makers | undefined;
	playing = false;
	speed = 1;
	readonly frames: Frames;
	/** Set while a world is being replayed, or its first steps are being played. */
	opening: Promise<unknown> | undefined;
	replaying: { done: number; of: number } | undefined;
	testing: TestActivity | undefined;
	stopped: Stopped | undefined;
	/** Whether anybody is using the page. */
	isAttended = true;
	/** How many results of the world in view the page is waiting for. */
	awaitedResults = 0;
	/** Counts the worlds, so that work on an old one can tell that it has been replaced. */
	generation = 0;
	/** Virtual time `anchorNow` was to be shown at real time `anchorWall`. */
	private anchorNow = 0;
	private anchorWall = 0;
	private readonly stall = new Stall();
	/** The world that is standing still for a part, which has been requested. */
	private waiting: WorldFace | undefined;
	private skip: Skip | undefined;
	/** What was found last, and for which moment. */
	private waits: { key: string; found: Waits } | undefined;
	private cancelTurn = (): void => {};

	/** @param onProgress called when the world has gone on */
	constructor(
		private readonly host: Host,
		private readonly onProgress: () => void
	) {
		this.frames = new Frames(
			host,
			() => this.status(),
			() => this.lessonState()
		);
	}

	get world(): WorldFace | undefined {
		return this.life?.world;
	}

	get lesson(): LessonRunner | undefined {
		return this.life?.lesson;
	}

	/** Disconnects the world in view from the page. */
	leave(): void {
		this.life?.tell(undefined);
		this.life = this.skip = this.waits = undefined;
		this.awaitedResults = 0;
	}

	play(): void {
		if (this.stopped) return;
		this.playing = true;
		this.anchor();
		this.turn();
	}

	pause(): void {
		this.catchUp();
		this.skip = undefined;
		this.playing = false;
		this.frames.flush(true);
	}

	setAttended(isAttended: boolean): void {
		this.catchUp();
		this.isAttended = isAttended;
		this.anchor();
		this.turn();
		if (isAttended) this.onProgress();
	}

	/** Time stands still, because nobody's there and nothing has been asked for. */
	private get isResting(): boolean {
		if (this.isAttended || !this.world || this.replaying || this.skip || this.testing) return false;
		return !this.playing || !hasAskedWait(this.world, this.awaitedResults > 0);
	}

	setSpeed(speed: number): void {
		this.catchUp();
		this.speed = Math.min(SPEEDS.most, Math.max(SPEEDS.least, speed));
		this.anchor();
		this.turn();
	}

	/** Goes on until something was traced that is not noise; gives up after a virtual minute of silence. */
	stepEvent(): void {
		this.catchUp();
		this.playing = false;
		this.guard(() => {
			const sim = this.theWorld().sim;
			const before = sim.trace.kept.length;
			const until = sim.now + 60_000;
			for (let at = sim.nextAt(); at !== undefined && at <= until; at = sim.nextAt()) {
				sim.step();
				if (sim.trace.kept.length > before) break;
			}
		});
		this.frames.flush(true);
	}

	/**
	 * Lets time pass at once until something happens that a learner would notice; then it goes on, or stands still, as before.
	 * That's no input: the world lives through the same as if they had waited.
	 */
	async skipWait(): Promise<void> {
		if (this.opening || this.skip || this.stopped) return;
		const world = this.theWorld();
		const skip = (this.skip = new Skip(world, this.lesson?.state));
		/** @returns whether the wait is over */
		const slice = (): boolean => {
			const begun = this.host.clock();
			const enough = (): boolean => this.host.clock() - begun >= SLICE_MS || this.frames.outputIsLong();
			while (!this.frames.isBehind() && !enough() && world.sim.runUntil(world.sim.now + SKIP_STEP_MS, enough))
				if (skip.isOver()) return true;
			return skip.isOver();
		};
		while (this.skip === skip) {
			const isOver = this.guard(slice) !== false;
			this.anchor();
			this.frames.flush(isOver);
			if (isOver) this.skip = undefined;
			else await this.rest();
		}
		this.frames.flush(true);
		this.turn();
	}

	/** A slice can end in the middle of a millisecond, but a replay always finishes the last one. */
	async finishMillisecond(): Promise<void> {
		for (;;) {
			const { sim } = this.theWorld();
			if (this.guard(() => sim.runUntil(sim.now)) !== false || this.stopped) return;
			await this.rest();
		}
	}

	/** One slice, and the next one when there's something to do or to show. */
	turn(): void {
		const world = this.world;
		if (!world || this.stopped) return;
		const isThere = this.catchUp();
		if (isThere && this.playing) this.onProgress();
		this.frames.flush(false);
		if (this.stopped || !this.playing || this.isResting || this.frames.isBehind()) return;
		this.turnIn(isThere ? Math.max(FRAME_MS / 2, this.untilNext(world)) : 0);
	}

	/** Real milliseconds until something happens in the world, or the page's clock shows another time. */
	private untilNext({ sim }: WorldFace): number {
		const due = this.anchorNow + (this.host.clock() - this.anchorWall) * this.speed;
		const untilEvent = ((sim.nextAt() ?? Infinity) - due) / this.speed;
		return Math.min(Math.max(untilEvent, this.frames.isIdle ? IDLE_DELAY_MS : 0), this.frames.untilClock());
	}

	/**
	 * Lets as much virtual time pass as has become due, but for no more than SLICE_MS of real time.
	 * @returns false when there's more to do at once
	 */
	private catchUp(): boolean {
		const world = this.world;
		if (!world || this.stopped) return true;
		if (!this.playing || this.isResting || this.frames.isBehind() || world.sim.awaited) {
			this.anchor();
			return true;
		}
		const begun = this.host.clock();
		const due = this.anchorNow + (begun - this.anchorWall) * this.speed;
		const target = Math.max(world.sim.now, Math.floor(due));
		const isReached = this.guard(() =>
			world.sim.runUntil(target, () => this.host.clock() - begun >= SLICE_MS || this.frames.outputIsLong())
		);
		if (isReached === false && due - world.sim.now > ARREARS_MS * this.speed) this.anchor();
		return isReached !== false;
	}

	/** Does something to the world between two virtual milliseconds, then what follows from it at once. */
	act<T>(what: (world: WorldFace) => T): T | undefined {
		this.catchUp();
		const world = this.world;
		if (!world || this.stopped) return undefined;
		const result = this.guard(() => {
			const begun = this.host.clock();
			const enough = (): boolean => this.host.clock() - begun >= SLICE_MS;
			world.sim.runUntil(world.sim.now, enough);
			// What comes from outside has no cause.
			world.sim.trace.cause = 0;
			const value = what(world);
			world.sim.runUntil(world.sim.now, enough);
			return value;
		});
		this.onProgress();
		this.frames.flush(false);
		if (this.playing) this.turnIn(0);
		return result;
	}

	/** A terminal only sends so much in one millisecond. While time is paused, it gets a few more, or typing wouldn't show. */
	finishEcho(machine: string): void {
		if (this.playing || this.opening || this.stopped) return;
		for (let ms = 0; ms < ECHO_MS && this.world?.terminal(machine).owesEcho(); ms++)
			this.act(({ sim }) => sim.runUntil(sim.now + 1));
	}

	makeLife(options: ConstructorParameters<typeof Life>[1]): Life {
		if (!this.makers) throw new Error('no world has been started');
		this.host.post({ type: 'making' });
		const life = new Life(this.makers, options);
		this.host.post({ type: 'pong' });
		return life;
	}

	turnIn(ms: number): void {
		this.cancelTurn();
		this.cancelTurn = this.host.after(ms, () => this.turn());
	}

	rest(): Promise<void> {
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
			...(this.skip && { skipping: true }),
			...(this.isResting && { resting: true }),
			...(this.testing && { testing: this.testing })
		};
	}

	private waitsIn(world: WorldFace): Waits {
		const key = `${world.sim.trace.kept.length} ${Math.floor(world.sim.now / WAITS_MS)}`;
		if (this.waits?.key !== key) this.waits = { key, found: waitsIn(world) };
		return this.waits.found;
	}

	/** The lesson's state, unless what was started has failed. */
	private lessonState(): LessonState | undefined {
		return this.stopped ? undefined : this.lesson?.state;
	}

	anchor(): void {
		this.anchorNow = this.world?.sim.now ?? 0;
		this.anchorWall = this.host.clock();
	}

	theLife(): Life {
		if (!this.life) throw new Error('no world has been started');
		return this.life;
	}

	theWorld(): WorldFace {
		return this.theLife().world;
	}

	/** Runs our own code; what it throws stops the simulation and is shown with the recording. */
	guard<T>(run: () => T): T | undefined {
		try {
			const begun = this.host.clock();
			const result = run();
			if (this.world && this.stall.isEndless(this.world, this.host.clock() - begun))
				return this.fail('Virtual time has stopped moving.', 'hang');
			this.loadAwaited();
			return result;
		} catch (error) {
			return this.fail(error);
		}
	}

	/** If the world is standing still for a part, loads it and goes on. Virtual time doesn't make up for the wait. */
	private loadAwaited(): void {
		const { world } = this;
		const part = world?.sim.awaited;
		if (!part || this.waiting === world) return;
		this.waiting = world;
		this.makers!.load(part).then(
			() => {
				if (this.world !== world) return;
				this.waiting = undefined;
				this.anchor();
				this.act(() => {});
			},
			(error: unknown) => this.world === world && this.fail(error, 'file')
		);
	}

	fail(error: unknown, cause: Stopped['cause'] = 'error'): undefined {
		this.playing = false;
		const message = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
		this.stopped = { at: this.world?.sim.now ?? 0, message, cause, hasPast: this.life !== undefined };
		this.frames.flush(true);
		this.host.post({ type: 'stopped', stopped: this.stopped });
		return undefined;
	}
}
