import { ticks } from 'd3';
import type { LinkFault } from '../../../../core/view/reducers/faults.ts';
import type { RaftManager, RaftViewModel } from '../../../../core/view/raft/raft.ts';
import type { Point } from '../motion.ts';
import { between, boxAround, takeSpot, type Box } from '../layout/boxes.ts';
import type { RaftLayout } from './raft-layout.ts';
import { textWidth } from '../layout/text.ts';

/** The connection between two managers. */
export interface Link {
	/** The names of both managers, separated by a space. */
	name: string;
	machine: string;
	from: Point;
	to: Point;
	/** True if either manager is stopped, or its state is unknown. */
	isBroken: boolean;
	/** The marker for a fault on this link, if any. `text` is '' if the link is cut or the label doesn't fit. */
	trouble: (Point & { isCut: boolean; loss: number; text: string; width: number }) | undefined;
}

/** The arrow of a forwarded request. It has no label if there's no free space for one. */
export interface ForwardArrow {
	from: Point;
	to: Point;
	label: (Point & { text: string; width: number }) | undefined;
}

const UNAVAILABLE_ROLES: ReadonlySet<RaftManager['role']> = new Set(['stopped', 'unknown']);
/** Candidate positions for a fault marker, as fractions of the link's length, in order of preference. */
const MARKER_POSITIONS = [0.5, 0.35, 0.65, 0.2, 0.8];

/**
 * Returns the links between all managers that aren't separated by a partition. `taken` lists the areas that messages
 * must not cover.
 */
export function raftLinks(view: RaftViewModel, layout: RaftLayout, isPeek: boolean): { links: Link[]; taken: Box[] } {
	const shape = { width: 1.74 * layout.radius, height: 1.5 * layout.radius };
	const taken = [...layout.managers.values()].flatMap((place) => [boxAround(place, shape), place.label]);
	const links = view.managers.flatMap((a, i) =>
		view.managers
			.slice(i + 1)
			.filter(({ side }) => side === a.side)
			.map((b): Link => {
				const way = messagePath(layout.managers.get(a.machine)!, layout.managers.get(b.machine)!, layout.radius, 0);
				const pair = [a.machine, b.machine];
				const own = view.troubles.find((link) => pair.includes(link.a) && pair.includes(link.b));
				const loss = 1 - (1 - view.loss) * (1 - (own?.loss ?? 0));
				const trouble = view.loss > 0 ? { isCut: false, delayMs: 0, ...own, loss } : own;
				return {
					name: pair.join(' '),
					machine: a.machine,
					...way,
					isBroken: UNAVAILABLE_ROLES.has(a.role) || UNAVAILABLE_ROLES.has(b.role),
					trouble: trouble && placeFault(trouble, way, taken, isPeek)
				};
			})
	);
	return { links, taken };
}

function placeFault(
	{ isCut, delayMs, loss }: Pick<LinkFault, 'isCut' | 'delayMs' | 'loss'>,
	{ from, to }: Pick<Link, 'from' | 'to'>,
	taken: Box[],
	isPeek: boolean
): Link['trouble'] {
	// These labels only contain numbers and units, so they aren't translated.
	const figures = [
		...(delayMs > 0 ? [`+${delayMs} ms`] : []),
		...(loss > 0 ? [`−${Number((loss * 100).toFixed(1))}%`] : [])
	];
	const text = isCut || isPeek ? '' : figures.join(' ');
	const width = textWidth(text, 11, 'sans', 600) + 10;
	const spots = MARKER_POSITIONS.map((share) => between(from, to, share));
	const spot = takeSpot(spots, { width, height: 18 }, taken);
	return { ...(spot ?? spots[0]!), isCut, loss, text: spot ? text : '', width };
}

/** Lays out the arrow of a forwarded request, and adds its label to `taken`. */
export function forwardArrow(
	{ forwarded }: RaftViewModel,
	{ managers, radius }: RaftLayout,
	text: string,
	taken: Box[]
): ForwardArrow | undefined {
	if (!forwarded) return undefined;
	const way = messagePath(managers.get(forwarded.from)!, managers.get(forwarded.to)!, radius + 9, 0);
	const width = textWidth(text, 12, 'sans', 600) + 14;
	const middle = between(way.from, way.to, 0.5);
	// A label on a short arrow would hide it, so it goes beside the arrow.
	const isLong = Math.hypot(way.to.x - way.from.x, way.to.y - way.from.y) > width + 50;
	const spots = isLong
		? MARKER_POSITIONS.map((share) => between(way.from, way.to, share))
		: [-1, 1].map((side) => ({ x: middle.x + side * (width / 2 + 12), y: middle.y }));
	const spot = text === '' ? undefined : takeSpot(spots, { width, height: 20 }, taken);
	return { ...way, label: spot && { ...spot, text, width } };
}

/**
 * Returns a free position for a stationary message, as close as possible to the fraction `share` of its path. Returns
 * undefined if no position is free.
 */
export function stationaryPosition(
	{ from, to }: Pick<Link, 'from' | 'to'>,
	share: number,
	taken: Box[]
): Point | undefined {
	const others = ticks(0, 1, 10).sort((a, b) => Math.abs(a - share) - Math.abs(b - share));
	const spots = [share, ...others].map((one) => between(from, to, one));
	return takeSpot(spots, { width: 19, height: 16 }, taken);
}

/**
 * Returns the start and end of a message's path between two managers. The path is shifted sideways by `aside` px, so
 * that opposite directions don't overlap.
 */
export function messagePath(from: Point, to: Point, radius: number, aside = 6): { from: Point; to: Point } {
	const dx = to.x - from.x;
	const dy = to.y - from.y;
	const length = Math.hypot(dx, dy) || 1;
	const [ux, uy] = [dx / length, dy / length];
	const off = { x: -uy * aside, y: ux * aside };
	return {
		from: { x: from.x + ux * radius + off.x, y: from.y + uy * radius + off.y },
		to: { x: to.x - ux * radius + off.x, y: to.y - uy * radius + off.y }
	};
}
