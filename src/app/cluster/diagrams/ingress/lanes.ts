import { curveBumpX, line, max, scaleLinear, sum } from 'd3';
import { groupBy } from '../../../../core/view/group-by.ts';
import type { FirewallGate } from '../../../../core/view/ingress/access.ts';
import {
	isOpen,
	type IngressViewModel,
	type PublishedPort,
	type IngressStage,
	type Stop
} from '../../../../core/view/ingress/ingress.ts';
import type { MachineMark } from '../../../../core/view/machine-mark.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import { inRowOrder, ROW_HEADS, SUBTITLE } from '../glyphs/machine-row.ts';
import type { Extent } from '../layout/boxes.ts';
import { textWidth, wrap } from '../layout/text.ts';
import { laneTexts, linesWidth, type LaneDetail } from './lane-texts.ts';
import {
	barScale,
	clientLabel,
	endsAtGate,
	headOf,
	inLinkOrder,
	LINE,
	NOTE_PX,
	reasonOf,
	limitItems,
	STOP,
	stopWidth,
	type PlacedGate,
	type PlacedHop,
	type PlacedStop,
	type IngressLayout
} from './ingress-layout.ts';

const MARGIN = 12;
const HEADS = 36;
const GAP = { least: 36, most: 150, other: 14, lanes: 3 };
const LANE = { least: 30, most: 52 };
const GATE = { height: 30, gap: 16 };
const PITCH = STOP.height + STOP.gap;
/** Maximum number of tasks stacked vertically in one machine's lane. */
const MAX_LINES = 8;
const MORE_WIDTH = 32;
const REASON_WIDTH = 104;
/**
 * Maximum number of background traffic links. If there are more, none are drawn, because they'd obscure the displayed
 * request.
 */
const MAX_TRAFFIC_LINKS = 30;
/** The height from which a lane has the large icon and name, as in Replicas. */
const LARGE_FROM = 36;

type Naming = (stop: Stop) => string;
type Xy = [number, number];

/**
 * Label formats for a task, from longest to shortest. The shortest omits the service name, which is also in the column
 * heading.
 */
export const NAMINGS: readonly Naming[] = [
	({ name }) => name,
	({ name, task }) => task?.shortName ?? name,
	({ name, task }) => (task ? (task.slot > 0 ? `#${task.slot}` : '') : name)
];

interface Column {
	stage: IngressStage;
	head: [string, string];
	labelOf: Naming;
	byLane: Map<string, Stop[]>;
	/** `box` is the width of one box in px, and `across` is the number of boxes side by side. */
	box: number;
	across: number;
	/** `inner` is the width of the column's boxes. `width` also covers the heading and any failure message. */
	inner: number;
	width: number;
	reason: string[];
	/**
	 * Width reserved for the firewall to the left of the column, or 0 if there's no firewall. Not included in `width`.
	 */
	lead: number;
}

/**
 * Lays out the Ingress diagram with one horizontal lane per machine, and one column per stage of the request.
 * @returns the layout, or undefined if the available space is too narrow
 */
export function laneLayout(
	view: IngressViewModel,
	rows: readonly MachineMark[],
	space: Extent,
	texts: ClusterTexts
): IngressLayout | undefined {
	for (const hasFarEnd of Object.keys(view.access).length > 0 ? [true, false] : [true]) {
		const brief = tryLaneLayout(view, rows, space, texts, { hasFarEnd, form: 'brief' });
		if (!brief) continue;
		for (const form of ['tall', 'wide'] as const) {
			const full = tryLaneLayout(view, rows, space, texts, { hasFarEnd, form });
			if (full && full.height <= Math.max(space.height, brief.height) && columnsOf(full) === columnsOf(brief))
				return full;
		}
		return brief;
	}
	return undefined;
}

const columnsOf = ({ labels, stops }: IngressLayout): string =>
	[labels.length, ...stops.map(({ label }) => label)].join();

