import type { RaftViewModel, Side } from '../../../../core/view/raft/raft.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import { isStrip, type DiagramSize } from '../diagram-props.ts';
import type { Point } from '../motion.ts';
import type { Box, Extent } from '../layout/boxes.ts';
import { logLayout, logWidthBeside, type LogLayout } from './raft-log.ts';
import { placeRing, type ManagerPosition, type RingSize } from './raft-ring.ts';
import { addStubs, rowWidth, STUB, stubsOf, type StubLayout } from './raft-stubs.ts';
import { firstThatFits, textWidth, wrap } from '../layout/text.ts';

/** Positions of all elements of the Raft diagram. */
export interface RaftLayout extends Extent {
	/** Distance from the centre of a manager's hexagon to its corners, in px. */
	radius: number;
	managers: Map<string, ManagerPosition>;
	/** Positions of workers and of machines outside the swarm, by name. Machines that don't fit are omitted. */
	workers: Map<string, StubLayout>;
	sides: SideLayout[];
	/** The vertical lines that separate the sides of a network partition. */
	cuts: { x: number; y1: number; y2: number }[];
	gauge: GaugeLayout | undefined;
	log: LogLayout | undefined;
	/** Position of the one-line summary that replaces the quorum gauge in small diagrams. */
	foot: Point | undefined;
	/** True if the managers have no labels, as in a thumbnail. */
	isSmall: boolean;
}

interface SideLayout extends Box {
	side: Side;
	tag: string;
	/** Positioned lines of text that describe what this side of the partition can still do. */
	lines: (Point & { text: string })[];
}

/** The layout of the quorum gauge. `x` and `y` are the middle of its left edge. */
export interface GaugeLayout extends Point {
	/** Offset of the text from the gauge's left edge, in px. */
	textX: number;
	cellsX: number;
	/** The label to the left of the gauge's hexagons. */
	title: string;
	lines: string[];
	/** Extra lines of text that explain either the fault tolerance or the election timers. */
	notes: string[];
}

interface LayoutOptions extends Extent {
	texts: ClusterTexts;
	hasLog: boolean;
	/** True if the ring should fill the height, instead of only being large enough to read. */
	isStage?: boolean;
}

/** Candidate sizes for the ring of managers, largest first. The first size that fits is used. */
const SIZES: readonly RingSize[] = [
	{ radius: 36, depth: 76, minGap: 26 },
	{ radius: 32, depth: 56, minGap: 22 },
	{ radius: 29, depth: 42, minGap: 8 }
];
/** The most compact ring size, used on phones when the quorum gauge doesn't fit. */
const LOWEST: RingSize = { radius: 27, depth: 36, minGap: 4 };
/** The sizes with labels that a strip tries, before it settles for the thumbnail's. */
const STRIP_SIZES: readonly RingSize[] = [LOWEST, { radius: 22, depth: 28, minGap: 4 }];
const ENLARGED = { from: 560, size: { radius: 46, depth: 170, minGap: 60 } };
/** Larger sizes, which are tried first on the stage. */
const STAGE_SIZES: readonly RingSize[] = [
	{ radius: 52, depth: 84, minGap: 30 },
	{ radius: 46, depth: 76, minGap: 28 },
	{ radius: 41, depth: 70, minGap: 26 }
];
const SMALL_SIZES: readonly RingSize[] = [30, 26, 22, 18, 14, 10, 7].map((radius) => ({
	radius,
	depth: radius * 1.6,
	minGap: radius / 3
}));

const MARGIN = 8;
const LINE = 16;
/**
 * Width reserved for the quorum gauge, in px. It fits the longest text, so the workers beside the gauge don't move when
 * the text changes.
 */
const GAUGE_WIDTH = 620;
/** The width, in px, at which one side of a partition can show its title and description on a single line. */
const ONE_LINE_SIDE = 410;

