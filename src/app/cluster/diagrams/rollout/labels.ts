import { textWidth } from '../layout/text.ts';

export const PX = 11.5;
export const LINE = 15;

/** A line of text. `x` is its left edge, and `y` its vertical centre. */
export interface Label {
	text: string;
	x: number;
	y: number;
	tone: 'plain' | 'quiet' | 'strong' | 'bad' | 'ok' | 'inverse';
	/**
	 * Width of the background rectangle that keeps the text readable on a line or pattern. Undefined if there's no
	 * background.
	 */
	plate?: number;
}

export const widthOf = (text: string): number => textWidth(text, PX, 'sans', 600);

/**
 * Places labels without overlaps, giving priority to those added first. Labels that don't fit are omitted instead of
 * truncated.
 */
export class Labels {
	readonly placed: Label[] = [];
	private readonly taken: { from: number; to: number; y: number }[] = [];

	/** Reserves a horizontal range at height `y`, so that no label is placed there. */
	block(from: number, to: number, y: number): void {
		this.taken.push({ from, to, y });
	}

	/**
	 * Places the first of `wordings` that fits between `from` and `to`, and returns false if none fits. The label is
	 * left-aligned, or centred on a background if `hasBackground` is true.
	 */
	put(
		wordings: readonly string[],
		[from, to]: readonly [number, number],
		y: number,
		tone: Label['tone'],
		hasBackground = false
	): boolean {
		const near = this.taken.filter((box) => Math.abs(box.y - y) < PX).sort((a, b) => a.from - b.from);
		for (const text of wordings.filter(Boolean)) {
			const width = widthOf(text);
			let x = hasBackground ? Math.max(from, (from + to - width) / 2) : from;
			for (const box of near) if (x < box.to + 4 && x + width > box.from - 4) x = box.to + 4;
			if (x + width > to + 0.01) continue;
			this.block(x, x + width, y);
			this.placed.push({ text, x, y, tone, ...(hasBackground && { plate: width }) });
			return true;
		}
		return false;
	}

	/** Returns the SVG path of a vertical line, with gaps where it would cross a label. */
	lineAt(x: number, top: number, bottom: number): string {
		const crossed = this.placed.filter((label) => label.x - 2 < x && x < label.x + widthOf(label.text) + 2);
		let path = '';
		let from = top;
		for (const { y } of [...crossed.sort((a, b) => a.y - b.y), { y: Infinity }]) {
			const to = Math.min(bottom, y - LINE / 2);
			if (to > from) path += `M${x} ${from}V${to}`;
			from = Math.max(from, y + LINE / 2);
		}
		return path;
	}

	/** Places a label at exactly this position. Returns false if the position is occupied. */
	putAt(text: string, x: number, y: number, tone: Label['tone']): boolean {
		return this.put([text], [x, x + widthOf(text)], y, tone);
	}
}
