import type { DecisionModel } from '../../../../core/view/classic-schedule.ts';
import type { DiagramSize } from '../diagram-props.ts';
import type { Box, Extent } from '../layout/boxes.ts';
import { textWidth, wrapName } from '../layout/text.ts';

export interface SchedulePlaces {
	width: number;
	height: number;
	/** The names of the filters are in one line, take turns in two lines, or stand upright: whichever fits first. */
	heads: 'level' | 'staggered' | 'upright';
	headY: number;
	/** Where the columns end. */
	bottom: number;
	/** With the lines of the container's name and of its image. */
	request: (Box & { name: string[]; image: string[] }) | undefined;
	/** Where the rows' lines begin. */
	start: number;
	/** Middle of each filter's column. */
	filters: number[];
	column: number;
	score: { x: number; width: number };
	node: { x: number; width: number };
	/** Middle of each row, by node. */
	rows: Map<string, number>;
	rowHeight: number;
}

/**
 * Request, a column for each filter, the strategy's score, the node: from left to right.
 * @param room its height is the most that the picture should take
 */
export function schedulePlaces(
	decision: Pick<DecisionModel, 'filters' | 'rows' | 'container' | 'image'>,
	size: DiagramSize,
	room: Extent
): SchedulePlaces {
	const peek = size === 'peek';
	const phone = size === 'phone';
	const { width } = room;
	const margin = peek ? 9 : phone ? 8 : 18;
	const tight = width < 660;
	const requestWidth = peek || phone ? 0 : tight ? 92 : 118;
	const fan = requestWidth > 0 ? (tight ? 22 : 34) : 0;
	const longest = Math.max(0, ...decision.rows.map(({ node }) => textWidth(node, peek ? 11 : 12.5, 'mono')));
	const nodeWidth = Math.min(width / 3, Math.max(peek ? 50 : tight ? 64 : 88, longest + 12));
	const scoreWidth = peek ? 14 : 74;
	const start = margin + requestWidth + fan;
	const end = width - margin - nodeWidth - 10 - scoreWidth - 8;
	const count = Math.max(1, decision.filters.length);
	const column = Math.max(10, (end - start) / count);
	const names = decision.filters.map((name) => textWidth(name, 12, 'sans', 600));
	const fitsEvery = (nth: number): boolean =>
		names.slice(nth).every((name, i) => (name + names[i]!) / 2 + 6 <= nth * column) &&
		(nth > 1 || (names.at(-1) ?? 0) <= column + 16);
	const heads = fitsEvery(1) ? 'level' : fitsEvery(2) ? 'staggered' : 'upright';
	const top = peek ? 6 : { level: 30, staggered: 45, upright: 18 + Math.max(0, ...names) }[heads];
	const rows = Math.max(1, decision.rows.length);
	const pitch = Math.min(peek ? 26 : 48, Math.max(peek ? 16 : 34, (room.height - top - 8) / rows));
	const y = (i: number): number => top + pitch * (i + 0.5);
	const name = requestWidth > 0 ? wrapName(decision.container, requestWidth - 8, 12) : [];
	const image = requestWidth > 0 ? wrapName(decision.image, requestWidth - 8, 12) : [];
	const requestHeight = 14 + 15 * (name.length + image.length);
	const requestY = Math.max(4, (y(0) + y(rows - 1) - requestHeight) / 2);
	return {
		width,
		height: Math.max(top + rows * pitch, requestY + requestHeight) + 8,
		heads,
		headY: top - 10,
		bottom: y(rows - 1) + pitch / 2,
		request:
			requestWidth > 0
				? { x: margin, y: requestY, width: requestWidth, height: requestHeight, name, image }
				: undefined,
		start,
		filters: decision.filters.map((_, i) => start + column * (i + 0.5)),
		column,
		score: { x: end + 8, width: scoreWidth },
		node: { x: width - margin - nodeWidth, width: nodeWidth },
		rows: new Map(decision.rows.map(({ node }, i) => [node, y(i)])),
		rowHeight: Math.min(pitch - 10, 34)
	};
}
