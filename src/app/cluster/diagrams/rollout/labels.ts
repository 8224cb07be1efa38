import { textWidth } from '../layout/text.ts';

export const PX = 11.5;
export const LINE = 15;

/** A line of text: `x` is its left end, `y` its middle. */
export interface Label {
	text: string;
	x: number;
	y: number;
	tone: 'plain' | 'quiet' | 'strong' | 'bad' | 'ok' | 'inverse';
	/** It has a plate behind it, because it's on a line or a pattern. */
	plate?: number;
}

export const widthOf = (text: string): number => textWidth(text, PX, 'sans', 600);

/** Gives labels their places, first come, first served. A label is whole and clear of the others, or absent. */
export class Labels {
	readonly placed: Label[] = [];
	private readonly taken: { from: number; to: number; y: number }[] = [];

	/** Keeps labels off a mark. */
	block(from: number, to: number, y: number): void {
		this.taken.push({ from, to, y });
	}

	/** Puts the first wording that fits between `from` and `to`: as far left as possible, or on a plate in the middle. */
	put(
		wordings: readonly string[],
		[from, to]: readonly [number, number],
		y: number,
		tone: Label['tone'],
		isPlate = false
	): boolean {
		const near = this.taken.filter((box) => Math.abs(box.y - y) < PX).sort((a, b) => a.from - b.from);
		for (const text of wordings.filter(Boolean)) {
			const width = widthOf(text);
			let x = isPlate ? Math.max(from, (from + to - width) / 2) : from;
			for (const box of near) if (x < box.to + 4 && x + width > box.from - 4) x = box.to + 4;
			if (x + width > to + 0.01) continue;
			this.block(x, x + width, y);
			this.placed.push({ text, x, y, tone, ...(isPlate && { plate: width }) });
			return true;
		}
		return false;
	}

	/** The path of a vertical line, with gaps where it would cross a label. */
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

	/** Exactly there, or not at all. */
	putAt(text: string, x: number, y: number, tone: Label['tone']): boolean {
		return this.put([text], [x, x + widthOf(text)], y, tone);
	}
}
