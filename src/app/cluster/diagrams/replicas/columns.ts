import {
	awaitedBy,
	boxesOf,
	fullNetworkFor,
	type NodeColumn,
	type ReplicasViewModel,
	type TaskMark
} from '../../../../core/view/replicas/replicas.ts';
import { errorText } from '../../../../core/view/text/trace-texts.ts';
import { groupBy } from '../../../../core/view/group-by.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import { HEAD, headsOf, headWidth, waitingHead, type Head } from './column-heads.ts';
import type { ImagePlacer, ImageRows } from './image-rows.ts';
import { desiredTaskCount } from './needs-grid.ts';
import { arrangements, BOX, minTaskWidth, placeTasks, type Arrangement, type PlacedTask } from './task-boxes.ts';
import { textWidth } from '../layout/text.ts';
import { volumeRows, type PlacedVolume } from './volume-rows.ts';

/**
 * How nodes are arranged: side by side ('columns'), stacked for narrow screens ('rows'), or side by side in a short
 * strip ('low').
 */
export type ColumnForm = 'columns' | 'rows' | 'low';

export interface Box {
	x: number;
	y: number;
	width: number;
	height: number;
}

/** The layout of one node and its contents, or of a box of unassigned tasks. */
export interface PlacedColumn extends Box {
	head: Head;
	tasks: PlacedTask[];
	/** The toggle for ended tasks, labelled "2 older tasks" for example. Undefined if there are none to show. */
	fold: (Box & { text: string }) | undefined;
	foot: Box & { rows: PlacedVolume[] };
	/** The node's images, listed below its volumes. Undefined unless images are shown. */
	images?: (ImageRows & Box) | undefined;
}

export interface ColumnLayout {
	width: number;
	height: number;
	/** The layout of each node, indexed by column key. */
	columns: ReadonlyMap<string, PlacedColumn>;
	/** The boxes of unassigned tasks, indexed by the reason why the tasks are waiting. */
	waiting: ReadonlyMap<string, PlacedColumn>;
	registries: (ImageRows & Box)[];
}

interface LayoutOptions {
	form: ColumnForm;
	width: number;
	/** The available height, in px. */
	height: number;
	/** Keys of the columns whose list of ended tasks is expanded. */
	open: ReadonlySet<string>;
	texts: ClusterTexts;
	images?: ImagePlacer | undefined;
	/** True if there's height to spare for a second line in the nodes' headers. */
	isTall?: boolean;
	/** If the layout is lower than this many px, the nodes are stretched. */
	minHeight?: number;
}

const MARGIN = 12;
const GAP = 8;
const PAD = 7;
const FOLD = 22;
const COLUMN = { least: 104, wrapsFrom: 250 };
const ROW_HEAD = { least: 108, share: 0.42 };

/** Returns the most detailed column layout that fits the available height, or the shortest layout if none fits. */
export function columnLayout(view: ReplicasViewModel, options: LayoutOptions): ColumnLayout {
	const shown = view.columns.flatMap((column) => [...boxesOf(column), ...unfolded(column, options)]);
	const frame = options.form === 'rows' ? rowFrame(view, options) : columnFrame(view, shown, options);
	const max = Math.max(tasksPerNode(view), ...view.columns.map((column) => boxesOf(column).length));
	const formats = arrangements(shown, frame.body.width, max);
	const candidates = formats.map((arrangement) => place(view, frame, arrangement, options));
	const lowest = candidates.reduce((best, option) => (option.height < best.height ? option : best));
	const chosen = candidates.find(({ height }) => height <= options.height) ?? lowest;
	const spare = (options.minHeight ?? 0) - chosen.height;
	if (spare <= 0) return chosen;
	const lines = Math.ceil(view.columns.length / frame.perLine);
	return place(view, frame, formats[candidates.indexOf(chosen)]!, options, Math.floor(spare / lines));
}

/** The dimensions that are shared by all nodes' columns. */
interface Frame {
	perLine: number;
	width: number;
	/** The header of each node, indexed by column key. */
	heads: ReadonlyMap<string, Head>;
	/** Horizontal position and width of the task area, relative to the node's left edge. */
	body: { x: number; width: number };
}

/** Chooses the column width, putting as many nodes side by side as their names and task names allow. */
function columnFrame({ columns }: ReplicasViewModel, shown: TaskMark[], options: LayoutOptions): Frame {
	const { form, width, texts, isTall } = options;
	const space = width - 2 * MARGIN + GAP;
	const names = Math.max(headWidth(columns), minTaskWidth(shown) + 2 * PAD);
	const least = Math.min(COLUMN.wrapsFrom, Math.max(form === 'low' ? 0 : COLUMN.least, names));
	const lines = Math.ceil(columns.length / Math.max(1, Math.floor(space / (least + GAP))));
	const perLine = Math.ceil(columns.length / lines);
	const each = Math.floor(space / perLine) - GAP;
	return {
		perLine,
		width: each,
		heads: headsOf(columns, each, form, texts, isTall),
		body: { x: PAD, width: each - 2 * PAD }
	};
}

function rowFrame({ columns }: ReplicasViewModel, { width, texts }: LayoutOptions): Frame {
	const each = width - 2 * MARGIN;
	const head = Math.min(each * ROW_HEAD.share, Math.max(ROW_HEAD.least, headWidth(columns)));
	const heads = headsOf(columns, head, 'rows', texts);
	return { perLine: 1, width: each, heads, body: { x: head, width: each - head - PAD } };
}

/**
 * Returns the number of tasks per node if all desired tasks were spread evenly. Used to reserve space before the tasks
 * start.
 */
