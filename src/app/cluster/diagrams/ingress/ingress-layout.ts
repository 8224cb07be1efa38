// Lays out the Ingress diagram on the shared rows. From left to right, a row has its machine's name, its addresses and
// rules, the columns of the request, the private network, and the other tasks.
import { sum } from 'd3';
import type { IngressStage, IngressViewModel } from '../../../../core/view/ingress/ingress.ts';
import type { StillOf } from '../../../../core/view/moments/story.ts';
import type { TaskMark } from '../../../../core/view/replicas/replicas.ts';
import type { Box, Extent } from '../layout/boxes.ts';
import { labelAt, sans, widthIn, type Label } from '../layout/labels.ts';
import { framesFor, rowOf, type Frame, type FrameOptions } from '../rows/frame.ts';
import { smallTasks, type SmallTasks } from '../rows/small-tasks.ts';
import {
	placeColumn,
	planColumns,
	STRONG,
	type ColumnPlan,
	type IngressTexts,
	type PlacedGate,
	type PlacedStop
} from './columns.ts';
import { momentLayout, storyView } from './ingress-still.ts';
import { placeLinks, type Span } from './links.ts';
import { BESIDE_BOX, fitsAround, notePlans, placeNotes, rulesOf, type NotePlan } from './notes.ts';
import { placePanel, reasonOf, type PlacedPanel } from './panel-layout.ts';

/** All coordinates are absolute, except for the labels of `small`'s boxes. */
export interface IngressLayout extends Extent, ReturnType<typeof placeLinks> {
	/** The view model that is drawn. In a story, it has the finished request. */
	view: IngressViewModel;
	frame: Frame;
	panel: PlacedPanel;
	/** The clients, ports and tasks. */
	stops: PlacedStop[];
	gates: PlacedGate[];
	/** The headings, and the text in the rows. */
	labels: Label[];
	/** Why the request has failed, if its last row has room for that. */
	reason: Label[];
	small: SmallTasks;
	/** SVG path of the private network. */
	wire: string;
	/** The overlay network that a request between two services crosses. */
	overlay: Box | undefined;
	/** The lines from ports in host mode to their tasks, with the services' `order`. */
	direct: { d: string; order: number }[];
	/** The machines that a story's moment isn't about. */
	dimmed: string[];
}

export interface IngressOptions extends Pick<FrameOptions, 'width' | 'height' | 'fills' | 'aside' | 'texts'> {
	still?: StillOf<IngressViewModel> | undefined;
	/** How long ago the learner's last request ended, once it's no longer fresh. */
	age?: string | undefined;
	/** The height to keep free at the bottom of the panel, for the dial and the drop-down. */
	reserved?: number;
	/** True if the ports can be pressed. The client then always has its column, so that a request doesn't move them. */
	canSend?: boolean;
}

/** `text` separates a block of text from its neighbours, and `wire` has room for the private network's wire. */
const GAP = { text: 10, wire: 24, edge: 4 };
/** The share of the spare width that the other tasks may take beside a request. */
const SMALL_SHARE = 0.5;
/** The most width that's kept for the subject's tasks outside the columns, and the least room that can spare it. */
const SUBJECT = { most: 64, from: 480 };
const NO_CLIENT: IngressStage = { kind: 'client', name: '', port: 0, rule: '', isService: false, stops: [] };
const HEADING = sans(11.5, 600);

