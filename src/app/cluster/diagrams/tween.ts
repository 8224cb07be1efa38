import { timer } from 'd3';

interface Tween {
	/** Real milliseconds until it begins, and how long it takes. */
	delay?: number;
	ms: number;
	ease: (t: number) => number;
	/** Draws one moment, from 0 to 1. */
	step: (t: number) => void;
	/** Before the first moment is drawn. */
	onstart?: () => void;
	/** After the last one; not if it was stopped. */
	onend?: () => void;
}

/** Moves something, frame by frame. In between nothing runs. @returns stops it where it is */
export function tween({ delay = 0, ms, ease, step, onstart, onend }: Tween): () => void {
	let hasBegun = false;
	const running = timer((elapsed) => {
		const isOver = elapsed >= ms;
		if (isOver) running.stop();
		if (!hasBegun) onstart?.();
		hasBegun = true;
		step(isOver ? 1 : ease(elapsed / ms));
		if (isOver) onend?.();
	}, delay);
	return () => running.stop();
}