/** Returns a key that is the same for two layouts if neither has had to drop a stop, a name or an address. */
export const detailOf = (layout: IngressLayout): string =>
	[columnsOf(layout), ...layout.lanes.map(({ texts }) => texts?.near.map(({ text }) => text).join(' · '))].join();

/** Computes the lane layout, or returns undefined if it doesn't fit. */
function tryLaneLayout(
	view: IngressViewModel,
	rows: readonly MachineMark[],
	space: Extent,
	clusterTexts: ClusterTexts,
	detail: LaneDetail
): IngressLayout | undefined {
	const texts = clusterTexts.ingress;
	const known = new Set(view.rows.map(({ machine }) => machine));
	const laneOf = ({ machine }: Pick<Stop, 'machine'>): string => (known.has(machine) ? machine : '');
	const hasOutside = view.stages.some(({ stops }) => stops.some((stop) => laneOf(stop) === ''));
	const isOutside = (mark: MachineMark | undefined): boolean => !mark || Boolean(view.access[mark.machine]?.isOutside);
	const marks = [...(hasOutside ? [undefined] : []), ...inRowOrder(rows, isOutside)];
	const contents = marks.map((mark) => mark && laneTexts(mark, view.access[mark.machine], detail, clusterTexts));
	const names = max([
		...rows.map(({ machine }) => textWidth(machine, ROW_HEADS.large.px, 'mono')),
		...contents.flatMap((own) => own?.near ?? []).map(({ text }) => textWidth(text, SUBTITLE.px, 'sans', 600))
	]);
	const isRented = Object.values(view.access).some(({ cards }) => cards[0]?.network === 'public');
	const farHead: Column['head'] = [
		isRented ? texts.access.networks.private : texts.access.firewall,
		texts.access.betweenNodes
	];
	const farLines = contents.flatMap((own) => own?.far ?? []);
	const far = farLines.length > 0 ? Math.ceil(Math.max(linesWidth(farLines), headWidth(farHead))) : 0;
	const farX = space.width - MARGIN - 8 - far;
	const left = MARGIN + ROW_HEADS.large.x + (names ?? 50) + 18;
	const free = farX - left - (far > 0 ? 26 : 0);
	const grouped = view.stages.map(({ stops }) => groupBy(stops, laneOf));
	const fullest = marks.map((mark) => max(grouped, (byLane) => byLane.get(mark?.machine ?? '')?.length) ?? 1);
	const isGated = view.stages.some(({ stops }) => stops.some(({ gate }) => gate));
	const lowest = contents.map((own, i) =>
		Math.max(
			isGated && !isOutside(marks[i]) ? GATE.height + 6 : LANE.least,
			own ? Math.max(1 + own.near.length, own.far.length) * SUBTITLE.line + 2 : 0
		)
	);
	const heightsFor = (lines: number): number[] =>
		fullest.map((n, i) => Math.max(lowest[i]!, Math.min(n, lines) * PITCH + 3));
	const spareFor = (lines: number): number =>
		space.height - HEADS - sum(heightsFor(lines)) - marks.length * GAP.lanes - 4;
	let lines = MAX_LINES;
	while (lines > 1 && spareFor(lines) < 0) lines--;

	for (const byLane of grouped)
		for (const [name, stops] of byLane) if (stops.length > lines) byLane.set(name, inLinkOrder(stops, view));

	const columnsFor = (naming: Naming, mostAcross: number): Column[] =>
		view.stages.map((stage, i) => {
			const { flight } = view;
			const labelOf: Naming = (stop) => (stop.request ? clientLabel(stop.request, texts) : naming(stop));
			const byLane = grouped[i]!;
			const needed = Math.ceil((max(marks, (mark) => byLane.get(mark?.machine ?? '')?.length) ?? 1) / lines);
			const across = Math.min(needed, mostAcross);
			const box = max(stage.stops, (stop) => stopWidth(stage, stop, labelOf(stop))) ?? 60;
			const inner = across * (box + STOP.gap) - STOP.gap + (across < needed ? MORE_WIDTH : 0);
			const reason =
				flight?.failure && i === flight.path.length && !endsAtGate(view, i)
					? wrap(reasonOf(flight, texts), REASON_WIDTH, 12, 'sans', 600)
					: [];
			const head = headOf(stage, texts);
			// A column heading may extend into the gap to its right.
			const overhang = i < view.stages.length - 1 ? GAP.least - 10 : 0;
			const beside = max(reason, (text) => textWidth(text, 12, 'sans', 600) + 10) ?? 0;
			return {
				stage,
				head,
				labelOf,
				byLane,
				box,
				across,
				inner,
				reason,
				lead: max(stage.stops, ({ gate }) => gate && gateWidth(gate, texts) + GATE.gap) ?? 0,
				width: Math.max(inner + beside, headWidth(head) - overhang)
			};
		});
	const widthOf = (columns: Column[]): number =>
		sum(columns, ({ lead, width }) => lead + width) + (columns.length - 1) * GAP.least;
	const columns = firstFitting(columnsFor, (tried) => widthOf(tried) <= free);
	if (!columns) return undefined;

	const others = view.ports
		.filter(
			({ port }) =>
				!view.stages.some((stage) => stage.kind === 'port' && stage.rule !== 'container' && stage.port === port)
		)
		.map((port) => otherPort(port, texts));
	let spare = free - widthOf(columns);
	const beside = others.filter(({ width }) => width + GAP.other <= spare && (spare -= width + GAP.other) >= 0);
	const gap = Math.min(GAP.most, GAP.least + spare / columns.length);

	const layout: IngressLayout = {
		width: space.width,
		height: HEADS,
		lanes: [],
		gates: [],
		stops: [],
		labels: [],
		traffic: [],
		hops: [],
		hasHiddenPorts: beside.length < others.length
	};
	const padding = Math.max(0, Math.floor(spareFor(lines) / marks.length));
	const heights = heightsFor(lines).map((least, i) =>
		marks[i] ? Math.min(least + padding, Math.max(LANE.most, least + 6)) : least
	);
	const head = ROW_HEADS[heights.every((height, i) => !marks[i] || height >= LARGE_FROM) ? 'large' : 'medium'];
	for (const [i, height] of heights.entries()) {
		layout.lanes.push({
			mark: marks[i],
			head,
			texts: contents[i],
			farX,
			x: MARGIN,
			y: layout.height,
			width: space.width - 2 * MARGIN,
			height
		});
		layout.height += height + GAP.lanes;
	}
	layout.height += 4;
	if (far > 0) placeHead(farHead, farX, layout);
	if (isRented) {
		const { networks, fromOutside, bothCards } = texts.access;
		placeHead(detail.hasFarEnd ? [networks.public, fromOutside] : bothCards, MARGIN + head.x, layout);
		const ys = layout.lanes.filter((lane) => lane.texts?.far.length).map(({ y, height }) => y + height / 2);
		layout.wire = ys.map((y) => `M${farX - 16} ${ys[0]}V${y}h10`).join('');
	}
	const xs = columns.map((column, i) =>
		Math.round(left + column.lead + sum(columns.slice(0, i), ({ lead, width }) => lead + width + gap))
	);
	for (const [i, column] of columns.entries()) placeColumn(column, xs[i]!, lines, layout, texts, isOutside);
	for (const [i, column] of beside.entries())
		placeColumn(
			column,
			left + free + GAP.other - sum(beside.slice(i), ({ width }) => width + GAP.other),
			1,
			layout,
			texts,
			isOutside
		);
	placeLinks(view, columns, xs, layout);
	return layout;
}