export function ingressLayout(present: IngressViewModel, options: IngressOptions): IngressLayout {
	const { still, age, reserved = 0, canSend = false } = options;
	const texts = options.texts.ingress;
	const shown = still ? storyView(still, options.texts) : present;
	const view = canSend && shown.stages[0]?.kind === 'port' ? { ...shown, stages: [NO_CLIENT, ...shown.stages] } : shown;
	const { flight, stages } = view;
	const touched = new Set(flight?.path.flatMap(({ from, to }) => [from.machine, to?.machine]));
	const clusters = (still?.frames ?? [view]).map(({ replicas }) => replicas);
	const frameOf = framesFor(clusters, { ...options, isNeeded: ({ mark }) => touched.has(mark.machine) });
	const frame = frameOf(clusters[still?.index ?? 0]!);

	const { x: rowX, width: rowWidth } = frame.headings;
	const left = rowX + frame.head.width + (rowWidth < 300 ? GAP.edge : GAP.text);
	const drawn = new Set(
		stages.flatMap(({ stops }) => stops.map(({ task, machine, name }) => task?.id ?? machine + name))
	);
	// Beside a request, a plain container that has no part in it would only distract.
	const isOther = ({ id, node, name, isPlain }: TaskMark): boolean =>
		!drawn.has(id) && !drawn.has(node + name) && (!isPlain || stages.length === 0);
	const room = rowX + rowWidth - GAP.edge - left;
	const forSubject = smallTasks(frame, room >= SUBJECT.from ? SUBJECT.most : 0, {
		isShown: (task) => isOther(task) && view.subject.services.includes(task.service),
		forLabels: 0
	}).width;
	const kept = forSubject && forSubject + GAP.text;
	const { notes, plan, lead, isAround, spare: free } = fit(view, frame, room - kept, texts, canSend);
	const { columns, form } = plan;

	let spare = free;
	const last = flight && rowOf(frame, flight.path.at(-1)!.to?.machine ?? flight.path.at(-1)!.from.machine);
	const first = flight && rowOf(frame, flight.path[0]!.from.machine);
	const why = flight ? reasonOf(flight, texts) : '';
	// Beyond a split, which the request never crossed, the reason would seem to be about that row's task.
	const isInside = !frame.splits.some(({ y }) => (y - (first?.y ?? y)) * (y - (last?.y ?? y)) < 0);
	const whyWidth = widthIn(why, STRONG);
	// Below the boxes, the reason takes no width, so nothing moves when a request fails.
	const isBelow =
		last !== undefined &&
		last.height >= BESIDE_BOX.row &&
		columns.every(({ stops }) => (stops.get(last)?.length ?? 0) <= 1) &&
		whyWidth + GAP.text <= plan.width - columns[0]!.width;
	const hasReason = why !== '' && last !== undefined && isInside && (isBelow || whyWidth + GAP.text <= spare);
	if (hasReason && !isBelow) spare -= whyWidth + GAP.text;
	spare += kept;
	const small = smallTasks(frame, Math.max(forSubject, (spare - GAP.text) * (stages.length > 0 ? SMALL_SHARE : 1)), {
		isShown: isOther,
		subject: view.subject,
		services: view.replicas.services,
		// Servers with a public address have their labels among their notes.
		...(Object.values(view.access).some(({ labels }) => labels.length > 0) && { forLabels: 0 })
	});
	if (small.width > 0) spare -= small.width + GAP.text;

	const spans = spread(plan, left + lead, room - lead, Math.max(0, spare));
	const placed = spans.map(({ x }, i) => placeColumn(plan, i, x, frame, texts));
	const gates = placed.flatMap((one) => one.gates);
	const panel = placePanel(view, frame, {
		texts,
		age,
		rules: still ? [] : view.ruled.map(options.texts.replicas.rulesSentence),
		reserved,
		canSend,
		hasBareCounts: !form.hasUnit,
		showsCounts: columns.some(({ hasCounts }) => hasCounts),
		namesClient: form.words === 'none',
		namesGates: gates.some(({ labels }) => labels.length < 2),
		namesRules: notes.near.width === 0
	});
	const stops = [...(panel.client ? [panel.client] : []), ...placed.flatMap((one) => one.stops)];
	const links = placeLinks(view, frame, stops, spans);

	const farX = rowX + rowWidth - Math.max(GAP.edge, small.width && small.width + GAP.text) - notes.far.width;
	const ys = [...notes.far.lines.keys()].map(({ y, height }) => y + height / 2);
	const { networks, firewall } = texts.access;
	const { network } = stages[1] ?? {};
	const overlay = network === undefined ? undefined : bandBetween(spans[0]!, spans[1]!, frame);
	// A bare name wouldn't read as a network's, so its heading may begin left of the band.
	const networkNames = network ? texts.overlay(network) : [];
	const headings: Heading[] = [
		{ x: left, wordings: notes.far.width > 0 && notes.near.width > 0 ? [networks.public] : [] },
		...spans.flatMap(({ entrance, x }, i) => [
			{
				x: Math.min(overlay?.x ?? 0, entrance - 3 * GAP.edge - widthIn(networkNames[1] ?? '', HEADING)),
				wordings: i === 1 ? networkNames : []
			},
			{ x: entrance, wordings: x - entrance > widthIn(firewall, HEADING) ? [firewall] : [] },
			{ x, wordings: wordingsOf(stages[i]!, texts) }
		]),
		{ x: farX, wordings: notes.far.width > 0 ? [networks.private] : [] },
		{ x: rowX + rowWidth - small.width, wordings: small.boxes.length > 0 && stages.length > 0 ? texts.others : [] }
	];
	const layout: IngressLayout = {
		width: frame.width,
		height: frame.height + panel.height - frame.panel.height,
		view,
		frame,
		panel,
		stops,
		gates,
		labels: [
			...placeHeadings(headings, frame),
			...placeNotes(notes.near, left, isAround),
			...placed.flatMap(({ labels }) => labels),
			...placeNotes(notes.far, farX)
		],
		reason:
			hasReason && links.hops.at(-1)?.endsAt !== 'gate'
				? [reasonLabel(why, last, spans, isBelow ? spans[flight!.path.length] : undefined)]
				: [],
		small,
		wire: ys.map((y) => `M${farX - 12} ${ys[0]}V${y}h8`).join(''),
		overlay,
		direct: still ? [] : directLines(stages, stops),
		dimmed: [],
		...links
	};
	return still ? momentLayout(layout, still.moments[still.index]!) : layout;
}

