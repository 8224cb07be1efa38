// Places the machines' rows, which Replicas, Raft and Ingress share. Nothing here depends on the view, so no machine moves
// when the learner switches.
import { max } from 'd3';
import type { NodeRow, ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';
import { letterOf } from '../../../../core/view/text/networks.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Box, Extent } from '../layout/boxes.ts';
import { labelAt, mono, sans, widthIn, type Label } from '../layout/labels.ts';
import { firstThatFits } from '../layout/text.ts';
import { HEAD_LINE, headFor, nameLines, type RowHead } from './row-head.ts';

export interface Frame extends Extent {
	/** The space on the left, in which each view says its own. It's as high as the rows with their headings. */
	panel: Box;
	/** The greatest height to which the panel can grow without scrolling. */
	panelRoom: number;
	/** The line at the top, for the last action. It's kept free without one. Its height is 0 if the rows need the room. */
	action: Box;
	/** The line above the rows, for headings. Its height is 0 if the rows need the room. */
	headings: Box;
	/** The room on the right for a lesson's questions and goals. Its width is 0 if there's none. */
	margin: { x: number; width: number };
	/** From top to bottom. All have the same size. */
	rows: FrameRow[];
	head: RowHead;
	/** The lines between the sides of a partition. */
	splits: Split[];
	/** More than 1 if the rows stand side by side. */
	columns: number;
}

export interface FrameRow extends Box {
	/** Identifies the row throughout a story, also if its machine joins. */
	key: string;
	node: NodeRow;
}

/** A split's box is the gap between the two rows. */
export interface Split extends Box {
	/** The index of the side below the line. */
	side: number;
	/** A machine on that side. */
	machine: string;
	label: Label;
	/** The label's alternatives, longest first. */
	wordings: readonly string[];
}

export interface FrameOptions extends Extent {
	texts: ClusterTexts;
	/** True if the rows should grow to fill the height. */
	fills?: boolean;
	/** The width to keep free on the right. Rows that stand side by side don't. */
	aside?: number;
	/** A least height for the rows. It can move the machines, so it's only for content that fits in no other way. */
	least?: number;
	/**
	 * For a view that draws between the rows, and so needs them in one column. If they don't all fit there, it gets the
	 * rows that pass this test, and as many others as fit.
	 */
	isNeeded?: (node: NodeRow) => boolean;
}

const PANEL = { share: 0.2, least: 76, most: 230, widestShare: 0.3 };
/** The width, in px, that the panel needs besides a service's name, for its count. */
const NAME_EXTRA = 76;
/** The gap between the panel and the rows, where Replicas has its wires. */
const GUTTER = { share: 0.05, least: 18, most: 64 };
/** The gap before each column of rows, if there are several, and the room above them. */
export const BUS = { gap: 20, top: 5 };
/** Heights of a row. Rows only stand side by side, or lose their headings, if they'd be lower than `tight`. */
const ROW = { least: 15, tight: 21, usual: 46, filled: 96 };
/** A task's usual size with its name, for estimating how many lines a row needs. */
const TASK = { width: 76, line: 29 };
const HEADINGS = 18;
/** The last action's line takes this much height, and the margin above it. */
const ACTION = 14;
const SPLIT = 14;
const COLUMNS = { from: 9, most: 4, leastWidth: 120 };

const clamp = (value: number, { least, most }: { least: number; most: number }): number =>
	Math.round(Math.max(least, Math.min(most, value)));

/**
 * Returns a function that places the rows for one of `clusters`.
 * @param clusters all frames of a story, or only the present. Rows have room for each of them.
 */
export function framesFor(
	clusters: readonly ReplicasViewModel[],
	options: FrameOptions
): (cluster: ReplicasViewModel) => Frame {
	const { width, texts, isNeeded } = options;
	const margin = width < 480 ? { x: 6, y: 4 } : { x: 12, y: 6 };
	const panelWidth = panelWidthFor(clusters, width - 2 * margin.x);
	const left = margin.x + panelWidth;
	const across = width - margin.x - left;

	const splits = max(clusters, ({ nodeRows }) => max(nodeRows, ({ side }) => side)) ?? 0;
	const whole = options.height - 2 * margin.y - Math.max(0, splits) * SPLIT;
	const count = slotsOf(clusters).length;
	// The line comes after the headings, unless there are so many machines that those are gone anyway.
	const hasAction = count >= COLUMNS.from || (whole - HEADINGS - ACTION) / count >= ROW.tight;
	const above = margin.y + (hasAction ? ACTION : 0);
	const height = options.height - margin.y - above;
	const down = whole - (hasAction ? ACTION : 0);
	const fitting = Math.max(COLUMNS.from - 1, Math.floor(down / ROW.tight));
	const slots = limited(slotsOf(clusters), fitting, isNeeded);
	const mostColumns = isNeeded ? 1 : Math.max(1, Math.min(COLUMNS.most, Math.floor(across / COLUMNS.leastWidth)));
	const columns = Math.max(1, Math.min(mostColumns, Math.ceil(slots.length / fitting)));
	const perColumn = Math.max(1, Math.ceil(slots.length / columns));
	const gutter = columns > 1 ? BUS.gap : clamp(width * GUTTER.share, GUTTER);
	const aside = columns > 1 ? 0 : (options.aside ?? 0);
	const rowWidth = Math.floor(across / columns) - gutter - (aside && aside + margin.x);

	const hasHeadings = columns === 1 && (down - HEADINGS) / perColumn >= ROW.tight;
	const top = hasHeadings ? HEADINGS : columns > 1 ? BUS.top : 0;
	const pitch = (down - top) / perColumn;
	const gap = pitch >= 42 ? 6 : pitch >= 32 ? 3 : pitch >= 21 ? 2 : 1;
	const wanted = Math.max(options.fills ? ROW.filled : ROW.usual, tasksHeight(clusters, rowWidth));
	const natural = Math.max(ROW.least, Math.min(wanted, Math.floor(pitch + gap / perColumn) - gap));
	const names = [...new Set(slots.flatMap(({ nodes }) => nodes.map(({ mark }) => mark.machine)))];
	const head = headFor(names, rowWidth, Math.max(natural, options.least ?? 0), texts);
	const nameHeight = (max(names, (name) => nameLines(name, head).length) ?? 1) * HEAD_LINE + 2;
	const rowHeight = Math.max(natural, nameHeight, options.least ?? 0);
	const total = top + perColumn * (rowHeight + gap) - gap + Math.max(0, splits) * SPLIT;

	return (cluster) => {
		const frame: Frame = {
			width,
			height: above + total + margin.y,
			action: { x: margin.x, y: 0, width: width - 2 * margin.x, height: hasAction ? above : 0 },
			panel: { x: margin.x, y: above, width: panelWidth, height: total },
			panelRoom: Math.max(total, height),
			headings: { x: left + gutter, y: above, width: rowWidth, height: hasHeadings ? HEADINGS : 0 },
			margin: { x: width - margin.x - aside, width: aside },
			rows: [],
			head,
			splits: [],
			columns
		};
		const own = new Set(cluster.nodeRows);
		const placed = slots.map(({ key, nodes }) => ({ key, node: nodes.find((node) => own.has(node)) }));
		const sideOf = ({ node }: (typeof placed)[number]): number => Math.max(0, node?.side ?? 0);
		let y = 0;
		for (const [i, slot] of placed.sort((a, b) => sideOf(a) - sideOf(b)).entries()) {
			const x = left + gutter + Math.floor(i / perColumn) * (rowWidth + gutter);
			if (i % perColumn === 0) y = above + top;
			const { key, node } = slot;
			if (node && i > 0 && sideOf(slot) !== sideOf(placed[i - 1]!)) {
				const box = { x, y: y - gap, width: rowWidth, height: SPLIT + gap };
				const wordings = texts.machine.sides(letterOf(sideOf(placed[i - 1]!)), letterOf(node.side));
				const text = firstThatFits(wordings, rowWidth - 34, 11, 'sans', 600) || texts.machine.split;
				const label = labelAt(text, x + 10, box.y + box.height / 2, sans(11, 600), 'bad');
				frame.splits.push({ ...box, side: node.side, machine: node.mark.machine, label, wordings });
				y += SPLIT;
			}
			if (node) frame.rows.push({ key, node, x, y, width: rowWidth, height: rowHeight });
			y += rowHeight + gap;
		}
		return frame;
	};
}

/** Shortens the splits' labels so that they end before `right`, for a view that draws on their lines. */
export function withSplitsBefore(frame: Frame, right: number, texts: ClusterTexts): Frame {
	const splits = frame.splits.map((split) => {
		const { label, wordings, y, height } = split;
		if (label.x + label.width <= right) return split;
		const text = firstThatFits(wordings, right - label.x, 11, 'sans', 600) || texts.machine.split;
		return { ...split, label: labelAt(text, label.x, y + height / 2, sans(11, 600), 'bad') };
	});
	return { ...frame, splits };
}

/** Places the first of the last action's wordings that fits. */
export function actionLabel(
	{ action: { x, y, width, height } }: Pick<Frame, 'action'>,
	wordings: readonly string[]
): Label[] {
	for (const font of height > 0 ? [sans(12.5, 600), sans(11, 600)] : []) {
		const text = wordings.find((one) => widthIn(one, font) <= width);
		if (text) return [labelAt(text, x, y + height / 2, font)];
	}
	return [];
}

/** Returns a machine's row. A machine that has left and joined again has two, of which this is the current one. */
export const rowOf = ({ rows }: Frame, machine: string): FrameRow | undefined =>
	rows.findLast(({ node }) => node.mark.machine === machine);

/** One row, with its node in each frame of a story that has it. */
interface Slot {
	key: string;
	nodes: NodeRow[];
}

/**
 * Groups the frames' nodes into rows, in the order of the frame that has the most. A machine is the node that it becomes.
 * Machines outside the cluster come first, such as the learner's laptop.
 */
function slotsOf(clusters: readonly ReplicasViewModel[]): Slot[] {
	const slots = new Map<string, Slot>();
	const members = clusters.flatMap(({ nodeRows }) => nodeRows).filter(({ mark }) => mark.state !== 'none');
	for (const { nodeRows } of clusters.toSorted((a, b) => b.nodeRows.length - a.nodeRows.length))
		for (const node of nodeRows) {
			const { machine, state } = node.mark;
			const { key } = (state === 'none' && members.findLast(({ mark }) => mark.machine === machine)) || node;
			slots.set(key, { key, nodes: [...(slots.get(key)?.nodes ?? []), node] });
		}
	return [...slots.values()].sort((a, b) => Number(b.nodes[0]!.isOutside) - Number(a.nodes[0]!.isOutside));
}

function limited(slots: Slot[], most: number, isNeeded: FrameOptions['isNeeded']): Slot[] {
	if (!isNeeded || slots.length <= most) return slots;
	const needed = new Set(slots.filter(({ nodes }) => nodes.some(isNeeded)));
	let spare = most - needed.size;
	return slots.filter((slot) => needed.has(slot) || spare-- > 0);
}

/** Returns the panel's width. It's a share of the diagram, and a little more if a service's name needs that. */
function panelWidthFor(clusters: readonly ReplicasViewModel[], width: number): number {
	const name = max(clusters, ({ services }) => max(services, ({ shortName }) => widthIn(shortName, mono(12)))) ?? 0;
	return clamp(Math.max(width * PANEL.share, Math.min(width * PANEL.widestShare, name + NAME_EXTRA)), PANEL);
}

/** Estimates the height at which the fullest row's tasks keep their names. */
function tasksHeight(clusters: readonly ReplicasViewModel[], rowWidth: number): number {
	const count = ({ tasks, containers, volumes }: NodeRow): number => tasks.length + containers.length + volumes.length;
	const most = max(clusters, ({ nodeRows }) => max(nodeRows, count)) ?? 0;
	return Math.ceil(most / Math.max(1, Math.floor((rowWidth * 0.7) / TASK.width))) * TASK.line + 6;
}

/** On the stage, rows are enlarged up to this factor, as long as the layout stays this wide and each row this high, in px. */
const ZOOM = { most: 1.6, width: 960, row: 48 };

/** Returns the factor by which the rows are enlarged on the stage. */
export function zoomFor({ width, height }: Extent, rows: number): number {
	const zoom = Math.min(ZOOM.most, width / ZOOM.width, height / (rows * ZOOM.row + HEADINGS + ACTION));
	return Math.max(1, Math.floor(10 * zoom) / 10);
}
