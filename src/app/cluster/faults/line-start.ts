import type { Action } from 'svelte/action';
import { BREAKING } from './parts.ts';

/** How far the mouse is drawn until it's a line and no click. */
const LEAST_PX = 10;

/** Tells where the mouse was pressed on the ground of a drawing, once it's drawn from there. With a finger, that would scroll. */
export const lineStart: Action<HTMLElement, (start: { x: number; y: number }) => void> = (node, onstart) => {
	let start: { x: number; y: number } | undefined;

	function press(event: PointerEvent): void {
		const { target, pointerType, button, clientX, clientY } = event;
		const isGround = !(target as Element).closest('[data-mark], [data-link], button, a, input, table');
		// Beside the content, it's a scroll bar.
		const isInside = clientX < node.getBoundingClientRect().left + node.clientWidth;
		start = pointerType === 'mouse' && button === 0 && isGround && isInside ? { x: clientX, y: clientY } : undefined;
		// What draws the line should be there before it's long.
		if (start) BREAKING.request().catch(() => {});
	}

	function move(event: PointerEvent): void {
		if (!start || Math.hypot(event.clientX - start.x, event.clientY - start.y) < LEAST_PX) return;
		const from = start;
		start = undefined;
		// Not a selection of the drawing's texts.
		getSelection()?.removeAllRanges();
		onstart(from);
	}

	const release = (): void => {
		start = undefined;
	};
	node.addEventListener('pointerdown', press);
	node.addEventListener('pointermove', move);
	node.addEventListener('pointerup', release);
	node.addEventListener('pointerleave', release);
};
