import type { Film, Hold, Scene, Shot } from './film.ts';
import { HALFWAY } from './pace.ts';
import { Reel } from './reel.ts';

/** The shortest interval between two frames, in real ms. It doesn't apply to travellers, which the film moves itself. */
const FRAME_MS = 32;
/** The most time that one frame can cover, so that the film doesn't jump after the page was busy or hidden. */
const MAX_LAG_MS = 250;

/** Plays a film. Call `close` when it's no longer shown. */
export class Player {
	readonly reel: Reel;
	/** The position in the film, in real ms at normal speed. */
	position = $state(0);
	/** True if the film goes on by itself, which includes waiting at a hold. */
	isPlaying = $state(false);
	speed = $state(1);
	/** False while nobody can see the film, which then stands still. */
	isSeen = true;
	/** True if holds only end when the viewer ends them. */
	isPatient = false;
	/** How long the film has been waiting at the current hold, in real ms. */
	held = $state(0);
	/** What the viewer chose at the last hold, if anything. */
	choice = $state<string>();
	readonly index: number = $derived.by(() => this.reel.shotAt(this.position));
	readonly shot: Shot = $derived.by(() => this.film.shots[this.index]!);
	readonly scene: Scene = $derived.by(() => {
		const scene = this.reel.sceneAt(this.position);
		return this.isMotionReduced && scene.share < 1 ? { ...scene, share: scene.beat ? HALFWAY : 1 } : scene;
	});
	readonly isOver: boolean = $derived.by(() => this.position >= this.reel.ms);
	/** The hold that the viewer can end now. */
	readonly hold: Hold | undefined = $derived(this.isOver ? undefined : this.shot.hold);
	private frame: number | undefined;
	private readonly isMotionReduced =
		'matchMedia' in globalThis && matchMedia('(prefers-reduced-motion: reduce)').matches;

	constructor(readonly film: Film) {
		this.reel = new Reel(film);
	}

	/** Plays on, or from the start if the film is over. */
	play(): void {
		if (this.isOver) this.seek(0);
		this.isPlaying = true;
		if (this.frame !== undefined) return;
		let last = performance.now();
		const next = (): void => {
			this.frame = requestAnimationFrame(next);
			const now = performance.now();
			if (now - last < FRAME_MS && this.scene.share === 1) return;
			if (this.isSeen) this.advance(Math.min(MAX_LAG_MS, now - last));
			last = now;
		};
		this.frame = requestAnimationFrame(next);
	}

	pause(): void {
		this.isPlaying = false;
		if (this.frame !== undefined) cancelAnimationFrame(this.frame);
		this.frame = undefined;
	}

	toggle(): void {
		if (this.isPlaying) this.pause();
		else this.play();
	}

	seek(position: number): void {
		const { index } = this;
		this.position = Math.max(0, Math.min(this.reel.ms, position));
		if (this.index !== index) this.held = 0;
		if (this.hold || this.index < index) this.choice = undefined;
		if (this.isOver) this.pause();
	}

	/** Pauses, and shows the next or the previous shot with its command and its run finished. */
	step(by: -1 | 1): void {
		const to = this.isOver && by < 0 ? this.index : Math.max(0, this.index + by);
		this.pause();
		this.seek(to < this.film.shots.length ? this.reel.endOf(to) : this.reel.ms);
	}

	/** Ends the current hold, and plays on. */
	choose(choice?: string): void {
		this.seek(this.reel.endOf(this.index) + 1);
		this.choice = choice;
		if (!this.isOver) this.play();
	}

	/** Moves the film on by `ms` of real time. It never passes over a shot, and waits at a hold. */
	advance(ms: number): void {
		const { hold } = this;
		const end = this.reel.endOf(this.index);
		const to = this.position + ms * this.speed;
		if (to <= end) this.position = to;
		else if (!hold || (!this.isPatient && (this.held += ms * this.speed) >= hold.ms)) this.seek(end + 1);
		else this.position = end;
	}

	close(): void {
		this.pause();
	}
}
