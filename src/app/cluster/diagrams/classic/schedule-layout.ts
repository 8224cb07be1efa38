import type { DecisionModel } from '../../../../core/view/classic/schedule.ts';
import type { DiagramSize } from '../diagram-props.ts';
import type { Box, Extent } from '../layout/boxes.ts';
import { textWidth, wrapName } from '../layout/text.ts';

export interface ScheduleLayout {
	width: number;
	height: number;
	/**
	 * How the filter names are arranged: on one line, alternating between two lines, or rotated. The first style that
	 * fits is used.
	 */
	heads: 'level' | 'staggered' | 'upright';
	headY: number;
	/** The y coordinate of the columns' bottom edge. */
	bottom: number;
	/**
	 * The box for the requested container, with its name and image wrapped into lines. Undefined in strips and on
	 * phones.
	 */
	request: (Box & { name: string[]; image: string[] }) | undefined;
	/** The x coordinate at which each node's horizontal line starts. */
	start: number;
	/** The x coordinate of the centre of each filter's column. */
	filters: number[];
	column: number;
	/** The x coordinate at which a node without enough resources is ruled out. */
	full: number;
	node: { x: number; width: number };
	/** The y coordinate of each row's centre, indexed by node name. */
	rows: Map<string, number>;
	rowHeight: number;
}

/**
 * Lays out a scheduling decision from left to right: the request, one column per filter, and the hosts.
 * @param space the available width and the maximum height
 */
export function scheduleLayout(
	decision: Pick<DecisionModel, 'filters' | 'rows' | 'container' | 'image'>,
	size: DiagramSize,
	space: Extent
): ScheduleLayout {
	const peek = size === 'peek';
	const phone = size === 'phone';
	const { width } = space;
	const margin = peek ? 9 : phone ? 8 : 18;
	const tight = width < 660;
	const requestWidth = peek || phone ? 0 : tight ? 92 : 118;
	// Without a request, the first filter's name needs some of this room.
	const fan = requestWidth > 0 ? (tight ? 22 : 34) : peek ? 0 : 10;
	const longest = Math.max(0, ...decision.rows.map(({ node }) => textWidth(node, peek ? 11 : 12.5, 'mono')));
	const nodeWidth = peek ? Math.min(width / 3, Math.max(50, longest + 12)) : Math.min(240, width * (tight ? 0.4 : 0.3));
	const fullWidth = peek ? 14 : 20;
	const start = margin + requestWidth + fan;
	const end = width - margin - nodeWidth - 6 - fullWidth;
	const count = Math.max(1, decision.filters.length);
	const column = Math.max(10, (end - start) / count);
	const names = decision.filters.map((name) => textWidth(name, 12, 'sans', 600));
	const fitsEvery = (nth: number): boolean =>
		names.slice(nth).every((name, i) => (name + names[i]!) / 2 + 6 <= nth * column) &&
		(nth > 1 || (names.at(-1) ?? 0) <= column + 16);
	const heads = fitsEvery(1) ? 'level' : fitsEvery(2) ? 'staggered' : 'upright';
	const top = peek ? 6 : { level: 36, staggered: 51, upright: 24 + Math.max(0, ...names) }[heads];
	const rows = Math.max(1, decision.rows.length);
	const pitch = Math.min(peek ? 26 : 54, Math.max(peek ? 16 : 42, (space.height - top - 8) / rows));
	const y = (i: number): number => top + pitch * (i + 0.5);
	const name = requestWidth > 0 ? wrapName(decision.container, requestWidth - 8, 12) : [];
	const image = requestWidth > 0 ? wrapName(decision.image, requestWidth - 8, 12) : [];
	const requestHeight = 14 + 15 * (name.length + image.length);
	const requestY = Math.max(4, (y(0) + y(rows - 1) - requestHeight) / 2);
	return {
		width,
		height: Math.max(top + rows * pitch, requestY + requestHeight) + 8,
		heads,
		headY: top - (peek ? 10 : 16),
		bottom: y(rows - 1) + pitch / 2,
		request:
			requestWidth > 0
				? { x: margin, y: requestY, width: requestWidth, height: requestHeight, name, image }
				: undefined,
		start,
		filters: decision.filters.map((_, i) => start + column * (i + 0.5)),
		column,
		full: end + fullWidth / 2,
		node: { x: width - margin - nodeWidth, width: nodeWidth },
		rows: new Map(decision.rows.map(({ node }, i) => [node, y(i)])),
		rowHeight: Math.min(pitch - (peek ? 10 : 9), 40)
	};
}
