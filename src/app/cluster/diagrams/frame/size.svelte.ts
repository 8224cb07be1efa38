import { getContext, setContext } from 'svelte';
import type { DiagramSize } from '../diagram-props.ts';

/** The place in which a diagram of each size is drawn. Its width is 0 until the browser has laid it out. */
type Places = (size: DiagramSize) => Size;
const PLACES = Symbol();
/** If a frame has taken so many milliseconds, an element's new size is drawn in a task of its own. */
const BUSY_MS = 12;

/**
 * How large an element is, in whole pixels and without scroll bars. `bind:clientWidth` would lay out the page in the task that
 * has made the element. This waits for the next frame, and still knows it before anything is painted. Only a later
 * change may be a frame behind.
 */
export class Size {
	width: number;
	height: number;

	/**
	 * Takes a guess, which holds until it's measured.
	 * @param isUrgent there may be no next frame, as on paper
	 */
	constructor(
		width = 0,
		height = 0,
		private readonly isUrgent = false
	) {
		this.width = $state(width);
		this.height = $state(height);
	}

	/** For `use:`, on the element. */
	observe = (element: Element) => {
		let timer: ReturnType<typeof setTimeout> | undefined;
		let canWait = false;
		const measure = (): void => {
			const size = { width: element.clientWidth, height: element.clientHeight };
			const take = (): void => void Object.assign(this, size);
			clearTimeout(timer);
			if (canWait && performance.now() - Number(document.timeline.currentTime) > BUSY_MS) timer = setTimeout(take);
			else take();
			canWait = !this.isUrgent;
		};
		if (this.isUrgent) measure();
		const observer = new ResizeObserver(measure);
		observer.observe(element, { box: 'border-box' });
		return {
			destroy() {
				observer.disconnect();
				clearTimeout(timer);
			}
		};
	};
}

/** Tells the diagrams in a component where they're drawn. Call it while the component is being made. */
export function providePlaces(places: Places): void {
	setContext(PLACES, places);
}

/** Whether the component that's being made is drawn in such a place. On paper, it isn't. */
export function hasPlace(): boolean {
	return getContext<Places | undefined>(PLACES) !== undefined;
}

/** The size of a part of a diagram, from a guess. Where nobody provides places, it's measured at once. */
export function sizeOfPart(width: number, height: number): Size {
	return new Size(width, height, !hasPlace());
}

/** The room that a whole diagram has. */
export interface Room {
	readonly width: number;
	/** The most that it may take. It should only take what its content needs. */
	readonly height: number;
	/** For `use:`, on the diagram's root. It only measures the width. */
	observe: Size['observe'];
}

/** Its place is usually known, so the diagram needn't be drawn twice. Without a place, the height stays the guess. */
export function sizeOfWhole(size: DiagramSize, width: number, height: number): Room {
	const place = getContext<Places | undefined>(PLACES)?.(size);
	const root = sizeOfPart(0, 0);
	return {
		get width() {
			return root.width || place?.width || width;
		},
		get height() {
			return place?.height || height;
		},
		observe: root.observe
	};
}
