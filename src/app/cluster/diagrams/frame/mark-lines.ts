// Orders the marks of the rows for the keyboard: Up and Down go from line to line, and Left and Right through one.
import type { Box } from '../layout/boxes.ts';

export interface PlacedMark extends Box {
	/** A 'switch' is a machine's power button, and a 'gap' the button that splits or joins the network. */
	kind: 'machine' | 'switch' | 'gap' | 'control' | 'other';
}

interface Line<Mark> {
	/** The machine, or else the card in the panel, that Up and Down stop at. */
	head: Mark;
	marks: Mark[];
}

/** How far a mark's middle may lie to the left of its row, in px. The power button is on the row's edge. */
const OVERHANG = 24;

const middleOf = ({ x, y, width, height }: Box): { x: number; y: number } => ({ x: x + width / 2, y: y + height / 2 });
const isLevel = (mark: Box, { y, height }: Box): boolean => Math.abs(middleOf(mark).y - y - height / 2) <= height / 2;
/** Returns true for a button that breaks something. These end a line, so that no way to another mark leads over one. */
export const isFault = ({ kind }: Pick<PlacedMark, 'kind'>): boolean => kind === 'switch' || kind === 'gap';

/** Returns the mark that a key leads to, which is `from` at an end. Returns undefined for any other key. */
export function markAfter<Mark extends PlacedMark>(marks: readonly Mark[], from: Mark, key: string): Mark | undefined {
	const lines = linesOf(marks);
	const at = lines.findIndex((line) => line.marks.includes(from));
	const { head, marks: own } = lines[at]!;
	switch (key) {
		case 'ArrowUp':
		case 'ArrowDown':
			return lines[at + (key === 'ArrowUp' ? -1 : 1)]?.head ?? from;
		case 'ArrowLeft':
		case 'ArrowRight':
			return own[own.indexOf(from) + (key === 'ArrowLeft' ? -1 : 1)] ?? from;
		case 'Home':
			return head;
		case 'End':
			return own.findLast((mark) => !isFault(mark));
		default:
			return undefined;
	}
}

/** Returns the panel's lines, then one for each machine, and then those of whatever lies below the machines. */
function linesOf<Mark extends PlacedMark>(marks: readonly Mark[]): Line<Mark>[] {
	const lineOf = (head: Mark): Line<Mark> => ({ head, marks: [head] });
	const machines = marks.filter(({ kind }) => kind === 'machine').map(lineOf);
	machines.sort(({ head: a }, { head: b }) => (Math.abs(a.x - b.x) > OVERHANG ? a.x - b.x : a.y - b.y));
	const others: Line<Mark>[] = [];
	const rest = marks.filter(({ kind }) => kind !== 'machine');
	// A button joins the card beside it, so the cards come first.
	rest.sort((a, b) => Number(a.kind !== 'other') - Number(b.kind !== 'other') || a.y - b.y || a.x - b.x);
	for (const mark of rest) {
		const line = rowOf(mark, machines) ?? others.find(({ head }) => isLevel(mark, head));
		if (line) line.marks.push(mark);
		else others.push(lineOf(mark));
	}
	others.sort((a, b) => a.head.y - b.head.y);
	const [first, last] = [machines[0]?.head, machines.at(-1)?.head];
	const isBelow = ({ head }: Line<Mark>): boolean => !!first && head.y > last!.y && middleOf(head).x > first.x;
	const lines = [...others.filter((line) => !isBelow(line)), ...machines, ...others.filter(isBelow)];
	for (const { head, marks: own } of lines) {
		const rank = (mark: Mark): number => (mark.kind === 'switch' ? 0 : mark === head ? 1 : mark.kind === 'gap' ? 3 : 2);
		own.sort((a, b) => rank(a) - rank(b) || Math.round(a.x - b.x) || a.y - b.y);
	}
	return lines;
}

/** Returns the row that a mark is in. A mark between two rows goes to the outer one, whose side a cut there is named after. */
function rowOf<Mark extends PlacedMark>(mark: Mark, rows: readonly Line<Mark>[]): Line<Mark> | undefined {
	const { x, y } = middleOf(mark);
	const reach = mark.kind === 'switch' ? OVERHANG : 0;
	const beside = rows.filter(({ head }) => x >= head.x - reach);
	const own = mark.kind === 'gap' ? undefined : beside.findLast(({ head }) => isLevel(mark, head));
	if (own) return own;
	const below = beside.findIndex(({ head }) => middleOf(head).y > y);
	return below > 0 ? beside[below * 2 <= beside.length ? below - 1 : below] : undefined;
}
