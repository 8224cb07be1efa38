import { curveBumpX, line, linkHorizontal, max, scaleLinear, sum } from 'd3';
import { groupBy } from '../../../../core/view/group-by.ts';
import {
	isOpen,
	type IngressViewModel,
	type PublishedPort,
	type Stage,
	type Stop
} from '../../../../core/view/ingress.ts';
import type { MachineMark } from '../../../../core/view/machine-mark.ts';
import type { Words } from '../../../../languages/en/cluster.ts';
import type { Extent } from '../layout/boxes.ts';
import { textWidth, wrap } from '../layout/text.ts';
import {
	barScale,
	clientLabel,
	headOf,
	LINE,
	NOTE_PX,
	some,
	STOP,
	stopWidth,
	type PlacedHop,
	type PlacedStop,
	type Places
} from './places.ts';

const MARGIN = 12;
const HEADS = 36;
const GAP = { least: 36, most: 150, other: 14, lanes: 3 };
const LANE = { least: 30, most: 52 };
const PITCH = STOP.height + STOP.gap;
/** Tasks above each other on one machine. */
const MOST_LINES = 8;
const MORE_WIDTH = 32;
const REASON_WIDTH = 104;
/** With more links than this, they'd hide the request in view. */
const MOST_TRAFFIC = 30;
/** Where a machine's name begins in its lane. */
export const NAME_X = 30;

type Naming = (stop: Stop) => string;
type Xy = [number, number];

/** From the longest to the shortest. The service's name is above them anyway. */
const NAMINGS: readonly Naming[] = [
	({ name }) => name,
	({ name, task }) => task?.shortName ?? name,
	({ name, task }) => (task ? (task.slot > 0 ? `#${task.slot}` : '') : name)
];

interface Column {
	stage: Stage;
	head: [string, string];
	labelOf: Naming;
	byLane: Map<string, Stop[]>;
	/** The width of a stop, and how many are side by side. */
	box: number;
	across: number;
	/** Of the stops; and with the head and a failure's reason. */
	inner: number;
	width: number;
	reason: string[];
}

/**
 * A lane for each machine and a column for each stage, so a request changes lanes when it changes machines.
 * @returns undefined if the room is too narrow for that
 */
export function inLanes(
	view: IngressViewModel,
	rows: readonly MachineMark[],
	room: Extent,
	words: Words['ingress']
): Places | undefined {
	const known = new Set(view.rows.map(({ machine }) => machine));
	const laneOf = ({ machine }: Pick<Stop, 'machine'>): string => (known.has(machine) ? machine : '');
	const hasOutside = view.stages.some(({ stops }) => stops.some((stop) => laneOf(stop) === ''));
	const marks = [...(hasOutside ? [undefined] : []), ...rows];
	const names = max(rows, ({ machine, address }) =>
		Math.max(textWidth(machine, 12, 'mono'), textWidth(address, 11, 'mono'))
	);
	const left = MARGIN + NAME_X + (names ?? 50) + 18;
	const free = room.width - left - MARGIN - 8;
	const grouped = view.stages.map(({ stops }) => groupBy(stops, laneOf));
	const fullest = marks.map((mark) => max(grouped, (byLane) => byLane.get(mark?.machine ?? '')?.length) ?? 1);
	const heightsFor = (lines: number): number[] =>
		fullest.map((n) => Math.max(LANE.least, Math.min(n, lines) * PITCH + 3));
	const spareFor = (lines: number): number =>
		room.height - HEADS - sum(heightsFor(lines)) - marks.length * GAP.lanes - 4;
	let lines = MOST_LINES;
	while (lines > 1 && spareFor(lines) < 0) lines--;

	const columnsFor = (naming: Naming, mostAcross: number): Column[] =>
		view.stages.map((stage, i) => {
			const { flight } = view;
			const labelOf = stage.kind === 'client' ? () => clientLabel(flight!, words) : naming;
			const byLane = grouped[i]!;
			const needed = Math.ceil((max(marks, (mark) => byLane.get(mark?.machine ?? '')?.length) ?? 1) / lines);
			const across = Math.min(needed, mostAcross);
			const box = max(stage.stops, (stop) => stopWidth(stage, stop, labelOf(stop))) ?? 60;
			const inner = across * (box + STOP.gap) - STOP.gap + (across < needed ? MORE_WIDTH : 0);
			const reason =
				flight?.failure && i === flight.path.length
					? wrap(words.reasons[flight.failure], REASON_WIDTH, 12, 'sans', 600)
					: [];
			const head = headOf(stage, words);
			// A head may reach into the gap behind it.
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
				width: Math.max(inner + beside, headWidth(head) - overhang)
			};
		});
	const widthOf = (columns: Column[]): number => sum(columns, ({ width }) => width) + (columns.length - 1) * GAP.least;
	const columns = firstFitting(columnsFor, (tried) => widthOf(tried) <= free);
	if (!columns) return undefined;

	const others = view.ports
		.filter(
			({ port }) =>
				!view.stages.some((stage) => stage.kind === 'port' && stage.rule !== 'container' && stage.port === port)
		)
		.map((port) => otherPort(port, words));
	let spare = free - widthOf(columns);
	const beside = others.filter(({ width }) => width + GAP.other <= spare && (spare -= width + GAP.other) >= 0);
	const gap = Math.min(GAP.most, GAP.least + spare / columns.length);

	const places: Places = {
		width: room.width,
		height: HEADS,
		lanes: [],
		stops: [],
		labels: [],
		traffic: [],
		hops: [],
		hasHiddenPorts: beside.length < others.length
	};
	const air = Math.max(0, Math.floor(spareFor(lines) / marks.length));
	for (const [i, least] of heightsFor(lines).entries()) {
		const height = marks[i] ? Math.min(least + air, Math.max(LANE.most, least + 6)) : least;
		places.lanes.push({ mark: marks[i], x: MARGIN, y: places.height, width: room.width - 2 * MARGIN, height });
		places.height += height + GAP.lanes;
	}
	places.height += 4;
	const xs = columns.map((_, i) => Math.round(left + sum(columns.slice(0, i), ({ width }) => width + gap)));
	for (const [i, column] of columns.entries()) placeColumn(column, xs[i]!, lines, places, words);
	for (const [i, column] of beside.entries())
		placeColumn(
			column,
			left + free + GAP.other - sum(beside.slice(i), ({ width }) => width + GAP.other),
			1,
			places,
			words
		);
	placeLinks(view, columns, xs, places);
	return places;
}