/** Returns the most detailed set of columns that fits. Tries shorter task names before it omits any tasks. */
function firstFitting(
	columnsFor: (naming: Naming, mostAcross: number) => Column[],
	fits: (columns: Column[]) => boolean
): Column[] | undefined {
	for (let across = 8; across >= 1; across--) {
		for (const naming of NAMINGS) {
			const columns = columnsFor(naming, across);
			if (fits(columns)) return columns;
		}
	}
	return undefined;
}

const headWidth = ([title, note]: [string, string]): number =>
	Math.max(textWidth(title, 12, 'sans', 600), textWidth(note, NOTE_PX));

function placeHead([title, note]: Column['head'], x: number, { labels }: IngressLayout): void {
	labels.push({ text: title, kind: 'head', x, y: 15 }, { text: note, kind: 'note', x, y: 16 + LINE });
}

const gateLines = ({ chain, action, port }: FirewallGate, { access }: ClusterTexts['ingress']): PlacedGate['lines'] => [
	chain || 'INPUT',
	access.verdict(action, port)
];

function gateWidth(gate: FirewallGate, texts: ClusterTexts['ingress']): number {
	const [chain, verdict] = gateLines(gate, texts);
	return Math.ceil(Math.max(80, textWidth(chain, 11, 'mono'), textWidth(verdict, NOTE_PX, 'sans', 600))) + 14;
}

