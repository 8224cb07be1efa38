import type { Box } from './boxes.ts';
import { textWidth, wrap, wrapName } from './text.ts';

export interface Font {
	px: number;
	face: 'sans' | 'mono';
	weight: 500 | 600;
}

/** A text's colour. 'inverse' is for a solid background, and 'inherit' takes the enclosing element's `color`. */
export type Tone = 'ink' | 'quiet' | 'good' | 'bad' | 'inverse' | 'inherit';

/** One line of text, with the box that it takes up. */
export interface Label extends Box {
	text: string;
	font: Font;
	tone: Tone;
	/** What keeps the text readable on a line or a pattern: an outline around its letters, or a rectangle. */
	ground?: 'halo' | 'plate';
}

export const sans = (px: number, weight: Font['weight'] = 500): Font => ({ px, face: 'sans', weight });
export const mono = (px: number, weight: Font['weight'] = 600): Font => ({ px, face: 'mono', weight });

export const widthIn = (text: string, { px, face, weight }: Font): number =>
	Math.ceil(textWidth(text, px, face, weight));

/** Returns a label that starts at `x`, and is vertically centred on `middle`. */
export function labelAt(text: string, x: number, middle: number, font: Font, tone: Tone = 'ink'): Label {
	return { text, x, y: middle - font.px / 2, width: widthIn(text, font), height: font.px, font, tone };
}

/** Wraps a sentence, or a name or command if the font is monospaced. */
export function linesIn(text: string, width: number, { px, face, weight }: Font): string[] {
	return (face === 'mono' ? wrapName : wrap)(text, width, px, face, weight);
}
