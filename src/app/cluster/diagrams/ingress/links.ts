// Routes the shown request, and the earlier ones, between the columns of the Ingress diagram.
import { least, max, scaleLinear } from 'd3';
import { isBlocked, isLost } from '../../../../core/view/ingress/access.ts';
import type { IngressViewModel } from '../../../../core/view/ingress/ingress.ts';
import type { Box } from '../layout/boxes.ts';
import { curved } from '../layout/paths.ts';
import type { Point } from '../motion.ts';
import { rowOf, type Frame } from '../rows/frame.ts';
import type { PlacedStop } from './columns.ts';

export interface Link {
	d: string;
	/** The tip of the arrow, or the centre of the cross. */
	end: Point;
	hasFailed: boolean;
	/** What the link ends at. 'edge' is the edge of a machine that the request didn't get into, or out of. */
	endsAt: 'stop' | 'gate' | 'edge' | 'split';
}

export interface PlacedHop extends Link {
	isAnswered: boolean;
	/** True if a firewall has stopped the request at a machine's edge. */
	hasWall: boolean;
}

/** The x of a column's firewall, of its boxes, and of its right edge. */
export interface Span {
	entrance: number;
	x: number;
	right: number;
}

interface Course {
	hasFailed: boolean;
	/** The machine at whose edge the request is lost, if it is. */
	lostAt?: string | undefined;
	/** True if the request may have got no further than a split. */
	isSilent: boolean;
	/** Moves the link down, to keep it apart from another between the same stops. */
	shift?: number;
}

/** The radius of a failure's cross. */
export const CROSS = 6;
/** With more links than `untangled`, only some paths are drawn. More than `drawn` would hide the shown request. */
const MAX_LINKS = { untangled: 20, drawn: 30 };
/** The straight end of a link, for its arrow. It also keeps a link in the gutter clear of the splits' lines. */
const RUN_IN = 10;

/** Returns the height that a row's text leaves free, above and below it together, for a link from outside the cluster. */
export const linkRoomIn = ({ height }: Box): number => (height < 38 ? 0 : 10);

const middleOf = ({ y, height }: Box): number => y + height / 2;

