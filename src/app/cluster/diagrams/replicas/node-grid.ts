import type { ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';
import type { DiagramSize } from '../diagram-props.ts';
import { desiredTaskCount } from './needs-grid.ts';
import { textWidth } from '../layout/text.ts';

/** The grid layout for large clusters. Each node is a box, and each task is a cell in its node's box. */
export interface NodeGrid {
	width: number;
	height: number;
	/** The size and style of the task cells. */
	task: CellLayout;
	/** Height of a node's header in px, or 0 if node names are hidden. */
	head: number;
	pad: number;
	nodeWidth: number;
	/** The position of each node, indexed by column key. */
	nodes: ReadonlyMap<string, { x: number; y: number; height: number }>;
	/** Position of the unassigned tasks, or undefined if none are shown. */
	waiting: { x: number; y: number; perRow: number } | undefined;
}

export interface CellLayout {
	/** The cell's label: the task's name ('name'), its slot number ('number'), or no label ('cell'). */
	kind: 'name' | 'number' | 'cell';
	/** Width of a cell in px, excluding the gap. */
	width: number;
	height: number;
	gap: number;
	/** Number of cells per row within a node. */
	perRow: number;
}

type TaskKind = Omit<CellLayout, 'perRow'>;

const NAME = { kind: 'name', width: 70, height: 22, gap: 5 } as const;
const WIDEST_NAME = 132;
/** Width added to a task's name, in px, for the colour bar or state symbol and a margin. */
const BESIDE_TASK = 16;
const NUMBER = { kind: 'number', height: 18, gap: 4 } as const;
/**
 * Candidate side lengths for unlabelled cells, in px, largest first. Except in thumbnails, the smallest is still large
 * enough to click.
 */
const CELLS: Readonly<Record<DiagramSize, readonly number[]>> = {
	focus: [18, 16, 14, 12, 11, 10],
	phone: [18, 16, 14],
	peek: [10, 8, 7, 6, 5, 4, 3]
};
const MARGINS: Readonly<Record<DiagramSize, { side: number; gap: number; pad: number; head: number }>> = {
	focus: { side: 14, gap: 6, pad: 6, head: 20 },
	phone: { side: 12, gap: 6, pad: 6, head: 22 },
	peek: { side: 8, gap: 2, pad: 1.5, head: 0 }
};
/** Width added to a node's name, in px, for its icons. `withCount` also leaves space for the number of tasks. */
const BESIDE_NAME = { least: 32, withCount: 46 };
const MAX_NODES_WITH_COUNT = 60;
/** Heights in the section for unassigned tasks, in px: the title alone, and the title plus one row of tasks. */
const WAITING = { title: 22, line: 40 };

type Sized = Pick<ReplicasViewModel, 'columns' | 'services' | 'waiting'>;

export function nodeGrid(view: Sized, size: DiagramSize, available: { width: number; height: number }): NodeGrid {
	const { side, gap, pad, head } = MARGINS[size];
	const { perLine, nodeWidth, task, even } = chooseShape(view, size, available);
	const nodes = new Map<string, { x: number; y: number; height: number }>();
	let y = 2;
	for (let from = 0; from < view.columns.length; from += perLine) {
		const line = view.columns.slice(from, from + perLine);
		// Give all nodes in a row the same height, so that draining one node doesn't move the others.
		const max = Math.max(even, ...line.map(({ tasks }) => tasks.length));
		const height = nodeHeight(max, task, size);
		line.forEach(({ key }, i) => nodes.set(key, { x: side + i * (nodeWidth + gap), y, height }));
		y += height + gap;
	}
	let waiting: NodeGrid['waiting'];
	if (view.waiting.length > 0 && size !== 'peek') {
		const perRow = Math.max(1, Math.floor((available.width - 2 * side + task.gap) / (task.width + task.gap)));
		waiting = { x: side, y: y + WAITING.title, perRow };
		y += WAITING.title + Math.ceil(view.waiting.length / perRow) * (task.height + task.gap) + 4;
	}
	return { width: available.width, height: y + 4, task, head, pad, nodeWidth, nodes, waiting };
}

interface Shape {
	/** Number of nodes per row. */
	perLine: number;
	nodeWidth: number;
	task: CellLayout;
	/** Number of tasks per node if the tasks are spread evenly. */
	even: number;
	height: number;
}

/**
 * Returns the grid with the most detailed task cells that fits the panel. If none fits, uses the smallest cells, and
 * the panel scrolls.
 */
function chooseShape(view: Sized, size: DiagramSize, available: { width: number; height: number }): Shape {
	const widest = available.width - 2 * (MARGINS[size].side + MARGINS[size].pad);
	const kinds = kindsOf(view, size).filter(({ kind, width }) => kind === 'cell' || width <= widest);
	const shapes = kinds.map((kind) => lowestShape(view, size, available.width, kind));
	// Always reserve one row for unassigned tasks, so that the layout doesn't change when the first such task appears.
	const space = available.height - (size === 'peek' ? 0 : WAITING.line);
	return shapes.find(({ height }) => height <= space) ?? shapes.at(-1)!;
}

function kindsOf({ services }: Sized, size: DiagramSize): TaskKind[] {
	const cells = CELLS[size].map((side): TaskKind => ({
		kind: 'cell',
		width: side,
		height: side,
		gap: side > 6 ? 3 : 1
	}));
	if (size === 'peek') return cells;
	const highestSlot = Math.max(0, ...services.map(({ slots }) => slots.at(-1)?.slot ?? 0));
	const longest = Math.max(0, ...services.map(({ shortName }) => textWidth(`${shortName}.${highestSlot}`, 11, 'mono')));
	return [
		{ ...NAME, width: Math.max(NAME.width, Math.ceil(longest) + BESIDE_TASK) },
		{ ...NUMBER, width: 13 + Math.ceil(textWidth(String(highestSlot), 11, 'mono')) },
		...cells
	];
}

/** Tries each possible number of nodes per row, and returns the grid with the smallest height. */
function lowestShape(view: Sized, size: DiagramSize, width: number, kind: TaskKind): Shape {
	const { side, gap, pad } = MARGINS[size];
	const space = width - 2 * side;
	const nodes = Math.max(1, view.columns.length);
	const even = Math.max(1, Math.ceil(desiredTaskCount(view) / nodes));
	const least = Math.max(minNodeWidth(view, size), kind.width + 2 * pad);
	const mostPerLine = Math.max(1, Math.min(nodes, Math.floor((space + gap) / (least + gap))));
	const shapes = Array.from({ length: mostPerLine }, (_, i): Shape => {
		const perLine = i + 1;
		const nodeWidth = Math.floor((space - gap * i) / perLine);
		const inner = nodeWidth - 2 * pad + kind.gap;
		const perRow = Math.max(1, Math.floor(inner / (kind.width + kind.gap)));
		const wide =
			kind.kind === 'name'
				? Math.min(Math.max(WIDEST_NAME, kind.width), Math.floor(inner / perRow) - kind.gap)
				: kind.width;
		const task = { ...kind, width: wide, perRow };
		const height = Math.ceil(nodes / perLine) * (nodeHeight(even, task, size) + gap);
		return { perLine, nodeWidth, task, even, height };
	});
	return shapes.reduce((best, shape) => (shape.height < best.height ? shape : best));
}

function minNodeWidth({ columns }: Sized, size: DiagramSize): number {
	if (size === 'peek') return 8;
	const longest = Math.max(0, ...columns.map(({ mark }) => textWidth(mark.machine, 11.5, 'mono')));
	return longest + (columns.length > MAX_NODES_WITH_COUNT ? BESIDE_NAME.least : BESIDE_NAME.withCount);
}

function nodeHeight(tasks: number, { perRow, height, gap }: CellLayout, size: DiagramSize): number {
	const { pad, head } = MARGINS[size];
	return head + Math.max(1, Math.ceil(tasks / perRow)) * (height + gap) - gap + 2 * pad;
}

/** Returns a copy of the view with each node's tasks sorted by service, and then by creation time. */
export function oldestFirst(view: ReplicasViewModel): ReplicasViewModel {
	const columns = view.columns.map((column) => ({
		...column,
		tasks: [...column.tasks].sort((a, b) => a.order - b.order || a.createdAt - b.createdAt || a.slot - b.slot)
	}));
	return { ...view, columns };
}

/** Returns the offset of the `i`-th task cell from the first cell. */
export function cellPosition(i: number, { width, height, gap, perRow }: CellLayout): { x: number; y: number } {
	return { x: (i % perRow) * (width + gap), y: Math.floor(i / perRow) * (height + gap) };
}
