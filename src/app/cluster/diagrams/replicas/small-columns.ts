import { boxesOf, type ReplicasViewModel, type TaskMark } from '../../../../core/view/replicas/replicas.ts';
import type { Box } from './columns.ts';
import { textWidth } from '../layout/text.ts';

/** The layout of a node in the Replicas thumbnail, with one bar per task. */
export interface SmallColumn extends Box {
	/** Position of the node's name, relative to its icon. */
	name: 'beside' | 'below' | 'none';
	/** `label` is the task's name if all names fit, and otherwise its slot, such as '#3', or ''. */
	bars: (Box & { task: TaskMark; label: string })[];
}

const MARGIN = 8;
const GAP = 4;
const PAD = 4;
const WIDEST = 124;
/** The height of a node's header, by the position of its name. */
const HEAD = { beside: 24, below: 36, none: 23 };
/** The distance from one bar to the next. From `labelled` on, a bar is tall enough for a label. */
const STEP = { least: 4, labelled: 17, most: 26 };
/** The width that a node's icon takes beside its name, and a bar's colour beside its label. */
export const BESIDE = { icon: 22, hue: 8 } as const;

/** The ways to label a bar, from longest to shortest. */
const LABELS: readonly ((task: TaskMark) => string)[] = [
	({ shortName }) => shortName,
	({ slot }) => (slot > 0 ? `#${slot}` : '')
];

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
	const name = nameWidth === 0 ? 'none' : BESIDE.icon + nameWidth <= width ? 'beside' : 'below';
	const head = HEAD[name];
	const most = Math.max(1, ...columns.map((column) => boxesOf(column).length));
	const step = Math.max(STEP.least, Math.min(STEP.most, (available.height / lines - head - 2 * GAP) / most));
	const height = Math.max(head + most * step + 2, Math.floor((available.height - GAP) / lines) - GAP);
	const fits = (label: string): boolean =>
		step >= STEP.labelled && BESIDE.hue + textWidth(label, 11, 'mono') + 2 <= width - 2 * PAD;
	const labelOf = LABELS.find((label) => columns.flatMap(boxesOf).map(label).every(fits));
	const placed = columns.map((column, i): [string, SmallColumn] => {
		const x = MARGIN + (i % perLine) * (width + GAP);
		const y = 1 + Math.floor(i / perLine) * (height + GAP);
		const bar = { x: x + PAD, width: width - 2 * PAD, height: Math.max(step * 0.72, step - 3) };
		const bars = boxesOf(column).map((task, row) => ({
			...bar,
			task,
			label: labelOf?.(task) ?? '',
			y: y + head + row * step
		}));
		return [column.key, { x, y, width, height, name, bars }];
	});
	return { height: lines * (height + GAP), columns: new Map(placed) };
}
