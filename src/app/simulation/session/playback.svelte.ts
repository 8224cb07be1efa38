import type { Call, Status } from '../worker/protocol.ts';

const IDLE: Status = { now: 0, playing: false, speed: 1, waiting: false, read: [] };
/** Virtual seconds for each real one while commands are played for the learner; the page then hears no heartbeats. */
const FAST = 100;

/** What plays the past while it's in view. */
export interface PastPlayer {
	readonly isPlaying: boolean;
	play(): void;
	pause(): void;
	step(way: 1): Promise<void>;
}

/** Whether and how fast a world's time goes on. */
export class Playback {
	status = $state.raw<Status>(IDLE);
	/** How fast time really passes. While something is played for the learner, that isn't the speed they've chosen. */
	pace = $state(1);
	/** Whether a lesson's step needs nothing but time. */
	isStepWaiting = $state.raw<() => boolean>(() => false);
	/** What the learner has chosen. */
	speed = 1;
	/** What was asked for last. The simulation says so a little later. */
	isPlaying = true;
	/** Whether time goes on when the learner comes back from another page. */
	private resumes = true;
	private isAway = false;
	/** Another page has been in view since this world began to start, which has stopped its time. */
	private wasAway = false;
	private isLive = false;
	/** Somebody has stopped time since this world began to start. */
	private isHeld = false;
	private isFast = false;
	/** Told about every frame, even if nothing but time has passed. */
	private readonly clocks = new Set<() => void>();

	/** @param past undefined while the present is in view */
	constructor(
		private readonly call: Call,
		private readonly past: () => PastPlayer | undefined
	) {}

	/** Whether time goes on: the present's, or that of the past in view. */
	get isRunning(): boolean {
		return this.past()?.isPlaying ?? this.status.playing;
	}

	/** Whether it should go on when the world is continued another day. */
	get isWanted(): boolean {
		return this.isAway ? this.resumes : this.isPlaying;
	}

	/** Whether there's a wait to skip: a command or the swarm is busy, or a goal only needs time. */
	get isAwaiting(): boolean {
		const { waits } = this.status;
		return waits !== undefined && !this.past() && !this.isFast && (waits.isUnderWay || this.isStepWaiting());
	}

	/** Runs time forward until something happens. */
	skipWait = async (): Promise<void> => {
		if (!this.past()) await this.call('skipWait');
	};

	play = (): void => {
		const past = this.past();
		if (past) return past.play();
		this.isHeld = false;
		this.setPlaying(true);
	};

	pause = (): void => {
		const past = this.past();
		if (past) return past.pause();
		this.isHeld = true;
		this.setPlaying(false);
	};

	stepEvent = (): void => {
		const past = this.past();
		if (past) return void past.step(1);
		this.isHeld = true;
		this.isPlaying = false;
		void this.call('stepEvent');
	};

	setSpeed = (speed: number): void => {
		this.speed = speed;
		void this.call('setSpeed', speed);
	};

	/** Lets time go on after something that needed it to stand still, unless somebody has stopped it in the meantime. */
	goOn(): void {
		if (!this.isHeld) this.setPlaying(true);
	}

	/** Looking back has stopped the world's time. */
	backInPresent(): void {
		if (this.isPlaying && !this.isAway) void this.call('play');
	}

	/** Another page is looked at: time stands still until one comes back. */
	leave(): void {
		if (this.isLive && !this.isAway) this.resumes = this.isPlaying;
		this.isAway = this.wasAway = true;
		this.setPlaying(false);
	}

	comeBack(): void {
		this.isAway = false;
		if (this.resumes && this.isLive) this.setPlaying(true);
	}

	/** Another world begins to start. @returns how its time goes until it's live */
	begin(isPlaying: boolean, speed: number, isReplay: boolean): { playing: boolean; speed: number } {
		this.isHeld = this.isLive = false;
		this.wasAway = this.isAway;
		this.isFast = isReplay;
		this.speed = speed;
		this.status = { ...IDLE, speed };
		this.tick();
		return { playing: isPlaying && !isReplay && !this.isAway, speed: isReplay ? FAST : speed };
	}

	/** The world is where it begins. */
	goLive(isPlaying: boolean, isReplay: boolean): void {
		this.isLive = true;
		this.isFast = false;
		if (isReplay) void this.call('setSpeed', this.speed);
		this.resumes = this.isPlaying = isPlaying && !this.isHeld;
		if ((isReplay || this.wasAway) && this.resumes && !this.isAway) void this.call('play');
		if (this.isHeld) void this.call('pause');
	}

	take(status: Status): void {
		this.pace = status.replaying || status.skipping ? FAST : status.speed;
		// How fast a replay goes isn't what the learner has chosen.
		this.status = this.isFast ? { ...status, speed: this.speed } : status;
	}

	/** The simulation has stopped, and may not be able to say so. */
	halt(): void {
		const { replaying: _, waits: __, ...status } = this.status;
		this.status = { ...status, playing: false };
		this.tick();
	}

	/** Lets time run as fast as it goes during something; then it goes on as before. */
	async hurry<T>(during: () => Promise<T>, isOver: () => boolean): Promise<T> {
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

	/** Waits until it's true, but for no more than `ms` of virtual time. @returns whether it's true */
	until(isTrue: () => boolean, ms: number, isOver: () => boolean): Promise<boolean> {
		const end = this.status.now + ms;
		return new Promise((resolve) => {
			const look = (): void => {
				const isReached = !isOver() && isTrue();
				if (!isReached && !isOver() && this.status.now < end) return;
				this.clocks.delete(look);
				resolve(isReached);
			};
			this.clocks.add(look);
			look();
		});
	}

	/** Something has changed that `until` may be waiting for. */
	tick(): void {
		for (const clock of [...this.clocks]) clock();
	}

	private setPlaying(isPlaying: boolean): void {
		this.isPlaying = isPlaying;
		void this.call(isPlaying ? 'play' : 'pause');
	}
}
