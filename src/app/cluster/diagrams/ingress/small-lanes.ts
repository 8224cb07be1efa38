import { linkHorizontal, max } from 'd3';
import { groupBy } from '../../../../core/view/group-by.ts';
import type { IngressViewModel, IngressStage, Stop } from '../../../../core/view/ingress/ingress.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import { inRowOrder, ROW_HEADS } from '../glyphs/machine-row.ts';
import type { Extent } from '../layout/boxes.ts';
import { firstThatFits, textWidth } from '../layout/text.ts';
import {
	clientLabel,
	countText,
	tagWidth,
	inLinkOrder,
	limitItems,
	LINE,
	reasonOf,
	type IngressLayout,
	type PlacedStop
} from './ingress-layout.ts';
import { NAMINGS } from './lanes.ts';

const LABEL_PX = 11;
const MARGIN = 8;
const LANE = { least: 19, most: 40, gap: 2 };
/** `entry` has room for the arrow that leads into a port, and `link` for the curves between the two columns. */
const GAP = { entry: 20, link: 30, tasks: 3 };
const MORE_WIDTH = 22;
/** The client's box, and the line above the lanes that it stands in. */
const CLIENT = { height: 18, line: 23 };

const boxWidth = (label: string): number => Math.ceil(textWidth(label, LABEL_PX, 'mono')) + 10;

/**
 * Lays out the Ingress thumbnail, with one lane per machine for its port and its tasks.
 * @param isMain true if no larger diagram is beside it. It then also has the client, the service and the tasks' counts.
 * @returns the layout, or undefined if it doesn't fit, or if the request has further stops, such as a proxy
 */
export function smallLaneLayout(
	view: IngressViewModel,
	space: Extent,
	texts: ClusterTexts['ingress'],
	isMain = false
): IngressLayout | undefined {
	const { flight } = view;
	const [ports, tasks, ...further] = view.stages.filter(({ kind }) => kind !== 'client');
	if (ports?.kind !== 'port' || tasks?.kind === 'port' || further.length > 0) return undefined;
	const stops = [...ports.stops, ...(tasks?.stops ?? [])];
	const touched = new Set(stops.filter(({ isChosen }) => isChosen).map(({ machine }) => machine));
	const all = inRowOrder(view.rows, ({ machine }) => view.access[machine]?.isOutside ?? false).filter(({ machine }) =>
		stops.some((stop) => stop.machine === machine)
	);
	const reason = flight?.failure
		? firstThatFits(
				[reasonOf(flight, texts), texts.reasons[flight.failure]],
				space.width - 2 * MARGIN - 30,
				12,
				'sans',
				600
			)
		: '';
	const fitting = (room: number): number => Math.floor(room / LANE.least);
	const top = 2 + (isMain ? CLIENT.line : 0);
	const free = space.height - top - 2;
	const room = free - (reason || all.length > fitting(free) ? LINE + 2 : 0);
	const rows = limitItems(all, fitting(room), ({ machine }) => touched.has(machine));
	const pitch = Math.min(LANE.most, Math.floor(room / rows.length));
	const head = ROW_HEADS[pitch - LANE.gap >= 20 ? 'medium' : 'small'];
	const portX =
		MARGIN + head.x + Math.ceil(max(rows, ({ machine }) => textWidth(machine, head.px, 'mono')) ?? 0) + GAP.entry;
	const portWidth = boxWidth(String(ports.port));
	const right = space.width - MARGIN - 4;
	const byLane = groupBy(tasks?.stops ?? [], ({ machine }) => machine);
	const column = taskColumn([...byLane.values()], right - portX - portWidth - GAP.link, isMain);
	if (
		rows.length === 0 ||
		pitch < LANE.least ||
		!column ||
		[...touched].some((name) => !rows.some(({ machine }) => machine === name))
	)
		return undefined;

	const layout: IngressLayout = {
		width: space.width,
		height: top + rows.length * pitch,
		lanes: [],
		gates: [],
		stops: [],
		labels: [],
		traffic: [],
		hops: [],
		hasHiddenPorts: false,
		isSmall: true
	};
	const taskX = Math.min(right - column.width, portX + portWidth + 4 * GAP.link);
	const height = Math.min(20, pitch - LANE.gap - 3);
	for (const [i, mark] of rows.entries()) {
		const lane = { x: MARGIN, y: top + i * pitch, width: space.width - 2 * MARGIN, height: pitch - LANE.gap };
		layout.lanes.push({ ...lane, mark, head, texts: { near: [], far: [] }, farX: 0 });
		const y = lane.y + (lane.height - height) / 2;
		const put = (stop: Stop, kind: IngressStage['kind'], label: string, x: number, width: number): number =>
			layout.stops.push({ stop, kind, label, x, y, width, height, bar: 0 });
		const port = ports.stops.find(({ machine }) => machine === mark.machine);
		if (port) put(port, 'port', port.name, portX, portWidth);
		const own = inLinkOrder(byLane.get(mark.machine) ?? [], view);
		for (const [n, stop] of own.slice(0, column.across).entries())
			put(stop, 'tasks', column.labelOf(stop), taskX + n * (column.box + GAP.tasks), column.box);
		if (own.length > column.across)
			layout.labels.push({
				text: `+${own.length - column.across}`,
				kind: 'note',
				x: taskX + column.width - MORE_WIDTH + 2,
				y: y + height / 2 + 4
			});
	}
	if (reason || rows.length < all.length) {
		const y = (layout.height += LINE + 2) - 4;
		if (rows.length < all.length)
			layout.labels.push({ text: `+${all.length - rows.length}`, kind: 'note', x: MARGIN + 4, y });
		if (reason) layout.labels.push({ text: reason, kind: 'reason', x: MARGIN + 30, y });
	}
	if (isMain) placeHead(view, { portX, taskX }, layout, texts);
	placeLinks(view, taskX, layout);
	return layout;
}

