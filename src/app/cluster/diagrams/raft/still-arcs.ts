// The arcs between the managers of a Raft still.
import { range } from 'd3';
import { isLost, type Arrow } from '../../../../core/view/moments/story.ts';
import type { RaftViewModel } from '../../../../core/view/raft/raft.ts';
import type { Point } from '../motion.ts';

export type Tone = 'plain' | 'good' | 'bad';

export interface Arc {
	/** The message, or undefined for a cut link that no message of the moment uses. */
	arrow: Arrow | undefined;
	tone: Tone;
	/** The way that the message has come. It ends at the receiver or at the fault. */
	way: Point[];
	/** The rest of the way of a lost message. Empty behind a partition, which nothing crosses. */
	rest: Point[];
	/** What has stopped the message, if it was lost. */
	fault: 'sender' | 'partition' | 'link' | 'receiver' | undefined;
}

/** The row of managers that arcs connect, in px. */
export interface ArcRow {
	names: readonly string[];
	xOf: (name: string) => number;
	/** The top corner of the managers' rings. */
	y: number;
	radius: number;
	/** The height of the longest arc. */
	rise: number;
	/** The positions of a partition's lines. */
	cuts: readonly number[];
}

const SAMPLES = 48;
/** The distance from a lost message's cross to the partition's line, in px. */
export const BEFORE_CUT = 9;

export const toneOf = (arrow: Arrow): Tone =>
	isLost(arrow) || arrow.kind === 'no' ? 'bad' : arrow.kind === 'yes' ? 'good' : 'plain';

/** Lays out a moment's messages, and the cut links between its managers. */
export function arcsOf(arrows: readonly Arrow[], view: RaftViewModel, row: ArcRow): Arc[] {
	const isUsed = (pair: string[]): boolean => arrows.some(({ from, to }) => pair.includes(from) && pair.includes(to));
	const links = view.troubles
		.filter(({ a, b, isCut }) => isCut && row.names.includes(a) && row.names.includes(b) && !isUsed([a, b]))
		.map(({ a, b }): Arc => {
			const points = halfEllipse(a, b, row);
			return { arrow: undefined, tone: 'bad', way: [points[SAMPLES / 2]!], rest: points, fault: 'link' };
		});
	return [...links, ...arrows.map((arrow) => messageArc(arrow, view, row))];
}

function messageArc(arrow: Arrow, view: RaftViewModel, row: ArcRow): Arc {
	const points = halfEllipse(arrow.from, arrow.to, row);
	const arc = { arrow, tone: toneOf(arrow) };
	if (!isLost(arrow)) return { ...arc, way: points, rest: [], fault: undefined };
	const stopAt = (index: number, fault: Arc['fault']): Arc => ({
		...arc,
		way: points.slice(0, index + 1),
		rest: points.slice(index),
		fault
	});
	const isStopped = (name: string): boolean =>
		view.managers.find(({ machine }) => machine === name)?.role === 'stopped';
	if (isStopped(arrow.from)) return stopAt(2, 'sender');
	const [from, to] = [row.xOf(arrow.from), row.xOf(arrow.to)];
	const crossed = row.cuts.filter((x) => (x - from) * (x - to) < 0);
	const cut = from < to ? crossed[0] : crossed.at(-1);
	if (cut !== undefined) {
		// All messages to the other side share one arc, because their crosses would cover each other.
		const behind =
			from < to ? row.names.find((name) => row.xOf(name) > cut) : row.names.findLast((name) => row.xOf(name) < cut);
		const way = halfEllipse(arrow.from, behind!, row, cut - Math.sign(to - from) * BEFORE_CUT);
		return { ...arc, way, rest: [], fault: 'partition' };
	}
	return isStopped(arrow.to) ? { ...stopAt(SAMPLES - 2, 'receiver'), rest: [] } : stopAt(SAMPLES / 2, 'link');
}

/**
 * Returns the points of the arc between two managers. A longer arc is higher and starts nearer to the top corner, so
 * that the arcs of one manager don't cross.
 * @param untilX where to end the arc early
 */
function halfEllipse(from: string, to: string, { names, xOf, y, radius, rise }: ArcRow, untilX?: number): Point[] {
	const span = names.indexOf(to) - names.indexOf(from);
	const length = names.length > 2 ? (Math.abs(span) - 1) / (names.length - 2) : 0;
	const aside = radius * (0.7 - 0.55 * length);
	const [start, end] = [xOf(from) + Math.sign(span) * aside, xOf(to) - Math.sign(span) * aside];
	const base = y + aside * Math.tan(Math.PI / 6);
	const height = base - y + rise * (0.4 + 0.6 * length);
	const [middle, half] = [(start + end) / 2, (end - start) / 2];
	const last = untilX === undefined ? Math.PI : Math.acos(Math.max(-1, Math.min(1, (middle - untilX) / half)));
	return range(SAMPLES + 1).map((i) => {
		const angle = (last * i) / SAMPLES;
		return { x: middle - half * Math.cos(angle), y: base - height * Math.sin(angle) };
	});
}
