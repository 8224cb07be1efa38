import type { Terminal } from '@xterm/xterm';

/** The factor by which the scroll speed is multiplied each millisecond. */
const FRICTION = 0.996;
/** Momentum scrolling stops below this speed, in pixels per millisecond. */
const MIN_SPEED = 0.05;

/**
 * Adds vertical touch scrolling, which xterm.js lacks. The browser handles horizontal scrolling (see `touch-action` in
 * Terminal.svelte). Full-screen programs such as nano get arrow keys instead.
 */
export function scrollByTouch(terminal: Terminal, element: HTMLElement): void {
	let last: { y: number; at: number } | undefined;
	let speed = 0;
	/** Scrolled pixels that don't add up to a whole row yet. */
	let rest = 0;
	let frame = 0;

	function move(pixels: number): void {
		const row = element.querySelector('.xterm-screen')!.clientHeight / terminal.rows;
		rest += pixels;
		const rows = Math.trunc(rest / row);
		rest -= rows * row;
		if (rows === 0) return;
		if (terminal.buffer.active.type === 'normal') terminal.scrollLines(-rows);
		else terminal.input((rows > 0 ? '\x1b[A' : '\x1b[B').repeat(Math.abs(rows)));
	}

	function glide(at: number): void {
		frame = requestAnimationFrame((now) => {
			const ms = now - at;
			speed *= FRICTION ** ms;
			if (Math.abs(speed) < MIN_SPEED) return;
			move(speed * ms);
			glide(now);
		});
	}

	element.addEventListener(
		'touchstart',
		({ touches, timeStamp }) => {
			cancelAnimationFrame(frame);
			last = touches.length === 1 ? { y: touches[0]!.clientY, at: timeStamp } : undefined;
			speed = rest = 0;
		},
		{ passive: true }
	);
	element.addEventListener(
		'touchmove',
		({ touches, timeStamp }) => {
			if (!last || touches.length !== 1) return;
			const { clientY: y } = touches[0]!;
			speed = 0.6 * speed + (0.4 * (y - last.y)) / Math.max(1, timeStamp - last.at);
			move(y - last.y);
			last = { y, at: timeStamp };
		},
		{ passive: true }
	);
	element.addEventListener('touchend', ({ timeStamp }) => {
		const isFling = last !== undefined && timeStamp - last.at < 60;
		last = undefined;
		if (isFling && !matchMedia('(prefers-reduced-motion: reduce)').matches) glide(performance.now());
	});
	element.addEventListener('touchcancel', () => (last = undefined));
}