/**
 * Spreads the columns over the `spare` px. A column between two others keeps a fixed share of `room` while its gaps
 * allow that, so that a port stays under the pointer when its neighbours grow.
 */
function spread({ columns, form }: ColumnPlan, left: number, room: number, spare: number): Span[] {
	const last = columns.length - 1;
	const forGaps = spare - Math.min(GAP.text - GAP.edge, spare / 8);
	let earliest = left;
	return columns.map(({ lead, width }, i): Span => {
		const packed = left + lead + sum(columns.slice(0, i), (one) => one.lead + one.width + form.gap);
		const even = packed + (i && (i * forGaps) / last);
		const fixed = Math.max(earliest + lead, left + (i * room) / (last + 0.5));
		const x = Math.floor(i === last ? even : Math.min(even, fixed));
		earliest = x + width + form.gap;
		return { entrance: x - lead, x, right: x + width };
	});
}

/** Places a failure's reason in its row: below the column `under`, or else after the last column. */
function reasonLabel(why: string, row: Box, spans: readonly Span[], under: Span | undefined): Label {
	const [{ right }, middle] = [spans.at(-1)!, row.y + row.height / 2];
	if (!under) return labelAt(why, right + GAP.text, middle, STRONG, 'bad');
	const x = Math.min(under.x, right - widthIn(why, STRONG));
	return { ...labelAt(why, x, middle + BESIDE_BOX.offset, STRONG, 'bad'), ground: 'halo' };
}

function bandBetween(left: Span, right: Span, { rows }: Frame): Box {
	const [first, last] = [rows[0]!, rows.at(-1)!];
	const [x, y] = [left.right + GAP.edge, first.y + 2];
	return { x, y, width: Math.max(0, right.entrance - GAP.edge - x), height: last.y + last.height - 2 - y };
}

function directLines(stages: readonly IngressStage[], stops: readonly PlacedStop[]): IngressLayout['direct'] {
	return stops.flatMap((port) => {
		if (port.kind !== 'port' || stages[port.stage]!.rule !== 'host' || port.stop.isAbsent || port.stop.isChosen)
			return [];
		const task = stops.find(({ stage, stop }) => stage === port.stage + 1 && stop.machine === port.stop.machine);
		if (!task?.stop.task) return [];
		const d = `M${port.x + port.width} ${port.y + port.height / 2}L${task.x} ${task.y + task.height / 2}`;
		return { d, order: task.stop.task.order };
	});
}

