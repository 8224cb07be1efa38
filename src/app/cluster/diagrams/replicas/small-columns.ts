import { boxesOf, type ReplicasViewModel, type TaskMark } from '../../../../core/view/replicas/replicas.ts';
import type { Box } from './columns.ts';
import { textWidth } from '../layout/text.ts';

/** The layout of a node in the Replicas thumbnail, with one bar per task. */
export interface SmallColumn extends Box {
	hasName: boolean;
	bars: (Box & { task: TaskMark })[];
}

const MARGIN = 8;
const GAP = 4;
const PAD = 4;
const WIDEST = 72;
const HEAD = { named: 36, bare: 23 };
const STEP = { least: 6, most: 14 };

/** Lays out the Replicas thumbnail. Node names are only shown if all of them fit. */
export function smallLayout(
	view: ReplicasViewModel,
	available: { width: number; height: number }
): { height: number; columns: ReadonlyMap<string, SmallColumn> } {
	const longest = Math.max(0, ...view.columns.map(({ mark }) => textWidth(mark.machine, 11, 'mono')));
	const named = place(view, available, longest + PAD);
	const fits = longest + PAD <= available.width - 2 * MARGIN && named.height <= available.height;
	return fits ? named : place(view, available, 0);
}

/**
 * Positions the thumbnail's nodes and task bars.
 * @param nameWidth the width to reserve for node names, or 0 to hide them
 */
function place({ columns }: ReplicasViewModel, available: { width: number; height: number }, nameWidth: number) {
	const space = available.width - 2 * MARGIN + GAP;
	const lines = Math.ceil(columns.length / Math.max(1, Math.floor(space / (Math.max(20, nameWidth) + GAP))));
	const perLine = Math.ceil(columns.length / lines);
	const width = Math.min(Math.max(WIDEST, nameWidth), space / perLine - GAP);
	const head = nameWidth > 0 ? HEAD.named : HEAD.bare;
	const most = Math.max(1, ...columns.map((column) => boxesOf(column).length));
	const step = Math.max(STEP.least, Math.min(STEP.most, (available.height / lines - head - 2 * GAP) / most));
	const height = head + most * step + 2;
	const placed = columns.map((column, i): [string, SmallColumn] => {
		const x = MARGIN + (i % perLine) * (width + GAP);
		const y = 1 + Math.floor(i / perLine) * (height + GAP);
		const bar = { x: x + PAD, width: width - 2 * PAD, height: step * 0.72 };
		const bars = boxesOf(column).map((task, row) => ({ ...bar, task, y: y + head + row * step }));
		return [column.key, { x, y, width, height, hasName: nameWidth > 0, bars }];
	});
	return { height: lines * (height + GAP), columns: new Map(placed) };
}