export function placeLinks(
	{ flight, traffic }: IngressViewModel,
	frame: Frame,
	stops: readonly PlacedStop[],
	spans: readonly Span[]
): { hops: PlacedHop[]; traffic: (Link & { width: number; isEarlier: boolean })[] } {
	/** @param to undefined if the request has found no receiver. It then ends before the next column. */
	function link(
		from: PlacedStop,
		to: PlacedStop | undefined,
		{ hasFailed, lostAt, isSilent, shift = 0 }: Course
	): Link {
		const [own, next] = [spans[from.stage]!, spans[from.stage + 1]!];
		const [source, target] = [from, to ?? from].map(({ stop }) => rowOf(frame, stop.machine));
		const gate = to?.stop.gate;
		const endsAt = hasFailed && gate && gate.action !== 'pass' ? 'gate' : 'stop';
		const end = {
			x: (endsAt === 'gate' ? next.entrance : next.x) - (hasFailed ? CROSS + 1 : 2),
			y: middleOf(to ?? from) + shift
		};
		// A link leaves below its box if that has others to its right.
		const isBoxedIn = from.stage > 0 && own.right > from.x + from.width;
		const start = { x: from.x + from.width, y: isBoxedIn ? from.y + from.height + 1 : middleOf(from) + shift };

		if (!source) {
			// A client outside the cluster reaches the machine's left edge, and its link passes below the name and the notes.
			const { panel, headings } = frame;
			const isOutside = lostAt !== undefined && endsAt !== 'gate';
			const below = target && !isOutside && target.y + target.height - linkRoomIn(target) * 0.4;
			const edge = { x: headings.x, y: below || end.y };
			const outer = curved([start, { ...start, x: panel.x + panel.width }, { ...edge, x: edge.x - RUN_IN }, edge])!;
			if (isOutside || !target) return { d: outer, end: edge, hasFailed, endsAt: 'edge' };
			const rise = Math.max(edge.x, Math.min(end.x - RUN_IN - 4, Math.max(own.right, end.x - 4 * RUN_IN)));
			const inner = curved([{ ...edge, x: rise }, { ...end, x: end.x - RUN_IN / 2 }, end])!;
			return { d: `${outer}L${inner.slice(1)}`, end, hasFailed, endsAt };
		}

		const between = frame.splits.filter((one) => (middleOf(one) - start.y) * (middleOf(one) - end.y) < 0);
		const split = isSilent ? least(between, (one) => Math.abs(middleOf(one) - start.y)) : undefined;
		const wall = source !== target && endsAt !== 'gate' && lostAt !== undefined ? rowOf(frame, lostAt) : undefined;
		if (split ?? wall) {
			const isTop = end.y > start.y !== (wall === source);
			const y = split ? middleOf(split) : wall!.y + (isTop ? 0 : wall!.height);
			const x = (own.right + next.entrance) / 2;
			const d = `M${start.x} ${start.y}H${own.right}Q${x} ${start.y} ${x} ${y}`;
			return { d, end: { x, y }, hasFailed, endsAt: split ? 'split' : 'edge' };
		}
		const turn = Math.min(end.x, Math.max(own.right + 2, next.entrance - RUN_IN));
		const d = curved([start, { ...start, x: Math.min(own.right, turn) }, { ...end, x: turn }, end])!;
		return { d, end, hasFailed, endsAt };
	}

	const chosen = spans.map((_, i) => stops.find(({ stage, stop }) => stage === i && stop.isChosen));
	const hops = (flight?.path ?? []).flatMap((hop, i, { length }): PlacedHop[] => {
		if (!chosen[i]) return [];
		const { isAnswered, failure, firewall, to } = hop;
		const placed = link(chosen[i], chosen[i + 1], {
			hasFailed: flight!.failure !== undefined && i === length - 1,
			lostAt: isBlocked(hop) ? firewall!.machine : isLost(hop) ? to?.machine : undefined,
			isSilent: !isAnswered && (isLost(hop) || failure === undefined || failure === 'no answer')
		});
		return [{ ...placed, isAnswered, hasWall: placed.endsAt === 'edge' && isBlocked(hop) }];
	});

	const widthOf = scaleLinear([0, max(traffic, ({ count }) => count) || 1], [1.4, 2]);
	const others = wholePaths(traffic, stops, spans).flatMap(({ from, to, count, failures, isLost: lost, isEarlier }) => {
		// A request that's still on its way doesn't cover the links of those before it.
		if (from.stop.isChosen && to.stop.isChosen && !flight?.isWaiting) return [];
		const shift = count > 0 && failures > 0 ? 4 : 0;
		const answered = { hasFailed: false, isSilent: false, shift: -shift };
		const failed = { hasFailed: true, lostAt: lost ? to.stop.machine : undefined, isSilent: true, shift };
		return [
			...(count > 0 ? [{ ...link(from, to, answered), width: widthOf(count), isEarlier }] : []),
			...(failures > 0 ? [{ ...link(from, to, failed), width: 2, isEarlier: false }] : [])
		];
	});
	return { hops, traffic: others };
}

type Traffic = IngressViewModel['traffic'];
type PlacedTraffic = Omit<Traffic[number], 'from' | 'to'> & Record<'from' | 'to', PlacedStop>;

/** Chooses the links to draw. A path is drawn from its client to its end, or not at all. */
function wholePaths(traffic: Traffic, stops: readonly PlacedStop[], spans: readonly Span[]): PlacedTraffic[] {
	const byKey = new Map(stops.map((one) => [one.stop.key, one]));
	let links = traffic.flatMap((one): PlacedTraffic[] => {
		const [from, to] = [byKey.get(one.from), byKey.get(one.to)];
		// A link to a box further right would run along the others. That box's count shows its requests.
		if (!from || !to || to.x > spans[to.stage]!.x) return [];
		const count = to.stop.gate && to.stop.gate.action !== 'pass' ? 0 : one.count;
		return count + one.failures > 0 ? [{ ...one, from, to, count }] : [];
	});
	// In a tangle, the stops beside the shown request keep their failures, and take turns with one other link each.
	if (links.length > MAX_LINKS.untangled)
		links = [...Map.groupBy(links, ({ from }) => from)].flatMap(([{ stop }, own], turn) =>
			own.filter(({ failures }, i) => stop.isChosen || failures > 0 || i === turn % own.length)
		);
	const passesOn = new Set(traffic.map(({ from }) => from));
	const isWhole = ({ from, to, failures }: PlacedTraffic): boolean =>
		(from.stage === 0 || from.stop.isChosen || links.some((one) => one.to === from && one.count > 0)) &&
		(failures > 0 || !passesOn.has(to.stop.key) || links.some((one) => one.from === to));
	while (!links.every(isWhole)) links = links.filter(isWhole);
	return links.length <= MAX_LINKS.drawn ? links : [];
}
