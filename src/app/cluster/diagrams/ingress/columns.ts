// Lays out a request's stages as columns across the machines' rows: its client, a port, and the tasks behind it.
import { max, sum } from 'd3';
import type { FirewallGate } from '../../../../core/view/ingress/access.ts';
import type { IngressStage, IngressViewModel, Stop } from '../../../../core/view/ingress/ingress.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Box } from '../layout/boxes.ts';
import { labelAt, mono, sans, widthIn, type Font, type Label } from '../layout/labels.ts';
import { rowOf, type Frame, type FrameRow } from '../rows/frame.ts';

export type IngressTexts = ClusterTexts['ingress'];

/** How much the columns say. */
interface Form {
	/** True for larger boxes and names. It's only for rows in which all boxes fit above each other. */
	isLarge?: true;
	/** What a task's box says. With 'cell', it says nothing, and neither does a port's. */
	naming: 'name' | 'short' | 'slot' | 'cell';
	/** True if boxes have their counts, or a story's tag. */
	hasCounts: boolean;
	/** True if a count says what it counts. */
	hasUnit?: true;
	/** With 'some', a gate is a bar and a client has no status. With 'none', a client is a dot. */
	words: 'all' | 'some' | 'none';
	/** The least gap between two columns, in px. */
	gap: number;
}

/** From roomiest to densest. */
const FORMS: readonly Form[] = [
	{ isLarge: true, naming: 'name', hasCounts: true, hasUnit: true, words: 'all', gap: 60 },
	{ isLarge: true, naming: 'name', hasCounts: true, words: 'all', gap: 44 },
	{ naming: 'name', hasCounts: true, hasUnit: true, words: 'all', gap: 44 },
	{ naming: 'name', hasCounts: true, words: 'all', gap: 36 },
	{ naming: 'short', hasCounts: true, words: 'all', gap: 26 },
	{ naming: 'short', hasCounts: true, words: 'some', gap: 22 },
	{ naming: 'short', hasCounts: true, words: 'none', gap: 16 },
	{ naming: 'short', hasCounts: false, words: 'none', gap: 11 },
	{ naming: 'short', hasCounts: false, words: 'none', gap: 7 },
	{ naming: 'slot', hasCounts: true, words: 'none', gap: 16 },
	{ naming: 'slot', hasCounts: false, words: 'none', gap: 11 },
	{ naming: 'cell', hasCounts: false, words: 'none', gap: 9 }
];

export interface Column {
	stage: IngressStage;
	/** The stops in each row, with the one on the request's path first if they don't all fit above each other. */
	stops: Map<FrameRow, Stop[]>;
	/** The width of one box, and the number of boxes side by side. */
	box: number;
	across: number;
	/** The width of the boxes, with the number of those that don't fit. */
	width: number;
	/** The room for the firewall, to the left of `width`. */
	lead: number;
	hasCounts: boolean;
}

export interface ColumnPlan {
	form: Form;
	columns: Column[];
	/** The width of all columns with their least gaps. */
	width: number;
	/** True if every task has a box. */
	isComplete: boolean;
}

export interface PlacedStop extends Box {
	stop: Stop;
	/** The index of the stop's stage. */
	stage: number;
	kind: IngressStage['kind'];
	/** The stop's name, followed by its version, its count and its container's ID. */
	labels: Label[];
	tag?: (Box & { label: Label }) | undefined;
	isDimmed?: boolean;
}

export interface PlacedGate extends Box {
	gate: FirewallGate;
	labels: Label[];
}