/** Lays out the Raft diagram, using the largest ring of managers that fits into `options.height`. */
export function raftLayout(view: RaftViewModel, size: DiagramSize, options: LayoutOptions): RaftLayout {
	const isPeek = size === 'peek';
	const hasLog = options.hasLog && !isPeek && view.managers.length > 0;
	const beside = hasLog ? logWidthBeside(view, options.width) : 0;
	let layout!: RaftLayout;
	for (const ring of isPeek ? SMALL_SIZES : sizesFor(view, { ...options, width: options.width - beside })) {
		layout = placeMachines(view, ring, isPeek, { ...options, width: options.width - beside });
		if (layout.height <= options.height) break;
	}
	if (view.partition && layout.height > options.height && heightOfSides(layout) <= options.height) {
		// Drop the quorum gauge to save height, because the partition's labels also show which side has a quorum.
		layout = { ...layout, gauge: undefined, height: heightOfSides(layout) };
	} else if (size === 'phone' && !view.partition && !hasLog && layout.gauge && layout.gauge.y + LINE > options.height) {
		layout = placeMachines(view, LOWEST, false, options, true);
	}
	if (!hasLog && isStrip(size, options.height) && layout.height > options.height) return stripLayout(view, options);
	if (!hasLog) return layout;
	const at = beside > 0 ? { x: layout.width + 12, y: MARGIN } : { x: 12, y: layout.height + MARGIN };
	const log = logLayout(view, { ...at, width: (beside || options.width) - 24 }, beside > 0, options.texts);
	return { ...layout, log, width: layout.width + beside, height: Math.max(layout.height, log.y + log.height) };
}

/** Fits the diagram into a strip. The ring shrinks first, then the other machines go, and then the managers' labels. */
function stripLayout(view: RaftViewModel, options: LayoutOptions): RaftLayout {
	for (const shown of [view, { ...view, workers: [], outsiders: [] }])
		for (const ring of STRIP_SIZES) {
			const layout = placeMachines(shown, ring, false, options, true);
			if (layout.height <= options.height) return layout;
		}
	return raftLayout(view, 'peek', options);
}

const heightOfSides = ({ cuts, height }: RaftLayout): number => (cuts[0] ? cuts[0].y2 + 2 : height);

function sizesFor(view: RaftViewModel, { width, height, isStage, hasLog }: LayoutOptions): readonly RingSize[] {
	if (width < 480) return SIZES.slice(view.partition ? 2 : 1);
	if (height >= ENLARGED.from) return [ENLARGED.size, ...SIZES];
	return isStage && !hasLog && view.managers.length <= 5 ? [...STAGE_SIZES, ...SIZES] : SIZES;
}

function placeMachines(
	view: RaftViewModel,
	ring: RingSize,
	isPeek: boolean,
	options: LayoutOptions,
	isBrief = isPeek
): RaftLayout {
	const layout: RaftLayout = {
		width: options.width,
		height: isPeek ? 4 : MARGIN,
		radius: ring.radius,
		managers: new Map(),
		workers: new Map(),
		sides: [],
		cuts: [],
		gauge: undefined,
		log: undefined,
		foot: undefined,
		isSmall: isPeek
	};
	if (view.managers.length === 0) {
		const area = { x: MARGIN, y: 0, width: options.width - 2 * MARGIN };
		layout.height += addStubs(layout.workers, stubsOf(view, options.texts), area);
		return layout;
	}
	if (view.partition) addSides(layout, view, view.partition.sides, ring, isPeek, options.texts);
	else {
		const names = view.managers.map(({ machine }) => machine);
		layout.height += addRing(layout, names, { x: 0, y: layout.height, width: options.width }, ring, isPeek);
	}
	if (!isBrief) addFoot(layout, view, options);
	else if (!view.partition) {
		layout.height += 22;
		layout.foot = { x: options.width / 2, y: layout.height - 6 };
		const area = { x: MARGIN, y: layout.height, width: options.width - 2 * MARGIN };
		if (!isPeek) layout.height += addStubs(layout.workers, stubsOf(view, options.texts), area);
	}
	return layout;
}

/** Adds a ring of managers to the layout, and returns the ring's height. */
function addRing(
	layout: RaftLayout,
	names: readonly string[],
	area: Omit<Box, 'height'>,
	ring: RingSize,
	isPeek: boolean
): number {
	const { managers, height } = placeRing(names.length, area, ring, !isPeek);
	names.forEach((name, i) => layout.managers.set(name, managers[i]!));
	return height;
}

/**
 * Adds the quorum gauge to the layout, with the workers beside or below it. During a partition, `addSides` places the
 * workers instead.
 */
