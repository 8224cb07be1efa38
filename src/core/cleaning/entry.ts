import type { Input } from '../world/recording.ts';

/** Identifies one character of one input. Recordings that begin with the same inputs share those inputs' cells. */
export type Cell = number;
/** Stands for a character that no input has, such as one that Tab has completed. */
export const NO_CELL: Cell = -1;

/** A text, with the cell that each of its UTF-16 units came from. */
export interface Traced {
	text: string;
	cells: readonly Cell[];
}

/** A text that the learner has written, in the form in which they saw it. */
export interface Entry extends Traced {
	/**
	 * 'input' is a command followed by the lines that were typed into it, as a here-document. 'unseen' is the answer to a
	 * password prompt, 'nano' a file in that editor, and 'save' one that the page has saved.
	 */
	kind: 'command' | 'input' | 'unseen' | 'nano' | 'save' | 'address' | 'form';
	/** True if no program has got this text, because it was changed first or abandoned. */
	isDraft: boolean;
	/** The file's path, or for 'unseen', the command that asked. */
	name: string;
	/** True for a file that arrived whole from the learner's computer. */
	isBrought?: boolean;
}

/** Characters that were deleted, and the cell that they followed. */
export interface Erasure {
	cells: readonly Cell[];
	after: Cell;
}

/** What a replay has found out about the learner's writing. */
export class Writing {
	readonly entries: Entry[] = [];
	readonly erasures: Erasure[] = [];
	/** Maps the cells of a search in the history to the cells that it found. */
	readonly copies = new Map<Cell, Cell>();
	/** The characters that an editor or the shell has acted on, such as a space before Ctrl-W, each with one that has the same effect. */
	readonly signs = new Map<Cell, string>();

	erase({ cells }: Traced, from: number, to: number): void {
		this.erasures.push({ cells: cells.slice(from, to), after: cellBefore(cells, from) });
	}
}

/** Returns the nearest cell before a position. */
export function cellBefore(cells: readonly Cell[], position: number): Cell {
	for (let at = position - 1; at >= 0; at--) if (cells[at] !== NO_CELL) return cells[at]!;
	return NO_CELL;
}

export const untraced = (text: string): Traced => ({ text, cells: Array<Cell>(text.length).fill(NO_CELL) });

export const joined = (...parts: readonly Traced[]): Traced => ({
	text: parts.map(({ text }) => text).join(''),
	cells: ([] as Cell[]).concat(...parts.map(({ cells }) => cells))
});

export const sliced = ({ text, cells }: Traced, from: number, to?: number): Traced => ({
	text: text.slice(from, to),
	cells: cells.slice(from, to)
});

/** Returns the texts of an input that the learner can have written. */
export function textsOf(input: Input): readonly string[] {
	switch (input.type) {
		case 'key':
			return [input.data];
		case 'run':
			return [input.command, ...(input.typed ?? [])];
		case 'browse':
			return [input.url, input.body];
		case 'file':
			return [input.text];
		case 'edit':
			return [input.insert];
		default:
			return [];
	}
}

/** Numbers the characters of inputs. */
export class Cells {
	/** The virtual time of each cell's input. */
	readonly times: number[] = [];
	/** Maps an input, together with all inputs before it, to its number and its texts. */
	private readonly known = new Map<string, { id: number; texts: Traced[] }>();

	/**
	 * Returns the texts of each input, in the order of `textsOf`. Shared inputs get the same objects.
	 * @param start tells recordings apart that only have the same inputs by chance
	 */
	of(inputs: readonly Input[], start: string): (readonly Traced[])[] {
		let before = start;
		return inputs.map((input) => {
			const key = `${before} ${JSON.stringify(Object.entries(input).sort())}`;
			const one = this.known.get(key) ?? {
				id: this.known.size,
				texts: textsOf(input).map((text) => this.add(text, input.t))
			};
			this.known.set(key, one);
			before = String(one.id);
			return one.texts;
		});
	}

	private add(text: string, t: number): Traced {
		return { text, cells: Array.from({ length: text.length }, () => this.times.push(t) - 1) };
	}
}
