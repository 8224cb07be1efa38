import { max, scaleLinear } from 'd3';
import { isBlocked, type FirewallGate } from '../../../../core/view/ingress/access.ts';
import type { IngressRequest, IngressViewModel, IngressStage, Stop } from '../../../../core/view/ingress/ingress.ts';
import type { MachineMark } from '../../../../core/view/machine-mark.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { RowHead } from '../glyphs/machine-row.ts';
import type { Box, Extent } from '../layout/boxes.ts';
import { textWidth } from '../layout/text.ts';
import type { Point } from '../motion.ts';
import type { LaneTexts } from './lane-texts.ts';

/**
 * Positions of all elements of the Ingress diagram. Computed by lanes.ts, by small-lanes.ts for thumbnails and
 * strips, or by rail.ts if lanes don't fit.
 */
export interface IngressLayout extends Extent {
	/** One lane per machine. A lane whose `mark` is undefined represents everything outside the cluster. */
	lanes: Lane[];
	gates: PlacedGate[];
	/** SVG path of the private network that connects the machines' lanes. */
	wire?: string;
	stops: PlacedStop[];
	labels: Label[];
	/** The paths of earlier requests. `failedAt` is where to draw a cross, if some of them failed. */
	traffic: { d: string; width: number; failedAt?: Point }[];
	/** The hops of the displayed request. */
	hops: PlacedHop[];
	/** True if some published ports didn't fit into the drawing. */
	hasHiddenPorts: boolean;
	/** True if the stops only have room for their labels. */
	isSmall?: boolean;
}

export interface Lane extends Box {
	mark: MachineMark | undefined;
	head: RowHead;
	texts: LaneTexts | undefined;
	farX: number;
	isDimmed?: boolean;
}

export interface PlacedStop extends Box {
	stop: Stop;
	kind: IngressStage['kind'];
	label: string;
	/** Length, in px, of the bar that shows the request count. */
	bar: number;
	isDimmed?: boolean;
}

export interface PlacedGate extends Box {
	gate: FirewallGate;
	lines: [chain: string, verdict: string];
}

export interface Label extends Point {
	text: string;
	kind: 'head' | 'note' | 'reason' | 'blocked';
}

export interface PlacedHop {
	d: string;
	/** SVG path of the reply, drawn in the same direction as the request, or '' if there was no reply. */
	back: string;
	end: Point;
	/** Rotation of the arrowhead, in degrees. */
	heading: number;
}

export const STOP = { height: 22, gap: 5, px: 12, inset: 8, afterIcon: 24 } as const;
export const LINE = 14;
export const NOTE_PX = 11.5;

export const countText = ({ count }: Stop): string => (count > 0 ? `×${count}` : '');

export const tagWidth = (tag: string): number => Math.ceil(textWidth(tag, NOTE_PX, 'sans', 600)) + 10;

/**
 * Returns the width of a client, port or task box. Task boxes reserve space for a two-digit count, so the first
 * requests don't change the layout.
 */
export function stopWidth({ kind }: IngressStage, stop: Stop, label: string): number {
	const counted = kind === 'tasks' ? 6 + 6.6 * Math.max(3, countText(stop).length) : 0;
	const count = stop.tag ? tagWidth(stop.tag) : counted;
	return Math.ceil((stop.task ? STOP.afterIcon : STOP.inset) + textWidth(label, STOP.px, 'mono') + count + STOP.inset);
}

/** Returns a scale that maps a request count to a bar length, for boxes of the given width. */
export function barScale({ stops }: IngressStage, width: number): (count: number) => number {
	return scaleLinear([0, Math.max(1, max(stops, ({ count }) => count) ?? 0)], [0, width - 6]);
}

/** Returns the client's name and the response's HTTP status, such as 'curl ← 200'. */
export function clientLabel(flight: IngressRequest, texts: ClusterTexts['ingress']): string {
	return `${texts.client(flight)}${flight.status > 0 ? ` ← ${flight.status}` : ''}`;
}

/** Returns a short reason for a request's failure, such as 'port closed' or 'srv2: ufw drops 4789'. */
export function reasonOf({ path, failure }: IngressRequest, texts: ClusterTexts['ingress']): string {
	const hop = path.at(-1)!;
	if (!isBlocked(hop)) return failure ? texts.reasons[failure] : '';
	const { machine, chain, action, protocol, port } = hop.firewall!;
	return `${machine}: ${chain} ${texts.access.verdict(action, protocol === 'esp' ? 'ESP' : port)}`;
}

/** Returns true if the displayed request was blocked by the firewall in front of the given stage. */
export function endsAtGate({ flight, stages }: IngressViewModel, stage: number): boolean {
	const hop = flight?.path[stage - 1];
	const { gate } = stages[stage]!.stops.find(({ isChosen }) => isChosen) ?? {};
	return hop !== undefined && isBlocked(hop) && gate !== undefined && gate.action !== 'pass';
}

/** Returns the title and subtitle of a stage's column. */
export function headOf(stage: IngressStage, texts: ClusterTexts['ingress']): [title: string, note: string] {
	const { kind, name, port, rule, image } = stage;
	if (kind === 'client') return [texts.heads.client, name];
	if (kind === 'port') return [texts.heads.port, texts.rules[rule]];
	return [name, image ? texts.container(image) : port > 0 ? texts.onPort(port) : ''];
}

/** Sorts a lane's stops for links, which only lead to the first: the one on the request's path, then those with traffic. */
export function inLinkOrder(stops: readonly Stop[], { traffic }: IngressViewModel): Stop[] {
	const rank = ({ key, isChosen }: Stop): number => (isChosen ? 0 : traffic.some(({ to }) => to === key) ? 1 : 2);
	return stops.toSorted((a, b) => rank(a) - rank(b));
}

/**
 * Shortens `items` to `limit` entries, preserving their order. Items that match `isNeeded` are always kept, even beyond
 * the limit.
 */
export function limitItems<Item>(items: readonly Item[], limit: number, isNeeded: (item: Item) => boolean): Item[] {
	let spare = limit - items.filter(isNeeded).length;
	return items.filter((item) => isNeeded(item) || spare-- > 0);
}