/** Puts the client above the way into the ports, and the service's name above its tasks. */
function placeHead(
	{ flight, stages }: IngressViewModel,
	{ portX, taskX }: { portX: number; taskX: number },
	layout: IngressLayout,
	texts: ClusterTexts['ingress']
): void {
	const stop = stages.find(({ kind }) => kind === 'client')?.stops.find(({ isChosen }) => isChosen);
	let x = taskX;
	if (flight && stop) {
		const label = clientLabel(flight, texts);
		const width = boxWidth(label) + 6;
		const left = Math.max(MARGIN, portX - GAP.entry - width / 2);
		layout.stops.push({ stop, kind: 'client', label, x: left, y: 3, width, height: CLIENT.height, bar: 0 });
		x = Math.max(x, left + width + MARGIN);
	}
	const name = stages.find(({ kind }) => kind === 'tasks')?.name ?? '';
	const text = firstThatFits([name], layout.width - MARGIN - x, 12, 'sans', 600);
	layout.labels.push({ text, kind: 'head', x, y: CLIENT.height - 1 });
}

interface TaskColumn {
	labelOf: (stop: Stop) => string;
	/** Width of one task's box, and of the whole column, in px. */
	box: number;
	width: number;
	/** The number of boxes side by side. */
	across: number;
}

/** Returns the column that shows the most tasks within `room` px, with the longest names that allow it. */
function taskColumn(lanes: readonly Stop[][], room: number, hasCounts: boolean): TaskColumn | undefined {
	const fullest = max(lanes, ({ length }) => length) ?? 1;
	for (let across = Math.min(fullest, 8); across >= 1; across--) {
		for (const nameOf of NAMINGS) {
			const labelOf = (stop: Stop): string => `${nameOf(stop)} ${hasCounts ? countText(stop) : ''}`.trim();
			const box = max(lanes.flat(), (stop) => boxWidth(labelOf(stop)) + (stop.tag ? tagWidth(stop.tag) : 0)) ?? 0;
			const width = across * (box + GAP.tasks) - GAP.tasks + (across < fullest ? MORE_WIDTH : 0);
			if (width <= room) return { labelOf, box, width, across };
		}
	}
	return undefined;
}

function placeLinks({ flight, traffic }: IngressViewModel, taskX: number, layout: IngressLayout): void {
	const middle = ({ y, height }: PlacedStop): number => y + height / 2;
	const link = (from: PlacedStop, x: number, y: number): string =>
		linkHorizontal()({ source: [from.x + from.width, middle(from)], target: [x, y] })!;
	const placed = new Map(layout.stops.map((one) => [one.stop.key, one]));
	for (const one of traffic) {
		const [from, to] = [placed.get(one.from), placed.get(one.to)];
		if (from && to?.x === taskX && one.count > 0 && !(from.stop.isChosen && to.stop.isChosen))
			layout.traffic.push({ d: link(from, taskX, middle(to)), width: 1.4 });
	}
	const [client, port, task] = ['client', 'port', 'tasks'].map((kind) =>
		layout.stops.find((one) => one.kind === kind && one.stop.isChosen)
	);
	if (!flight || !port) return;
	const entry = { x: port.x - 3, y: middle(port) };
	const descent = client ? `${client.y + client.height}V` : '';
	layout.hops.push({
		d: `M${port.x - GAP.entry + 4} ${descent}${entry.y}H${entry.x}`,
		back: '',
		end: entry,
		heading: 0
	});
	if (flight.path.length === 1) return;
	const end = { x: taskX - 3, y: middle(task ?? port) };
	layout.hops.push({ d: `${link(port, end.x - 7, end.y)}h7`, back: '', end, heading: 0 });
}
