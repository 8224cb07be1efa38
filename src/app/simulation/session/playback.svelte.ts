import type { Beat } from '../../../core/view/slow-motion.ts';
import type { Call, Status } from '../worker/protocol.ts';

const IDLE: Status = { now: 0, playing: false, speed: 1, waiting: false, read: [] };
/** The speed for autoplay, in virtual seconds per real second. At this speed, heartbeats aren't sent to the page. */
const FAST = 100;

/** The playback controls that apply while history is displayed. */
export interface HistoryPlayer {
	readonly isPlaying: boolean;
	play(): void;
	pause(): void;
	step(way: 1): Promise<void>;
}

/** Controls whether the simulation is running, and at what speed. */
export class Playback {
	status = $state.raw<Status>(IDLE);
	/** The effective speed. It differs from `speed` during autoplay, replays and skipped waits. */
	effectiveSpeed = $state(1);
	/** Returns true if the current lesson step only needs time to pass. */
	isStepWaiting = $state.raw<() => boolean>(() => false);
	/** True from a script's call until the next key or click. Scripts don't wait for slow motion. */
	isScripted = $state(false);
	/** The beat of slow motion that the picture is playing. */
	shownBeat = $state.raw<Beat>();
	/** Called before the simulation is told to play, or to take one step. */
	onAdvance = (): void => {};
	/** The speed that the learner has chosen. */
	speed = 1;
	/** The most recently requested play state. `status` catches up once the worker confirms it. */
	isPlaying = true;
	/** True if playback should resume when the learner returns from another page. */
	private resumes = true;
	private isAway = false;
	/** True if navigating away has paused the simulation since its start was requested. */
	private wasAway = false;
	private isLive = false;
	/** True if the user has explicitly paused this simulation, possibly while it was still starting. */
	private isPausedByUser = false;
	private isFast = false;
	/** Callbacks that run on every frame, even if the frame has no events. */
	private readonly frameListeners = new Set<() => void>();

	/** @param past returns the history's playback controls, or undefined while the present is displayed */
	constructor(
		private readonly call: Call,
		private readonly past: () => HistoryPlayer | undefined
	) {}

	/** True if the displayed time is advancing, either live or in history. */
	get isRunning(): boolean {
		return this.past()?.isPlaying ?? this.status.playing;
	}

	/** True if the simulation should be playing when it's restored on a later visit. */
	get shouldResume(): boolean {
		return this.isAway ? this.resumes : this.isPlaying;
	}

	/** True if there's a wait to skip: a command or the swarm is busy, or a goal only needs time to pass. */
	get isAwaiting(): boolean {
		const { waits } = this.status;
		return waits !== undefined && !this.past() && !this.isFast && (waits.isUnderWay || this.isStepWaiting());
	}

	/** Runs time forward until something happens. */
	skipWait = async (): Promise<void> => {
		if (!this.past()) await this.call('skipWait');
	};

	/** Turns slow motion off at once, because the script's own call follows before any effect runs. */
	noteScript(): void {
		if (!this.isScripted) void this.call('setSlowMotion', []);
		this.isScripted = true;
	}

	play = (): void => {
		const past = this.past();
		if (past) return past.play();
		this.isPausedByUser = false;
		this.setPlaying(true);
	};

	pause = (): void => {
		const past = this.past();
		if (past) return past.pause();
		this.isPausedByUser = true;
		this.setPlaying(false);
	};

	stepEvent = (): void => {
		const past = this.past();
		if (past) return void past.step(1);
		this.isPausedByUser = true;
		this.isPlaying = false;
		this.onAdvance();
		void this.call('stepEvent');
	};

	setSpeed = (speed: number): void => {
		this.speed = speed;
		void this.call('setSpeed', speed);
	};

	/** Resumes after an internal pause, unless the user has paused in the meantime. */
	resume(): void {
		if (!this.isPausedByUser) this.setPlaying(true);
	}

	/** Resumes the simulation if it was only paused for viewing history. */
	backInPresent(): void {
		if (this.isPlaying && !this.isAway) void this.call('play');
	}

	/** Pauses the simulation while the learner is on another page. */
	leave(): void {
		if (this.isLive && !this.isAway) this.resumes = this.isPlaying;
		this.isAway = this.wasAway = true;
		this.setPlaying(false);
	}

	comeBack(): void {
		this.isAway = false;
		if (this.resumes && this.isLive) this.setPlaying(true);
	}

	/**
	 * Resets the playback state for a new simulation.
	 * @returns the play state and speed to use while the simulation starts
	 */
	begin(isPlaying: boolean, speed: number, isReplay: boolean): { playing: boolean; speed: number } {
		this.isPausedByUser = this.isLive = false;
		this.wasAway = this.isAway;
		this.isFast = isReplay;
		this.speed = speed;
		this.status = { ...IDLE, speed };
		this.tick();
		return { playing: isPlaying && !isReplay && !this.isAway, speed: isReplay ? FAST : speed };
	}

	/** Switches to normal playback once the simulation has started and any replay has finished. */
	goLive(isPlaying: boolean, isReplay: boolean): void {
		this.isLive = true;
		this.isFast = false;
		if (isReplay) void this.call('setSpeed', this.speed);
		this.resumes = this.isPlaying = isPlaying && !this.isPausedByUser;
		if ((isReplay || this.wasAway) && this.resumes && !this.isAway) void this.call('play');
		if (this.isPausedByUser) void this.call('pause');
	}

	setStatus(status: Status): void {
		this.effectiveSpeed = status.replaying || status.skipping ? FAST : status.speed;
		// While fast-forwarding, keep showing the speed that the learner chose.
		this.status = this.isFast ? { ...status, speed: this.speed } : status;
	}

	/** Marks playback as stopped after a crash or hang, when the worker may be unable to report that itself. */
	halt(): void {
		const { replaying: _, waits: __, beat: ___, ...status } = this.status;
		this.status = { ...status, playing: false };
		this.tick();
	}

	/** Runs the simulation at maximum speed until `during` settles, then restores the previous speed and play state. */
	async fastForward<T>(during: () => Promise<T>, isOver: () => boolean): Promise<T> {
		const { speed, isPlaying } = this;
		this.isFast = true;
		void this.call('setSpeed', FAST);
		if (!isPlaying) this.setPlaying(true);
		try {
			return await during();
		} finally {
			if (!isOver()) {
				this.isFast = false;
				void this.call('setSpeed', speed);
				if (!isPlaying || this.isAway) this.setPlaying(false);
			}
		}
	}

	/**
	 * Waits for `isTrue` to return true, for at most `ms` of virtual time.
	 * @returns true if the condition was met
	 */
	until(isTrue: () => boolean, ms: number, isOver: () => boolean): Promise<boolean> {
		const end = this.status.now + ms;
		return new Promise((resolve) => {
			const check = (): void => {
				const isReached = !isOver() && isTrue();
				if (!isReached && !isOver() && this.status.now < end) return;
				this.frameListeners.delete(check);
				resolve(isReached);
			};
			this.frameListeners.add(check);
			check();
		});
	}

	/** Rechecks the conditions of all pending `until` calls. */
	tick(): void {
		for (const listener of [...this.frameListeners]) listener();
	}

	private setPlaying(isPlaying: boolean): void {
		this.isPlaying = isPlaying;
		if (isPlaying) this.onAdvance();
		void this.call(isPlaying ? 'play' : 'pause');
	}
}
