import { labelAt, sans, type Label, type Tone } from '../layout/labels.ts';
import { textWidth } from '../layout/text.ts';

export const PX = 11.5;
export const LINE = 15;

/** A label's colour, or 'strong' for bold ink. */
export type Look = Tone | 'strong';

/** Returns one of the chart's labels, which starts at `x` and is vertically centred on `y`. */
export function chartLabel(text: string, x: number, y: number, look: Look, px = PX): Label {
	const font = sans(px, look === 'ink' || look === 'quiet' ? 500 : 600);
	return { ...labelAt(text, x, y, font, look === 'strong' ? 'ink' : look), ...(look === 'bad' && { ground: 'halo' }) };
}

export const widthOf = (text: string): number => textWidth(text, PX, 'sans', 600);

/**
 * Places labels without overlaps, giving priority to those added first. Labels that don't fit are omitted instead of
 * truncated.
 */
export class LabelSpace {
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
		look: Look,
		hasBackground = false
	): boolean {
		const near = this.taken.filter((box) => Math.abs(box.y - y) < PX).sort((a, b) => a.from - b.from);
		for (const text of wordings.filter(Boolean)) {
			const width = widthOf(text);
			let x = hasBackground ? Math.max(from, (from + to - width) / 2) : from;
			for (const box of near) if (x < box.to + 4 && x + width > box.from - 4) x = box.to + 4;
			if (x + width > to + 0.01) continue;
			this.block(x, x + width, y);
			const label = chartLabel(text, x, y, look);
			this.placed.push(hasBackground ? { ...label, x: x + (width - label.width) / 2, ground: 'plate' } : label);
			return true;
		}
		return false;
	}

	/** Returns the SVG path of a vertical line, with gaps where it would cross a label. */
	lineAt(x: number, top: number, bottom: number): string {
		const crossed = this.placed
			.filter((label) => label.x - 2 < x && x < label.x + label.width + 2)
			.map(({ y, height }) => y + height / 2);
		let path = '';
		let from = top;
		for (const y of [...crossed.sort((a, b) => a - b), Infinity]) {
			const to = Math.min(bottom, y - LINE / 2);
			if (to > from) path += `M${x} ${from}V${to}`;
			from = Math.max(from, y + LINE / 2);
		}
		return path;
	}

	/** Places a label at exactly this position. Returns false if the position is occupied. */
	putAt(text: string, x: number, y: number, look: Look): boolean {
		return this.put([text], [x, x + widthOf(text)], y, look);
	}
}
