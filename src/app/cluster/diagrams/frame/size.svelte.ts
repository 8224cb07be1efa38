import { getContext, setContext } from 'svelte';
import type { DiagramSize } from '../diagram-props.ts';
import { useStage } from './stage.ts';

/**
 * Returns the dimensions of the panel that holds diagrams of the given size. The width is 0 until the browser has laid
 * out the panel.
 */
type PanelSizes = (size: DiagramSize) => Size;
const PANEL_SIZES = Symbol();
/** If the current frame has already taken this many ms, a size change is deferred to a separate task. */
const BUSY_MS = 12;

/**
 * The reactive size of an element, in whole pixels and excluding scroll bars.
 * Unlike `bind:clientWidth`, this class doesn't force a layout when the element is created. The first measurement still
 * arrives before the first paint, but later changes may lag by one frame.
 */
export class Size {
	width: number;
	height: number;

	/**
	 * `width` and `height` are estimates that are used until the element has been measured.
	 * @param isImmediate true to measure synchronously, because there may be no next frame (when printing, for example)
	 */
	constructor(
		width = 0,
		height = 0,
		private readonly isImmediate = false
	) {
		this.width = $state(width);
		this.height = $state(height);
	}

	/** Svelte attachment that starts measuring the element. */
	observe = (element: Element): (() => void) => {
		let timer: ReturnType<typeof setTimeout> | undefined;
		let canWait = false;
		const measure = (): void => {
			const size = { width: element.clientWidth, height: element.clientHeight };
			const take = (): void => void Object.assign(this, size);
			clearTimeout(timer);
			if (canWait && performance.now() - Number(document.timeline.currentTime) > BUSY_MS) timer = setTimeout(take);
			else take();
			canWait = !this.isImmediate;
		};
		if (this.isImmediate) measure();
		const observer = new ResizeObserver(measure);
		observer.observe(element, { box: 'border-box' });
		return () => {
			observer.disconnect();
			clearTimeout(timer);
		};
	};
}

/**
 * Makes the panel sizes available to all diagrams inside the current component. Must be called during component
 * initialisation.
 */
export function providePanelSizes(sizes: PanelSizes): void {
	setContext(PANEL_SIZES, sizes);
}

/** Returns true if an ancestor component has called `providePanelSizes`. Printed diagrams have no such ancestor. */
export function isInPanel(): boolean {
	return getContext<PanelSizes | undefined>(PANEL_SIZES) !== undefined;
}

/**
 * Creates a size tracker for part of a diagram, starting from an estimated size. Outside a diagram panel, it measures
 * synchronously.
 */
export function measuredSize(width: number, height: number): Size {
	return new Size(width, height, !isInPanel());
}

/** The space available to a diagram, in px. */
export interface AvailableSpace {
	readonly width: number;
	/** The maximum height. Except on the stage, a diagram should be no taller than its content needs. */
	readonly height: number;
	/** True if the diagram should grow to fill the space (see `enlarger`). */
	readonly isStage: boolean;
	/** Svelte attachment that measures the width of the diagram's root element. */
	observe: Size['observe'];
}

/**
 * Returns the space available to a diagram. It starts from the size of the enclosing panel, which avoids a second
 * render after measuring. `width` and `height` are the defaults if there's no panel.
 */
export function availableSpace(size: DiagramSize, width: number, height: number): AvailableSpace {
	const panel = getContext<PanelSizes | undefined>(PANEL_SIZES)?.(size);
	const root = measuredSize(0, 0);
	return {
		get width() {
			return root.width || panel?.width || width;
		},
		get height() {
			return panel?.height || height;
		},
		isStage: size === 'focus' && useStage() !== undefined,
		observe: root.observe
	};
}