/** Names get shorter before any task is left out. */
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

function otherPort({ key, port, service, target, mode, nodes }: PublishedPort, words: Words['ingress']): Column {
	const name = String(port);
	const stops = nodes.map(({ machine, state }): Stop => ({
		key: `${key} ${machine}`,
		machine,
		name,
		isAbsent: !isOpen(state),
		isChosen: false,
		count: 0
	}));
	const stage: Stage = { kind: 'port', name: '', port, rule: mode, isService: false, stops };
	const head: Column['head'] = [words.heads.other, `→ ${service}:${target}`];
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
		reason: []
	};
}

function placeColumn(column: Column, x: number, lines: number, places: Places, words: Words['ingress']): void {
	const { stage, head, box, across, inner } = column;
	const { labels } = places;
	labels.push({ text: head[0], kind: 'head', x, y: 15 }, { text: head[1], kind: 'note', x, y: 16 + LINE });
	const barOf = barScale(stage, box);
	for (const { mark, y, height } of places.lanes) {
		const all = column.byLane.get(mark?.machine ?? '') ?? [];
		const shown = some(all, lines * across, ({ isChosen }) => isChosen);
		const middle = y + height / 2;
		const top = Math.round(middle - (Math.min(lines, shown.length) * PITCH - STOP.gap) / 2);
		for (const [i, stop] of shown.entries()) {
			const at = { x: x + Math.floor(i / lines) * (box + STOP.gap), y: top + (i % lines) * PITCH };
			places.stops.push({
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
		if (all.length === 0 && mark && stage.isService)
			labels.push({ text: words.noTask, kind: 'note', x: x + 2, y: middle + 4 });
	}
}

function placeLinks({ flight, traffic }: IngressViewModel, columns: Column[], xs: number[], places: Places): void {
	const placed = new Map(places.stops.map((one) => [one.stop.key, one]));
	const middle = ({ y, height }: PlacedStop): number => y + height / 2;
	const isInRow = (one: PlacedStop, side: 1 | -1): boolean =>
		places.stops.some(({ x, y }) => y === one.y && x === one.x + side * (one.width + STOP.gap));
	const widthOf = scaleLinear([0, max(traffic, ({ count }) => count) ?? 1], [0, 4]);
	if (traffic.length <= MOST_TRAFFIC && columns.every(({ across }) => across === 1)) {
		for (const link of traffic) {
			const [from, to] = [placed.get(link.from), placed.get(link.to)];
			if (!from || !to || (from.stop.isChosen && to.stop.isChosen)) continue;
			const d = linkHorizontal()({ source: [from.x + from.width, middle(from)], target: [to.x, middle(to)] })!;
			places.traffic.push({ d, width: widthOf(link.count) });
		}
	}
	const ends = columns.map(({ stage }) => {
		const stops = stage.stops.flatMap(({ key }) => placed.get(key) ?? []);
		return stops.find(({ stop }) => stop.isChosen) ?? stops[0];
	});
	const curve = line().curve(curveBumpX);
	places.hops = (flight?.path ?? []).flatMap(({ isAnswered }, i): PlacedHop[] => {
		const [from, to] = [ends[i], ends[i + 1]];
		if (!from) return [];
		// To get past its neighbours, a link runs below them.
		const yOf = (one: PlacedStop, side: 1 | -1, shift: number): number =>
			isInRow(one, side) ? one.y + one.height + STOP.gap / 2 : middle(one) + shift;
		const x = xs[i + 1]!;
		const pointsAt = (shift: number): Xy[] => {
			const [y1, y2] = [yOf(from, 1, shift), to ? yOf(to, -1, shift) : middle(from)];
			// Two curves that only differ in height would touch where they're steep.
			const aside = Math.abs(shift) - shift * Math.sign(y2 - y1);
			return [
				[from.x + from.width, y1],
				[xs[i]! + columns[i]!.inner + aside, y1],
				[x - 16 + aside, y2],
				[to?.stop.isChosen ? to.x - 3 : x - 8, y2]
			];
		};
		const points = pointsAt(isAnswered ? -3 : 0);
		const [endX, endY] = points.at(-1)!;
		const { reason, inner } = columns[i + 1]!;
		for (const [n, text] of reason.entries())
			places.labels.push({
				text,
				kind: 'reason',
				x: x + inner + 10,
				y: middle(to ?? from) + 4 + (n - (reason.length - 1) / 2) * LINE
			});
		return [{ d: curve(points)!, back: isAnswered ? curve(pointsAt(3))! : '', end: { x: endX, y: endY }, heading: 0 }];
	});
}