function otherPort({ key, port, service, target, mode, nodes }: PublishedPort, texts: ClusterTexts['ingress']): Column {
	const name = String(port);
	const stops = nodes.map(({ machine, state, gate }): Stop => ({
		key: `${key} ${machine}`,
		machine,
		name,
		isAbsent: !isOpen(state),
		gate,
		isChosen: false,
		count: 0
	}));
	const stage: IngressStage = { kind: 'port', name: '', port, rule: mode, isService: false, stops };
	const head: Column['head'] = [texts.heads.other, `→ ${service}:${target}`];
	const box = max(stops, (stop) => stopWidth(stage, stop, name)) ?? 0;
	const byLane = groupBy(stops, ({ machine }) => machine);
	return {
		stage,
		head,
		labelOf: () => name,
		byLane,
		box,
		across: 1,
		inner: box,
		width: Math.max(box, headWidth(head)),
		reason: [],
		lead: 0
	};
}

function placeColumn(
	column: Column,
	x: number,
	lines: number,
	layout: IngressLayout,
	texts: ClusterTexts['ingress'],
	isOutside: (mark: MachineMark | undefined) => boolean
): void {
	const { stage, head, box, across, inner, lead } = column;
	const { labels } = layout;
	placeHead(head, x, layout);
	if (lead > 0) {
		const bypassed = stage.stops.find(({ gate }) => gate?.bypasses)?.gate?.bypasses;
		placeHead([texts.access.firewall, bypassed ? texts.access.bypasses(bypassed) : 'eth0'], x - lead, layout);
	}
	const barOf = barScale(stage, box);
	for (const { mark, y, height } of layout.lanes) {
		const all = column.byLane.get(mark?.machine ?? '') ?? [];
		const shown = limitItems(all, lines * across, ({ isChosen }) => isChosen);
		const middle = y + height / 2;
		const gate = lead > 0 ? all[0]?.gate : undefined;
		if (gate) {
			const at = { x: x - lead, y: Math.round(middle - GATE.height / 2) };
			layout.gates.push({ gate, lines: gateLines(gate, texts), ...at, width: lead - GATE.gap, height: GATE.height });
		}
		const top = Math.round(middle - (Math.min(lines, shown.length) * PITCH - STOP.gap) / 2);
		for (const [i, stop] of shown.entries()) {
			const at = { x: x + Math.floor(i / lines) * (box + STOP.gap), y: top + (i % lines) * PITCH };
			layout.stops.push({
				stop,
				kind: stage.kind,
				label: column.labelOf(stop),
				...at,
				width: box,
				height: STOP.height,
				bar: barOf(stop.count)
			});
		}
		if (shown.length < all.length)
			labels.push({
				text: `+${all.length - shown.length}`,
				kind: 'note',
				x: x + inner - MORE_WIDTH + 5,
				y: middle + 4
			});
		if (all.length === 0 && !isOutside(mark) && stage.isService)
			labels.push({ text: texts.noTask, kind: 'note', x: x + 2, y: middle + 4 });
	}
}