/**
 * Shares `room` px between the notes and the columns. Plain addresses only get what the columns leave. Rules and public
 * addresses may cost a client its status, but no gate its words, and no task its name or count.
 * @returns `lead` is the width of the notes before the first column, and `spare` the width that's left. With `isAround`,
 * the notes stand above and below the clients instead.
 */
function fit(
	view: IngressViewModel,
	frame: Frame,
	room: number,
	texts: IngressTexts,
	canSend: boolean
): { notes: NotePlan; plan: ColumnPlan; lead: number; isAround: boolean; spare: number } {
	const clients = view.stages[0]?.kind === 'client' ? view.stages[0].stops : undefined;
	const isOnePerRow = new Set(clients?.map(({ machine }) => machine)).size === clients?.length;
	const tries = notePlans(view, frame, texts).map((notes) => {
		const near = notes.near.width && notes.near.width + GAP.text;
		// A client whose row has no notes, such as the learner's laptop, shares their column.
		const isApart = !canSend && clients?.every(({ machine }) => !notes.near.lines.has(rowOf(frame, machine)!));
		const isAround = !isApart && isOnePerRow && fitsAround(notes.near);
		const isShared = isApart || isAround;
		const lead = isShared ? 0 : near;
		const own = room - lead - (notes.far.width && notes.far.width + GAP.wire);
		const plan = planColumns(view, frame, {
			room: own,
			first: isShared ? near && near - GAP.edge : 0,
			texts,
			canSend
		});
		return { notes, plan, lead, isAround, spare: own - plan.width };
	});
	const bare = tries.at(-1)!;
	const isTopic = Object.values(view.access).some(({ cards }) =>
		cards.some((card) => card.network === 'public' || rulesOf(card, texts).length > 0)
	);
	const hasGates = bare.plan.form.words === 'all' && bare.plan.columns.some(({ lead }) => lead > 0);
	const keepsEnough = ({ form, isComplete }: ColumnPlan): boolean =>
		isTopic
			? form.words === 'all' || (form.words === 'some' && !hasGates)
			: form.words === 'all' && form.naming === bare.plan.form.naming && isComplete === bare.plan.isComplete;
	return tries.find(({ plan, spare }) => spare >= 0 && keepsEnough(plan)) ?? bare;
}

/** A column's heading, with its wordings from longest to shortest. */
interface Heading {
	x: number;
	wordings: string[];
}

function wordingsOf({ kind, name, port, rule, image, stops }: IngressStage, texts: IngressTexts): string[] {
	if (kind === 'client') return [];
	const [title, note] =
		kind === 'port'
			? [
					texts.heads.port,
					rule === '' && stops.some(({ doubt }) => doubt === 'unpublished')
						? texts.table.portState.unpublished
						: texts.rules[rule]
				]
			: [name, image ? texts.container(image) : port > 0 ? texts.onPort(port) : ''];
	return [`${title} · ${note}`, kind === 'port' ? note : title, title].filter((_, i) => note !== '' || i === 2);
}

/** Gives each heading the longest wording that ends before the next heading. */
function placeHeadings(all: readonly Heading[], { headings: band }: Frame): Label[] {
	// A heading that would stick out on the right moves left.
	const shown = (band.height > 0 ? all : [])
		.filter(({ wordings }) => wordings.length > 0)
		.map(({ x, wordings }) => ({ x: Math.min(x, band.x + band.width - widthIn(wordings.at(-1)!, HEADING)), wordings }))
		.filter(({ x }, i, moved) => x > (moved[i - 1]?.x ?? band.x));
	return shown.flatMap(({ x, wordings }, i) => {
		const room = (shown[i + 1] ? shown[i + 1]!.x - GAP.edge * 2 : band.x + band.width) - x;
		const text = wordings.find((one) => widthIn(one, HEADING) <= room);
		return text ? labelAt(text, x, band.y + band.height / 2 - 1, HEADING, 'quiet') : [];
	});
}