export const NAME = mono(11);
export const NOTE = sans(11);
export const STRONG = sans(11, 600);
export const LINE = 13;
const ID = mono(11, 500);
/** `withId` is the least size of a box whose second line has a container's ID. */
const BOX = { gap: 3, cell: 10, withId: { width: 94, height: 29 } };
/** `afterBar` is a task's left inset. */
interface Size {
	name: Font;
	note: Font;
	height: number;
	inset: number;
	afterBar: number;
}
const USUAL: Size = { name: NAME, note: NOTE, height: 20, inset: 5, afterBar: 8 };
const LARGE: Size = { name: mono(14), note: sans(12), height: 30, inset: 7, afterBar: 10 };
/** A large box shrinks to `least` if its row is full, and grows to `withId` for a second line. */
const LARGE_HEIGHT = { least: 22, withId: 35 };
const GATE = { height: 30, bar: 5, gap: 10 };
/** The width of the box for curl with its status, without it, and as a dot. */
const CURL_WIDTH = { large: 118, all: 95, some: 40, none: BOX.cell };
const MAX_ACROSS = 8;
/** In a narrower diagram, a task's name matters more than a story's tag. */
const TAGS_FROM = 400;

const sizeOf = ({ isLarge }: Form): Size => (isLarge ? LARGE : USUAL);
const heightIn = (row: Box): number => Math.min(USUAL.height, row.height - 2);
/** Returns the greatest height of `count` large boxes above each other. */
const largeHeightIn = (row: Box, count: number, most = LARGE.height): number =>
	Math.min(most, Math.floor((row.height - BOX.gap) / count) - BOX.gap);
const linesIn = (row: Box): number => Math.floor((row.height - 2 + BOX.gap) / (heightIn(row) + BOX.gap));
const countOf = (count: number, { hasUnit }: Form, texts: IngressTexts): string =>
	count === 0 ? '' : hasUnit ? texts.served(count) : `×${count}`;
const versionOf = ({ task }: Stop, { naming, hasCounts }: Form, texts: IngressTexts): string =>
	task && hasCounts && naming !== 'slot' ? texts.version(task) : '';
const tagWidth = (tag: string): number => widthIn(tag, STRONG) + 8;

function nameOf(
	{ name, task, request, doubt }: Stop,
	kind: IngressStage['kind'],
	form: Form,
	texts: IngressTexts
): string {
	if (request) return { all: texts.reply(request), some: texts.client(request), none: '' }[form.words];
	if (doubt === 'asked' && form.naming !== 'cell') return `${name}?`;
	if (form.naming === 'name' || (kind === 'port' && form.naming !== 'cell')) return name;
	if (form.naming === 'short') return task?.shortName ?? name;
	return form.naming === 'slot' && task?.slot ? `#${task.slot}` : '';
}

/** Returns a gate's chain and verdict, as far as its row has room for them. */
function gateLines({ chain, action, port }: FirewallGate, row: Box, form: Form, texts: IngressTexts): string[] {
	if (form.words !== 'all') return [];
	return [chain || 'INPUT', texts.access.verdict(action, port)].slice(row.height < GATE.height ? 1 : 0);
}

/**
 * Returns the columns for `room` px. Tasks keep their names if at least the one on the request's path can.
 * @param first the least width of the first column
 * @param canSend true if the ports can be pressed. The client's column then always has room for curl.
 */
