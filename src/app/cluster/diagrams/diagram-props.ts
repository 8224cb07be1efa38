import type { Language } from '../../../core/locale/languages.ts';
import type { StillOf } from '../../../core/view/moments/story.ts';
import type { Beat } from '../../../core/view/slow-motion.ts';

/**
 * The size at which a diagram is drawn: 'focus' is full size, 'peek' is a strip in Compare, and 'phone' is for narrow screens.
 */
export type DiagramSize = 'focus' | 'peek' | 'phone';

/** The height, in px, that the phone layouts need for all their details. */
const MIN_PHONE_HEIGHT = 260;

/** Returns true in a narrow and low panel, such as the one above a phone's lesson. Diagrams drop details to fit it. */
export const isStrip = (size: DiagramSize, height: number): boolean => size === 'phone' && height < MIN_PHONE_HEIGHT;

/** The slow motion of a picture in which messages travel. */
export interface Live {
	beat: Beat | undefined;
	/** In a film or a figure, how far the travellers have got, from 0 to 1. Otherwise, the diagram keeps the time. */
	share?: number;
}

/** Props of every component that draws a view model. The view model is replaced on each change, and never mutated. */
export interface DrawingProps<View> {
	view: View;
	/** The current virtual time, in ms. */
	now: number;
	/** Virtual seconds per real second. Animations are turned off at a speed of 10 or more. */
	speed: number;
	playing: boolean;
	size: DiagramSize;
	language: Language;
	/** Set while `view` is a moment of a story. */
	still?: StillOf<View> | undefined;
	live?: Live | undefined;
	/**
	 * Called when an element is hovered or focused, with the sequence number of the trace event that explains it. Called
	 * with undefined when the pointer or focus leaves.
	 */
	onfocus: (seq: number | undefined) => void;
	/** Called to open a machine's menu. The focus returns to `mark` when the menu closes. */
	onmenu: (machine: string, mark: Element) => void;
}

/**
 * Rounds the virtual time down to a multiple of 500 ms (100 ms in slow motion), so that labels with times change slowly
 * enough to read.
 */
export function coarseTime(now: number, speed: number): number {
	const grain = speed >= 1 ? 500 : 100;
	return Math.floor(now / grain) * grain;
}