function placeLinks(view: IngressViewModel, columns: Column[], xs: number[], layout: IngressLayout): void {
	const { flight, traffic } = view;
	const placed = new Map(layout.stops.map((one) => [one.stop.key, one]));
	const middle = ({ y, height }: PlacedStop): number => y + height / 2;
	const isInRow = (one: PlacedStop, side: 1 | -1): boolean =>
		layout.stops.some(({ x, y }) => y === one.y && x === one.x + side * (one.width + STOP.gap));
	const widthOf = scaleLinear([0, max(traffic, ({ count }) => count) || 1], [1.4, 3]);
	// If another box is in the way of an outgoing link, route the link below that row of boxes.
	const yOf = (one: PlacedStop, side: 1 | -1, shift: number): number =>
		side === 1 && isInRow(one, side) ? one.y + one.height + STOP.gap / 2 : middle(one) + shift;
	const curve = line().curve(curveBumpX);
	for (const link of traffic.length <= MAX_TRAFFIC_LINKS ? traffic : []) {
		const [from, to] = [placed.get(link.from), placed.get(link.to)];
		// A link to a box further right would run along the others. That box's count shows its requests.
		if (!from || !to || isInRow(to, -1) || (from.stop.isChosen && to.stop.isChosen)) continue;
		const i = columns.findIndex(({ stage }) => stage.stops.includes(to.stop));
		const entrance = xs[i]! - columns[i]!.lead;
		const isGated = to.stop.gate !== undefined && to.stop.gate.action !== 'pass';
		const pathAt = (shift: number, endX: number): string =>
			curve([
				[from.x + from.width, yOf(from, 1, shift)],
				[xs[i - 1]! + columns[i - 1]!.inner, yOf(from, 1, shift)],
				[entrance - 14, yOf(to, -1, shift)],
				[endX, yOf(to, -1, shift)]
			])!;
		const shift = link.count > 0 && link.failures > 0 ? 5 : 0;
		if (link.count > 0 && !isGated) layout.traffic.push({ d: pathAt(-shift, to.x), width: widthOf(link.count) });
		if (link.failures > 0) {
			const failedAt = { x: (isGated ? entrance : to.x) - 8, y: yOf(to, -1, shift) };
			layout.traffic.push({ d: pathAt(shift, failedAt.x), width: 1.8, failedAt });
		}
	}
	const ends = columns.map(({ stage }) => {
		const stops = stage.stops.flatMap(({ key }) => placed.get(key) ?? []);
		return stops.find(({ stop }) => stop.isChosen) ?? stops[0];
	});
	layout.hops = (flight?.path ?? []).flatMap(({ isAnswered }, i): PlacedHop[] => {
		const [from, to] = [ends[i], ends[i + 1]];
		if (!from) return [];
		const x = xs[i + 1]!;
		const entrance = x - columns[i + 1]!.lead;
		const pointsAt = (shift: number): Xy[] => {
			const [y1, y2] = [yOf(from, 1, shift), to ? yOf(to, -1, shift) : middle(from)];
			// Also offset the request and reply curves horizontally, because otherwise they'd touch in their steep sections.
			const aside = Math.abs(shift) - shift * Math.sign(y2 - y1);
			return [
				[from.x + from.width, y1],
				[xs[i]! + columns[i]!.inner + aside, y1],
				[entrance - 16 + aside, y2],
				[endsAtGate(view, i + 1) ? entrance - 2 : to?.stop.isChosen ? to.x - 3 : x - 8, y2]
			];
		};
		const points = pointsAt(isAnswered ? -3 : 0);
		const [endX, endY] = points.at(-1)!;
		const { reason, inner } = columns[i + 1]!;
		for (const [n, text] of reason.entries())
			layout.labels.push({
				text,
				kind: 'reason',
				x: x + inner + 10,
				y: middle(to ?? from) + 4 + (n - (reason.length - 1) / 2) * LINE
			});
		return [{ d: curve(points)!, back: isAnswered ? curve(pointsAt(3))! : '', end: { x: endX, y: endY }, heading: 0 }];
	});
}