export function planColumns(
	view: IngressViewModel,
	frame: Frame,
	{ room, first, texts, canSend }: { room: number; first: number; texts: IngressTexts; canSend: boolean }
): ColumnPlan {
	const lines = linesIn(frame.rows[0]!);
	const targets = new Set(view.traffic.map(({ to }) => to));
	const rank = ({ key, isChosen }: Stop): number => (isChosen ? 0 : targets.has(key) ? 1 : 2);
	const grouped = view.stages.map(({ stops }) =>
		[...Map.groupBy(stops, ({ machine }) => machine)].flatMap(([machine, own]): [FrameRow, Stop[]][] => {
			const row = rowOf(frame, machine);
			return row ? [[row, own.length > lines ? own.toSorted((a, b) => rank(a) - rank(b)) : own]] : [];
		})
	);
	const fullest = grouped.map((rows) => max(rows, ([, own]) => own.length) ?? 0);

	const planFor = (form: Form, mostAcross: number): ColumnPlan => {
		const size = sizeOf(form);
		const columns = view.stages.map((stage, i): Column => {
			const across = Math.min(Math.ceil(fullest[i]! / lines), mostAcross);
			const stops = grouped[i]!.flatMap(([, own]) => own.slice(0, across * lines));
			const hasCounts = form.hasCounts && stage.kind === 'tasks';
			// In a roomy form, a task has room for a count from the start, so the first requests move nothing.
			const least = form.words === 'all' && stage.kind === 'tasks' ? countOf(10, form, texts) : '';
			const widthOf = (stop: Stop): number => {
				const version = widthIn(versionOf(stop, form, texts), ID);
				const name = widthIn(nameOf(stop, stage.kind, form, texts), size.name) + (version && version + size.inset);
				const count = Math.max(widthIn(least, size.note), widthIn(countOf(stop.count, form, texts), size.note));
				const extra = !hasCounts ? 0 : stop.tag ? tagWidth(stop.tag) : count && count + size.inset;
				return name + extra > 0
					? name + extra + size.inset + (stage.kind === 'port' ? size.inset : size.afterBar)
					: BOX.cell;
			};
			const forId = form.isLarge && stage.kind === 'tasks' && stops.length > 0 ? BOX.withId.width : 0;
			const box = Math.max(forId, max(stops, widthOf) ?? 0);
			// A client that's waiting has room for its status, so that the answer moves nothing.
			const isExpected = canSend || stops.some(({ request }) => request?.isWaiting && request.by === 'command');
			const usual = isExpected && stage.kind === 'client' ? CURL_WIDTH[form.isLarge ? 'large' : form.words] : 0;
			const hidden = fullest[i]! - across * lines;
			const more = hidden > 0 && form.naming !== 'cell' ? widthIn(`+${hidden}`, NOTE) + BOX.gap : 0;
			const words = stops.flatMap(({ gate }) => (gate ? gateLines(gate, frame.rows[0]!, form, texts) : []));
			const gate = max(words, (text) => widthIn(text, STRONG) + 2 * USUAL.inset) ?? GATE.bar;
			return {
				stage,
				stops: new Map(grouped[i]),
				box,
				across,
				width: Math.max(i === 0 ? first : 0, usual, across * (box + BOX.gap) - BOX.gap + more),
				lead: stops.some((stop) => stop.gate) ? gate + (form.words === 'none' ? BOX.gap : GATE.gap) : 0,
				hasCounts
			};
		});
		return {
			form,
			columns,
			width: sum(columns, ({ lead, width }) => lead + width) + Math.max(0, columns.length - 1) * form.gap,
			isComplete: columns.every(({ across }, i) => across * lines >= fullest[i]!)
		};
	};

	const fits = ({ width }: ColumnPlan): boolean => width <= room;
	// A story's tag matters more than the tasks that the request didn't go to.
	const hasTag = view.stages.some(({ stops }) => stops.some(({ tag }) => tag));
	const isRoomy = largeHeightIn(frame.rows[0]!, Math.max(1, ...fullest)) >= LARGE_HEIGHT.least;
	const forms = FORMS.filter(({ isLarge }) => isRoomy || !isLarge);
	const tagging = forms.filter(({ hasCounts }) => hasCounts || !hasTag);
	const complete = tagging
		.filter(({ naming }) => naming === 'name' || naming === 'short')
		.map((form) => planFor(form, MAX_ACROSS))
		.find((plan) => plan.isComplete && fits(plan));
	if (complete) return complete;
	const form =
		[...(frame.width >= TAGS_FROM ? tagging : []), ...forms].find((one) => fits(planFor(one, 1))) ?? FORMS.at(-1)!;
	let across = MAX_ACROSS;
	while (across > 1 && !fits(planFor(form, across))) across--;
	return planFor(form, across);
}

