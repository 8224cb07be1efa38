import { labelAt, linesIn, type Font, type Label, type Tone } from './labels.ts';

/** The height of a line of small text, in px. */
export const NOTE_LINE = 13;

/** Collects lines of text from top to bottom. */
export class Lines {
	readonly labels: Label[] = [];

	constructor(
		readonly x: number,
		readonly width: number,
		public y: number
	) {}

	add(text: string, font: Font, tone: Tone, { height = NOTE_LINE, indent = 0 } = {}): void {
		for (const line of linesIn(text, this.width - indent, font)) {
			this.labels.push(labelAt(line, this.x + indent, this.y + height / 2, font, tone));
			this.y += height;
		}
	}
}