function addFoot(layout: RaftLayout, view: RaftViewModel, { width, texts, hasLog }: LayoutOptions): void {
	const workers = view.partition ? [] : stubsOf(view, texts);
	const workersWidth = rowWidth(workers);
	const isShared = GAUGE_WIDTH + workersWidth <= width;
	const title = texts.raft.quorum;
	const cellsX = Math.ceil(textWidth(title, 12)) + 8;
	const textX = cellsX + view.quorum.of * 19 + 21;
	const space = (isShared ? width - workersWidth : width) - textX - 24;
	const lines = wrap(texts.raft.gauge(view.quorum), space, 13, 'sans', 600);
	const rings = view.managers.length > 1 ? texts.raft.rings : '';
	const note = view.hasAutolock ? texts.raft.autolock : hasLog ? texts.raft.tolerate(view.quorum) : rings;
	const notes = wrap(note, space, 12);
	const height = Math.max(2, lines.length + notes.length) * LINE + MARGIN;
	const y = layout.height + height / 2;
	layout.gauge = { x: 16, y, textX, cellsX, title, lines, notes };
	layout.height += height;
	if (isShared)
		addStubs(layout.workers, workers, { x: width - workersWidth - 8, y: y - STUB.row / 2, width: workersWidth });
	else
		layout.height += addStubs(layout.workers, workers, { x: MARGIN, y: layout.height, width: width - 2 * MARGIN }) + 4;
}

/**
 * Adds one frame for each side of a network partition, from left to right, and places that side's machines inside it.
 */
function addSides(
	layout: RaftLayout,
	view: RaftViewModel,
	sides: readonly Side[],
	ring: RingSize,
	isPeek: boolean,
	texts: ClusterTexts
): void {
	const margin = isPeek ? 4 : MARGIN;
	const gap = isPeek || layout.width < 600 ? 12 : 26;
	const widths = sideWidths(sides, layout.width - 2 * margin - gap * (sides.length - 1), isPeek ? 24 : 130);
	let x = margin;
	for (const [i, side] of sides.entries()) {
		const box = { x, y: margin, width: widths[i]!, height: 0 };
		layout.sides.push({ ...box, side, ...headOf(side, box, view, isPeek, texts) });
		x += box.width + gap;
	}
	const top = Math.max(
		margin + (isPeek ? 18 : 32),
		...layout.sides.flatMap(({ lines }) => lines.map(({ y }) => y + 6))
	);
	const rings = layout.sides.map(({ side, x, width }) =>
		addRing(layout, side.managers, { x, y: top, width }, ring, isPeek)
	);
	const below = top + Math.max(...rings);
	const rows = layout.sides.map(({ side, x, width }) => {
		const workers = stubsOf(view, texts).filter(({ name }) => side.machines.includes(name));
		return isPeek ? 0 : addStubs(layout.workers, workers, { x, y: below, width });
	});
	const bottom = below + Math.max(...rows) + (isPeek ? 4 : 6);
	for (const side of layout.sides) side.height = bottom - side.y;
	// Leave space below the frames for the partition's label.
	layout.height = bottom + (isPeek ? margin : 18);
	layout.width = Math.max(layout.width, Math.floor(x - gap + margin));
	layout.cuts = layout.sides.slice(1).map((side) => ({ x: side.x - gap / 2, y1: 2, y2: layout.height - 2 }));
}

/**
 * Divides the available width among the sides of a partition. Each side gets the same base width, and the remainder is
 * weighted by the number of managers.
 */
function sideWidths(sides: readonly Side[], space: number, min: number): number[] {
	const weights = sides.map(({ managers }) => Math.max(0.5, managers.length - 0.5));
	const all = weights.reduce((sum, weight) => sum + weight, 0);
	const share = space / sides.length;
	const wanted = share >= ONE_LINE_SIDE ? ONE_LINE_SIDE : Math.min(min, share);
	const even = Math.max(wanted, 0.8 * min, 0.6 * share);
	return weights.map((weight) => even + (Math.max(0, space - even * sides.length) * weight) / all);
}

function headOf(
	side: Side,
	{ x, y, width }: Box,
	view: RaftViewModel,
	isPeek: boolean,
	{ raft }: ClusterTexts
): Pick<SideLayout, 'tag' | 'lines'> {
	const wordings = [raft.side(side), raft.sideShort(side), side.letter];
	if (isPeek) return { tag: firstThatFits(wordings, width - 10, 11, 'sans', 600), lines: [] };
	const tag = firstThatFits(wordings, width - 28, 12.5, 'sans', 600);
	const text = raft.sideText(side, view.quorum.of);
	const besideTag = textWidth(tag, 12.5, 'sans', 600) + 32;
	if (besideTag + textWidth(text, 12) + 8 <= width) return { tag, lines: [{ text, x: x + besideTag, y: y + 21 }] };
	return { tag, lines: wrap(text, width - 18, 12).map((text, i) => ({ text, x: x + 9, y: y + 44 + i * LINE })) };
}
