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
	const begin = performance.now() + delay;
	let hasBegun = false;
	let frame = 0;
	const draw = (now: number): void => {
		if (!hasBegun) onstart?.();
		hasBegun = true;
		const t = ms > 0 ? Math.min(1, Math.max(0, (now - begin) / ms)) : 1;
		step(t === 1 ? 1 : ease(t));
		if (t < 1) frame = requestAnimationFrame(draw);
		else onend?.();
	};
	const timer = setTimeout(() => (frame = requestAnimationFrame(draw)), delay);
	return () => {
		clearTimeout(timer);
		cancelAnimationFrame(frame);
	};
}
