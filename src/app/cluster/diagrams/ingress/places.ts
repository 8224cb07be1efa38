import { max, scaleLinear } from 'd3';
import { isBlocked, type Gate } from '../../../../core/view/ingress-access.ts';
import type { Flight, IngressViewModel, Stage, Stop } from '../../../../core/view/ingress.ts';
import type { MachineMark } from '../../../../core/view/machine-mark.ts';
import type { Words } from '../../../../languages/en/cluster.ts';
import type { Box, Extent } from '../layout/boxes.ts';
import { textWidth } from '../layout/text.ts';
import type { Point } from '../motion.ts';
import type { LaneTexts } from './lane-texts.ts';

/** Where everything of the Ingress diagram is: in lanes (lanes.ts), or from top to bottom (rail.ts). */
export interface Places extends Extent {
	/** Without a mark, it's the world outside. */
	lanes: (Box & { mark: MachineMark | undefined; texts: LaneTexts | undefined; farX: number })[];
	gates: PlacedGate[];
	/** The path of the private network that joins the lanes. */
	wire?: string;
	stops: PlacedStop[];
	labels: Label[];
	traffic: { d: string; width: number }[];
	/** Of the request in view. */
	hops: PlacedHop[];
	/** Published ports that have found no room. */
	hasHiddenPorts: boolean;
}

export interface PlacedStop extends Box {
	stop: Stop;
	kind: Stage['kind'];
	label: string;
	/** The length of the bar for its count. */
	bar: number;
}

export interface PlacedGate extends Box {
	gate: Gate;
	lines: [chain: string, verdict: string];
}

export interface Label extends Point {
	text: string;
	kind: 'head' | 'note' | 'reason' | 'blocked';
}

export interface PlacedHop {
	d: string;
	/** The way of the reply, in the same direction; '' if none came. */
	back: string;
	end: Point;
	/** In degrees. */
	heading: number;
}

export const STOP = { height: 22, gap: 5, px: 12, inset: 8, afterIcon: 24 } as const;
export const LINE = 14;
export const NOTE_PX = 11.5;

export const countText = ({ count }: Stop): string => (count > 0 ? `×${count}` : '');

/** There's room for two digits from the start, so that the first requests move nothing. */
export function stopWidth({ kind }: Stage, stop: Stop, label: string): number {
	const count = kind === 'tasks' ? 6 + 6.6 * Math.max(3, countText(stop).length) : 0;
	return Math.ceil((stop.task ? STOP.afterIcon : STOP.inset) + textWidth(label, STOP.px, 'mono') + count + STOP.inset);
}

/** From a count to the length of its bar, in boxes of that width. */
export function barScale({ stops }: Stage, width: number): (count: number) => number {
	return scaleLinear([0, Math.max(1, max(stops, ({ count }) => count) ?? 0)], [0, width - 6]);
}

/** 'curl ← 200' */
export function clientLabel(flight: Flight, words: Words['ingress']): string {
	return `${words.client(flight)}${flight.status > 0 ? ` ← ${flight.status}` : ''}`;
}

/** Why a request has failed, in a few words: 'port closed', 'srv2: ufw drops 4789'. */
export function reasonOf({ path, failure }: Flight, words: Words['ingress']): string {
	const hop = path.at(-1)!;
	if (!isBlocked(hop)) return failure ? words.reasons[failure] : '';
	const { machine, chain, action, protocol, port } = hop.firewall!;
	return `${machine}: ${chain} ${words.access.verdict(action, protocol === 'esp' ? 'ESP' : port)}`;
}

/** Whether the firewall that's drawn in front of this stage has stopped the request in view. */
export function endsAtGate({ flight, stages }: IngressViewModel, stage: number): boolean {
	const hop = flight?.path[stage - 1];
	const { gate } = stages[stage]!.stops.find(({ isChosen }) => isChosen) ?? {};
	return hop !== undefined && isBlocked(hop) && gate !== undefined && gate.action !== 'pass';
}

/** What a stage is, and a detail. */
export function headOf(stage: Stage, words: Words['ingress']): [title: string, note: string] {
	const { kind, name, port, rule, image } = stage;
	if (kind === 'client') return [words.heads.client, name];
	if (kind === 'port') return [words.heads.port, words.rules[rule]];
	return [name, image ? words.container(image) : port > 0 ? words.onPort(port) : ''];
}

/** So many at most, in their order, and among them all that are needed. */
export function some<Item>(items: readonly Item[], most: number, isNeeded: (item: Item) => boolean): Item[] {
	let spare = most - items.filter(isNeeded).length;
	return items.filter((item) => isNeeded(item) || spare-- > 0);
}