function tasksPerNode({ columns, services, waiting }: ReplicasViewModel): number {
	const stuck = waiting.filter(({ err }) => err !== '').length;
	const nodes = columns.filter(({ mark }) => mark.state !== 'none').length;
	return Math.ceil(Math.max(0, desiredTaskCount({ services }) - stuck) / Math.max(1, nodes));
}

const unfolded = ({ key, history }: NodeColumn, { open }: LayoutOptions): TaskMark[] => (open.has(key) ? history : []);

/** @param stretch the height to add to each line of nodes, in px */
function place(
	view: ReplicasViewModel,
	frame: Frame,
	arrangement: Arrangement,
	options: LayoutOptions,
	stretch = 0
): ColumnLayout {
	const columns = new Map<string, PlacedColumn>();
	const isRows = options.form === 'rows';
	const reserved = isRows ? 0 : Math.ceil(tasksPerNode(view) / arrangement.perRow) * (arrangement.height + BOX.gap);
	let y = 2;
	for (let from = 0; from < view.columns.length; from += frame.perLine) {
		const line = view.columns.slice(from, from + frame.perLine);
		const heads = Math.max(...line.map(({ key }) => frame.heads.get(key)!.height));
		const topOf = (key: string): number => (isRows ? PAD : frame.heads.get(key)!.height);
		const least = reserved && Math.min(...line.map(({ key }) => topOf(key))) + reserved + PAD - BOX.gap;
		const placed = line.map((column, i) => {
			const corner = { x: MARGIN + i * (frame.width + GAP), y };
			return placeColumn(column, corner, topOf(column.key), frame, arrangement, options);
		});
		const height = Math.max(heads, least, ...placed.map((one) => one.height)) + stretch;
		line.forEach(({ key }, i) => {
			const { foot, images, ...column } = placed[i]!;
			const end = y + height - BOX.gap - (images?.height ?? 0);
			columns.set(key, {
				...column,
				height,
				foot: { ...foot, y: end - foot.height },
				images: images && { ...images, y: end }
			});
		});
		y += height + (isRows ? BOX.gap + 1 : GAP);
	}
	const waiting = new Map<string, PlacedColumn>();
	const texts = options.texts.replicas;
	const reasonOf = (task: TaskMark): string => {
		const network = fullNetworkFor(task, view.services);
		return network ? texts.full(network) : errorText(task.err);
	};
	for (const [reason, tasks] of groupBy(view.waiting, reasonOf)) {
		const placed = placeWaiting(tasks, texts.waiting[awaitedBy(tasks, view)], reason, y, options);
		waiting.set(reason, placed);
		y += placed.height + GAP;
	}
	const registries = (options.images?.registries(options.width - 2 * MARGIN) ?? []).map((rows) => {
		const placed = { ...rows, x: MARGIN, y };
		y += rows.height + GAP;
		return placed;
	});
	return { width: options.width, height: y + (options.form === 'low' ? -2 : 2), columns, waiting, registries };
}

/**
 * Lays out the tasks, volumes and images of one node.
 * @param top the distance from the node's top edge to its first task
 */
function placeColumn(
	column: NodeColumn,
	corner: { x: number; y: number },
	top: number,
	frame: Frame,
	arrangement: Arrangement,
	options: LayoutOptions
): PlacedColumn {
	const x = corner.x + frame.body.x;
	const current = placeTasks(boxesOf(column), arrangement, { x, y: corner.y + top });
	let { bottom } = current;
	let fold: PlacedColumn['fold'];
	if (column.history.length > 0 && options.form !== 'low') {
		const text = options.texts.replicas.earlier(column.history.length);
		const fits = textWidth(text, 12) + 20 <= frame.body.width;
		const said = fits ? text : `+${column.history.length}`;
		fold = { x, y: bottom - 1, width: textWidth(said, 12) + 22, height: FOLD - 2, text: said };
		bottom += FOLD;
	}
	const older = placeTasks(unfolded(column, options), arrangement, { x, y: bottom });
	const rows = volumeRows(column.volumes, frame.body.width, options.form === 'low', options.texts);
	const foot = {
		x,
		y: older.bottom,
		width: frame.body.width,
		height: rows.reduce((sum, { height }) => sum + height, 0),
		rows
	};
	const images = column.mark.isFormer ? undefined : options.images?.onNode(column.mark.machine, frame.body.width);
	const filled = older.bottom + foot.height + (images?.height ?? 0) - corner.y;
	return {
		...corner,
		width: frame.width,
		height: filled === top ? 0 : filled + (rows.length > 0 || images ? BOX.gap : PAD - BOX.gap),
		head: frame.heads.get(column.key)!,
		tasks: [...current.placed, ...older.placed],
		fold,
		foot,
		images: images && { ...images, x, y: foot.y + foot.height }
	};
}

function placeWaiting(
	tasks: TaskMark[],
	title: string,
	reason: string,
	y: number,
	options: LayoutOptions
): PlacedColumn {
	const width = options.width - 2 * MARGIN;
	const head = waitingHead(title, reason, width);
	const arrangement = arrangements(tasks, width - 2 * PAD, Infinity)[0]!;
	const { placed, bottom } = placeTasks(tasks, arrangement, {
		x: MARGIN + PAD,
		y: y + Math.max(HEAD.height, head.height)
	});
	const box = { x: MARGIN, y, width, height: bottom - y + PAD - BOX.gap };
	return { ...box, head, tasks: placed, fold: undefined, foot: { ...box, rows: [] } };
}
