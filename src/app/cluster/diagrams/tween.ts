import { timer } from 'd3';

interface Tween {
	/** Delay before the animation starts, in real ms. */
	delay?: number;
	ms: number;
	ease: (t: number) => number;
	/** Called on each frame with the eased progress, from 0 to 1. */
	step: (t: number) => void;
	/** Called before the first frame. */
	onstart?: () => void;
	/** Called after the last frame, unless the animation was cancelled. */
	onend?: () => void;
}

/** Starts an animation that lasts `ms` milliseconds. Returns a function that cancels it. */
export function tween({ delay = 0, ms, ease, step, onstart, onend }: Tween): () => void {
	let hasStarted = false;
	const running = timer((elapsed) => {
		const isOver = elapsed >= ms;
		if (isOver) running.stop();
		if (!hasStarted) onstart?.();
		hasStarted = true;
		step(isOver ? 1 : ease(elapsed / ms));
		if (isOver) onend?.();
	}, delay);
	return () => running.stop();
}
