import type { Action } from 'svelte/action';

/** How long a touch must be held to open a menu, in ms. */
const LONG_PRESS_MS = 500;
/** A long press is cancelled if the finger moves more than this many px between two events. */
const STRAY_PX = 6;

/**
 * Svelte action that adds touch handling to a diagram's container. A long press on a `[data-machine]` element opens
 * its menu, as a tap does.
 */
export const longPress: Action<HTMLElement, (machine: string, mark: Element) => void> = (node, open) => {
	let press: { timer: ReturnType<typeof setTimeout> } | undefined;
	/**
	 * True after a long press has opened the menu. The click that ends the press is then suppressed, so that it doesn't
	 * close the menu.
	 */
	let swallow = false;

	function release(): void {
		clearTimeout(press?.timer);
	}

	function onpointerdown(event: PointerEvent): void {
		swallow = false;
		release();
		press = undefined;
		const mark = (event.target as Element).closest<SVGElement>('[data-machine]');
		if (event.pointerType !== 'touch' || !mark) return;
		const timer = setTimeout(() => {
			swallow = true;
			ignoreRelease();
			open(mark.dataset['machine']!, mark);
		}, LONG_PRESS_MS);
		press = { timer };
	}

	function onpointermove({ movementX, movementY }: PointerEvent): void {
		if (Math.abs(movementX) + Math.abs(movementY) > STRAY_PX) release();
	}

	function onclick(event: MouseEvent): void {
		if (!press || !swallow) return;
		event.stopPropagation();
		event.preventDefault();
	}

	/** Some browsers fire contextmenu on a long press. Suppress it, so that the menu doesn't open twice. */
	function oncontextmenu(event: MouseEvent): void {
		if (!press) return;
		event.stopPropagation();
		event.preventDefault();
	}

	const first = { capture: true };
	node.addEventListener('pointerdown', onpointerdown, first);
	node.addEventListener('pointerup', release);
	node.addEventListener('pointercancel', release);
	node.addEventListener('pointermove', onpointermove);
	node.addEventListener('click', onclick, first);
	node.addEventListener('contextmenu', oncontextmenu, first);
	// The listeners don't need to be removed, because they're discarded with the element.
	return { destroy: release };
};

/**
 * Suppresses the click that ends a long press. Otherwise, it could activate a menu item that has appeared under the
 * finger.
 */
function ignoreRelease(): void {
	const ignore = (event: Event): void => {
		event.stopPropagation();
		event.preventDefault();
		stop();
	};
	const stop = (): void => {
		document.removeEventListener('click', ignore, true);
		document.removeEventListener('pointerdown', stop, true);
	};
	document.addEventListener('click', ignore, true);
	document.addEventListener('pointerdown', stop, true);
}
