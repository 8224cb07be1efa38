import type { Action } from 'svelte/action';
import { FAULT_TOOLS } from './lazy.ts';

/** Distance, in px, that the mouse must move before a press counts as a drag. */
const MIN_DRAG_PX = 10;

/**
 * Svelte action that calls `onstart` with the start point when the user drags the mouse across a diagram's background.
 * Touch drags are ignored, because they scroll.
 */
export const lineStart: Action<HTMLElement, (start: { x: number; y: number }) => void> = (node, onstart) => {
	let start: { x: number; y: number } | undefined;

	function press(event: PointerEvent): void {
		const { target, pointerType, button, clientX, clientY } = event;
		const isBackground = !(target as Element).closest('[data-mark], [data-link], button, a, input, table');
		// Ignore presses to the right of the content, which are on the scroll bar.
		const isInside = clientX < node.getBoundingClientRect().left + node.clientWidth;
		start =
			pointerType === 'mouse' && button === 0 && isBackground && isInside ? { x: clientX, y: clientY } : undefined;
		// Start loading the partition tool now, so that it's ready when the drag begins.
		if (start) FAULT_TOOLS.request().catch(() => {});
	}

	function move(event: PointerEvent): void {
		if (!start || Math.hypot(event.clientX - start.x, event.clientY - start.y) < MIN_DRAG_PX) return;
		const from = start;
		start = undefined;
		// Clear any text that the drag has selected.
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
