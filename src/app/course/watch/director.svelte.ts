import type { Hold } from './play-cues.ts';

/** What the director controls. A `Place` has everything that's needed to show a hold again later. */
export interface Projector<Place> {
	place(): Place;
	/** Shows a hold. `place` is only given if the viewer has gone back to the hold, or forward again. */
	show(hold: Hold, place: Place | undefined, isLatest: boolean): Promise<void>;
	/** Returns false for a moment of an earlier action, which can't be shown any more. */
	canShow(hold: Hold, place: Place): boolean;
	/** Starts or freezes the simulation. */
	run(isRunning: boolean): void;
	/** Returns how fast holds run out: the viewer's speed, or 0 while nobody is looking. */
	rate(): number;
	/** Returns true if the viewer has chosen another moment or time than the hold's. */
	isDiverted(): boolean;
	/** Called when the viewer steps back from the first hold. */
	beforeFirst?(): void;
}

/** The interval at which a hold counts down, in real ms. */
const TICK_MS = 100;

/**
 * Decides when Watch moves on: after each hold's time, or when the viewer steps. Going back shows earlier holds from
 * history, so it never changes the cluster.
 */
export class Director<Place> {
	/** True if holds run out by themselves. */
	isPlaying = $state(true);
	/** The hold that's shown, or undefined during an action. */
	hold = $state.raw<Hold | undefined>();
	/** The share of the hold's time that has passed. */
	progress = $state(0);
	/** True if the viewer wants to get to the next hold at once. */
	isHurried = false;
	isClosed = false;
	/** True while a paused Watch is on its way to the next hold. */
	private isStepping = false;
	private trail: { hold: Hold; place: Place }[] = [];
	/** The direction of a step that hasn't been taken yet. */
	private wanted: -1 | 1 | undefined;
	private wake = (): void => {};

	constructor(private readonly projector: Projector<Place>) {}

	get isOver(): boolean {
		return this.hold?.kind === 'end';
	}

	/** True while paused at a hold that isn't the end. */
	get isResting(): boolean {
		return this.hold !== undefined && !this.isPlaying && !this.isOver;
	}

	toggle(): void {
		if (!this.isOver) this.setPlaying(!this.isPlaying);
	}

	setPlaying(isPlaying: boolean): void {
		this.isPlaying = isPlaying;
		this.isStepping = false;
		this.projector.run(isPlaying);
		this.wake();
	}

	/** Goes to the next or previous hold, and stays there. */
	step(by: -1 | 1): void {
		if (by > 0 && this.isOver) return;
		this.isPlaying = false;
		if (this.hold || by < 0) this.wanted = by;
		// An action can't be left half done, so stepping in either direction finishes it first.
		if (!this.hold) {
			this.isHurried = this.isStepping = true;
			this.projector.run(true);
		}
		this.wake();
	}

	/** Shows a hold, and resolves when it's time for what follows it. Never resolves after `close`. */
	async stay(latest: Hold): Promise<void> {
		const { projector } = this;
		await this.unlessClosed();
		this.trail = this.trail.filter(({ hold, place }) => projector.canShow(hold, place));
		let at = this.trail.push({ hold: latest, place: projector.place() }) - 1;
		this.isHurried = this.isStepping = false;
		for (let isFirst = true; at < this.trail.length; isFirst = false) {
			const { hold, place } = this.trail[at]!;
			this.hold = hold;
			this.progress = 0;
			if (this.isOver) this.isPlaying = false;
			if (!this.isPlaying) projector.run(false);
			await projector.show(hold, isFirst ? undefined : place, hold === latest);
			at += await this.nextStep(hold);
			if (at < 0) projector.beforeFirst?.();
			await this.unlessClosed();
			at = Math.max(0, at);
		}
		this.hold = undefined;
		this.isStepping = !this.isPlaying;
	}

	/** Lets a frozen simulation run until the next hold. Call this before an action or a wait. */
	unfreeze(): void {
		if (this.isStepping) this.projector.run(true);
	}

	/** Waits for `ms` at the viewer's speed, and for as long as Watch is paused. Never resolves after `close`. */
	async sleep(ms: number): Promise<void> {
		this.unfreeze();
		if (!this.isHurried) await this.nap(ms / (this.projector.rate() || 1));
		while (!this.isPlaying && !this.isStepping && !this.isClosed) await this.nap();
		await this.unlessClosed();
	}

	/** Resolves at once, or never if the director is closed. That ends whatever is being played. */
	unlessClosed(): Promise<void> {
		return this.isClosed ? new Promise(() => {}) : Promise.resolve();
	}

	close(): void {
		this.isClosed = true;
		this.wake();
	}

	private async nextStep({ ms }: Hold): Promise<-1 | 1> {
		while (this.wanted === undefined && this.progress < 1 && !this.isClosed) {
			const isCounting = this.isPlaying;
			await this.nap(isCounting ? TICK_MS : undefined);
			// Play means that the viewer has seen enough of the time that they chose.
			if (!isCounting && this.isPlaying && this.projector.isDiverted()) break;
			if (!isCounting || !this.isPlaying || this.isClosed) continue;
			if (this.projector.isDiverted()) this.setPlaying(false);
			else this.progress += (TICK_MS * this.projector.rate()) / ms;
		}
		const by = this.wanted ?? 1;
		this.wanted = undefined;
		return by;
	}

	/** Resolves after `ms`, or when the viewer does something. */
	private nap(ms?: number): Promise<void> {
		return new Promise((resolve) => {
			const timer = ms === undefined ? undefined : setTimeout(resolve, ms);
			this.wake = () => {
				clearTimeout(timer);
				resolve();
			};
		});
	}
}
