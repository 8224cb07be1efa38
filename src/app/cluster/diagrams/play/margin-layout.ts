// Lays out the margin beside the rows: a prediction's choices and reasons, or the outlines of a goal.
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Box } from '../layout/boxes.ts';
import { labelAt, linesIn, sans, widthIn, type Label } from '../layout/labels.ts';
import type { Point } from '../motion.ts';
import { rowOf, type Frame } from '../rows/frame.ts';
import type { DrawnShape, Margin, Pointer } from './play.ts';

export interface PlacedPointer extends Box {
	machine: string;
	pointer: Pointer;
	labels: Label[];
}

export interface PlacedShape extends Box {
	shape: DrawnShape;
	isFilled: boolean;
	/** The centres of the cells that are wanted, if there's room for them. Otherwise, the label has the numbers. */
	cells: (Point & { isFilled: boolean })[];
	labels: Label[];
}

export interface MarginLayout {
	heading: Label[];
	pointers: PlacedPointer[];
	shapes: PlacedShape[];
}

/** Returns the margin's width in a diagram of this width. */
export const marginWidth = (width: number): number => (width < 480 ? 76 : width < 700 ? 120 : 170);

/** The room for the flag or the tick at the start of an item. */
const SIGN = 17;
export const CELL = 9;
const PITCH = CELL + 3;
const LINE = 13;
const HEIGHT = { button: 30, shape: 22, least: 13 };
const HEADING = sans(11.5, 600);
const STRONG = sans(11, 600);

const isFilled = ({ present, wanted, orMore }: DrawnShape): boolean =>
	orMore ? present >= wanted : present === wanted;

export function marginLayout(
	{ heading, shorter = [], pointers, shapes }: Margin,
	frame: Frame,
	{ play: t }: ClusterTexts
): MarginLayout {
	const { x, width } = frame.margin;
	const { headings } = frame;
	if (width === 0) return { heading: [], pointers: [], shapes: [] };

	function placePointer(machine: string, pointer: Pointer, row: Box): PlacedPointer {
		const middle = row.y + row.height / 2;
		if (pointer.is === 'choice') {
			const height = Math.min(HEIGHT.button, row.height);
			const label = labelAt(pointer.label, x + (width - widthIn(pointer.label, STRONG)) / 2, middle, STRONG);
			return { machine, pointer, x, y: middle - height / 2, width, height, labels: [label] };
		}
		const font = pointer.tone === 'quiet' ? sans(11) : STRONG;
		const left = x + (pointer.hasTick ? SIGN + 1 : 5);
		const most = Math.max(1, Math.floor((row.height - 2) / LINE));
		const wrapped = pointer.wordings.map((text) => linesIn(text, x + width - 3 - left, font));
		const lines = wrapped.find(({ length }) => length <= Math.min(most, 3)) ?? [];
		const labels = lines.map((line, i) =>
			labelAt(line, left, middle + (i - (lines.length - 1) / 2) * LINE, font, pointer.tone)
		);
		const height = Math.min(row.height, Math.max(1, lines.length) * LINE + 10);
		return { machine, pointer, x, y: middle - height / 2, width, height, labels };
	}

	function placeShape(shape: DrawnShape, box: Box): PlacedShape {
		const { present, wanted, orMore } = shape;
		const middle = box.y + box.height / 2;
		const room = box.width - SIGN - 7;
		const words = t.shape(shape);
		const fitting = (all: string[], space: number): string | undefined =>
			all.find((one) => widthIn(one, STRONG) <= space);
		const beside = present <= wanted || orMore ? fitting(words, room - wanted * PITCH) : undefined;
		const numbers = `${present}/${wanted}${orMore ? '+' : ''}`;
		const counted = wanted === 0 ? words : [...words.slice(-1).map((name) => `${numbers} ${name}`), numbers];
		const text = beside ?? fitting(counted, room) ?? '';
		const cells = Array.from({ length: beside === undefined ? 0 : wanted }, (_, i) => ({
			x: box.x + SIGN + 2 + i * PITCH + CELL / 2,
			y: middle,
			isFilled: i < present
		}));
		const label = labelAt(
			text,
			box.x + SIGN + 2 + cells.length * PITCH,
			middle,
			STRONG,
			isFilled(shape) ? 'good' : 'ink'
		);
		return { ...box, shape, isFilled: isFilled(shape), cells, labels: [label] };
	}

	// The managers aren't about one row, so they take the first that has nothing else.
	const spare = frame.rows.find(({ node }) => shapes.every((one) => one.node !== node.mark.machine)) ?? frame.rows[0];
	const title = [heading, ...shorter].find((one) => widthIn(one, HEADING) <= width);
	return {
		heading:
			headings.height > 0 && title && pointers.size + shapes.length > 0
				? [labelAt(title, x, headings.y + headings.height / 2 - 1, HEADING, 'quiet')]
				: [],
		pointers: [...pointers].flatMap(([machine, pointer]) => {
			const row = rowOf(frame, machine);
			return row ? placePointer(machine, pointer, row) : [];
		}),
		shapes: frame.rows.flatMap((row) => {
			const own = shapes.filter(({ node }) => (node === '' ? spare : rowOf(frame, node)) === row);
			const down = Math.min(own.length, Math.max(1, Math.floor(row.height / HEIGHT.least)));
			const [height, share] = [Math.min(HEIGHT.shape, row.height / down), width / Math.ceil(own.length / down)];
			const top = row.y + (row.height - down * height) / 2;
			return own.map((shape, i) =>
				placeShape(shape, { x: x + Math.floor(i / down) * share, y: top + (i % down) * height, width: share, height })
			);
		})
	};
}