/** Places the boxes of the column `index`, whose left edge is at `x`. `labels` says what has no box. */
export function placeColumn(
	{ form, columns }: ColumnPlan,
	index: number,
	x: number,
	{ rows }: Frame,
	texts: IngressTexts
): { stops: PlacedStop[]; gates: PlacedGate[]; labels: Label[] } {
	const { stage, stops, box, across, width, lead, hasCounts } = columns[index]!;
	const { kind } = stage;
	const size = sizeOf(form);
	const line = Math.max(LINE, size.name.px);
	const fullest = max(stops.values(), ({ length }) => length) ?? 1;
	// IDs get a second line where there's room, because wider boxes would move the ports under the pointer.
	const hasIds =
		form.naming !== 'cell' &&
		stage.stops.some(({ container }) => container) &&
		stage.stops.every(({ container = '' }) => widthIn(container, ID) + size.afterBar + BOX.gap <= box) &&
		[...stops].every(([row, own]) => Math.min(linesIn(row), own.length) * (BOX.withId.height + BOX.gap) <= row.height);
	const placed: ReturnType<typeof placeColumn> = { stops: [], gates: [], labels: [] };
	for (const row of rows) {
		const all = stops.get(row) ?? [];
		const lines = linesIn(row);
		const usual = box === BOX.cell ? BOX.cell : hasIds ? BOX.withId.height : heightIn(row);
		const large = largeHeightIn(row, fullest, hasIds ? LARGE_HEIGHT.withId : LARGE.height);
		const height = form.isLarge ? Math.max(usual, large) : usual;
		const middle = row.y + row.height / 2;
		const top = middle - (Math.min(lines, all.length) * (height + BOX.gap) - BOX.gap) / 2;
		for (const [i, stop] of all.slice(0, lines * across).entries()) {
			const at = { x: x + Math.floor(i / lines) * (box + BOX.gap), y: top + (i % lines) * (height + BOX.gap) };
			const [y, right] = [at.y + (height - (hasIds ? line : 0)) / 2, at.x + box];
			const count = hasCounts && !stop.tag ? countOf(stop.count, form, texts) : '';
			const inset = kind === 'tasks' ? size.afterBar : size.inset + Number(kind === 'client');
			const name = labelAt(nameOf(stop, kind, form, texts), at.x + inset, y, size.name, 'inherit');
			const labels = [
				name,
				labelAt(versionOf(stop, form, texts), name.x + name.width + size.inset, y, ID, 'inherit'),
				labelAt(count, right - size.inset - widthIn(count, size.note), y, size.note, 'inherit'),
				labelAt(hasIds ? (stop.container ?? '') : '', at.x + inset, y + line, ID, 'inherit')
			].filter(({ text }) => text !== '');
			const tag = hasCounts && stop.tag ? tagAt(stop.tag, right - 1, at.y + 1, height - 2) : undefined;
			placed.stops.push({ stop, stage: index, kind, labels, tag, ...at, width: box, height });
		}
		const hidden = all.length - lines * across;
		// A task that the request can't get to, such as one behind a split, is drawn at the row's end.
		const hasOther = row.node.tasks.some(({ service }) => stage.name.split(', ').includes(service));
		const isEmpty = all.length === 0 && stage.isService && row.node.mark.nodeId !== '' && !hasOther;
		const note = isEmpty
			? labelAt(texts.noTask, x + 2, middle, size.note, 'quiet')
			: labelAt(`+${hidden}`, x + across * (box + BOX.gap), middle, NOTE, 'quiet');
		if ((isEmpty || hidden > 0) && note.x + note.width <= x + width) placed.labels.push(note);

		const gate = all[0]?.gate;
		if (!gate) continue;
		const words = gateLines(gate, row, form, texts);
		const extent = {
			width: words.length > 0 ? lead - GATE.gap : GATE.bar,
			height: Math.min(GATE.height, row.height - 2)
		};
		const labels = words.map((text, i) => {
			const isVerdict = i === words.length - 1;
			const font = isVerdict ? STRONG : NOTE;
			const left = x - lead + (extent.width - widthIn(text, font)) / 2;
			const tone = isVerdict && gate.action !== 'pass' ? 'bad' : 'ink';
			return labelAt(text, left, middle + (i - (words.length - 1) / 2) * LINE, font, tone);
		});
		placed.gates.push({ gate, labels, x: x - lead, y: middle - extent.height / 2, ...extent });
	}
	return placed;
}

function tagAt(text: string, right: number, y: number, height: number): PlacedStop['tag'] {
	const width = tagWidth(text);
	const x = right - width;
	return { x, y, width, height, label: labelAt(text, x + 4, y + height / 2, STRONG, 'inherit') };
}
