// Lays out one moment of a story. The managers stand in a row, so that no message passes through a third manager, and
// each has a column for its labels. All sizes depend on the whole story, so nothing moves from one moment to the next.
import { max, pairs } from 'd3';
import { byName } from '../../../../core/view/by-name.ts';
import { unique, type Moment, type StillOf } from '../../../../core/view/moments/story.ts';
import type { RaftViewModel } from '../../../../core/view/raft/raft.ts';
import { commandText } from '../../../../core/view/text/trace-texts.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Box, Extent } from '../layout/boxes.ts';
import { firstThatFits, textWidth, wrap } from '../layout/text.ts';
import type { Point } from '../motion.ts';
import type { GaugeLayout } from './raft-layout.ts';
import { arcsOf, toneOf, type Arc, type Tone } from './still-arcs.ts';

export interface RaftStillLayout extends Extent {
	radius: number;
	/** The centre of each machine. `label` is the area for its role. */
	machines: (Point & { name: string; label: Box; isDimmed: boolean })[];
	arcs: Arc[];
	/** What a machine says, or what has happened to it. Each is below its machine. */
	notes: (StillLabel & { machine: string })[];
	/** The lines of a partition, or of one that has just been repaired. */
	cuts: { x: number; y1: number; y2: number; isRepaired: boolean }[];
	cutLabel: StillLabel | undefined;
	/** The brackets below the sides of a partition. */
	sides: (Box & { text: string; isMajority: boolean })[];
	gauge: GaugeLayout | undefined;
	/** The command or change that the managers are passing on. It takes the place of the gauge. */
	subject: (StillLabel & { isCommand: boolean }) | undefined;
}

export interface StillLabel extends Box {
	lines: string[];
	px: number;
	tone: Tone | 'tag';
}

interface Size {
	radius: number;
	/** The height of the longest arc. */
	rise: number;
	hasFoot: boolean;
}

/** The first size that fits is used. */
const SIZES: readonly Size[] = [
	{ radius: 52, rise: 100, hasFoot: true },
	{ radius: 44, rise: 72, hasFoot: true },
	{ radius: 36, rise: 56, hasFoot: true },
	{ radius: 31, rise: 42, hasFoot: true },
	{ radius: 27, rise: 30, hasFoot: true },
	{ radius: 27, rise: 30, hasFoot: false },
	{ radius: 20, rise: 26, hasFoot: false }
];
const MARGIN = 8;
const COLUMN = { least: 52, most: 230 };
/** The margin around a manager's hexagon, for its election timer. */
export const RIM = 9;
const ROLE = 18;
/** The height of the pointer from a note to its machine. */
export const TAIL = 6;
export const LABEL_LINE = 15;
const SIDE = 24;
const MAX_SUBJECT_LINES = 3;

export function raftStillLayout(still: StillOf<RaftViewModel>, space: Extent, texts: ClusterTexts): RaftStillLayout {
	const scenes = still.moments.flatMap((moment, i) =>
		moment.diagram === 'raft' ? { moment, view: still.frames[i]!, isShown: i === still.index } : []
	);
	const names = inRowOrder(scenes.map(({ view }) => view));
	const column = Math.max(COLUMN.least, Math.min(COLUMN.most, (space.width - 2 * MARGIN) / names.length));
	const width = Math.max(space.width, column * names.length + 2 * MARGIN);
	const xOf = (name: string): number => width / 2 + (names.indexOf(name) - (names.length - 1) / 2) * column;
	const contents = scenes.map(({ moment, view }) => ({
		notes: notesOf(moment, texts)
			.filter(({ machine }) => names.includes(machine))
			.map(({ machine, text, tone }) => ({ machine, ...labelOf(text, tone, column - 4) })),
		cuts: pairs(names).flatMap(([a, b]) => (sideOf(a, view) === sideOf(b, view) ? [] : (xOf(a) + xOf(b)) / 2)),
		subject: subjectOf(moment, width - 2 * MARGIN, texts),
		gauge: gaugeOf(view, width, texts)
	}));
	const isSplit = contents.some(({ cuts }) => cuts.length > 0);
	const top = isSplit || scenes.some(({ moment }) => moment.isRepair) ? 28 : MARGIN;
	const notesHeight =
		TAIL +
		(max(
			contents.flatMap(({ notes }) => notes),
			({ height }) => height
		) ?? 0);
	const footHeight = max(contents, ({ subject, gauge }) => (subject ?? gauge).height)! + MARGIN;
	const heightOf = ({ radius, rise, hasFoot }: Size): number =>
		top + rise + 2 * (radius + RIM) + ROLE + notesHeight + (isSplit ? SIDE : 0) + (hasFoot ? footHeight : 0) + 4;
	const size =
		SIZES.find((one) => heightOf(one) <= space.height && 1.8 * (one.radius + RIM) <= column) ?? SIZES.at(-1)!;

	const at = scenes.findIndex(({ isShown }) => isShown);
	const { moment, view } = scenes[at]!;
	const { notes, cuts, subject, gauge } = contents[at]!;
	const { radius, rise, hasFoot } = size;
	const y = top + rise + radius + RIM;
	const roleY = y + radius + RIM;
	const sidesY = roleY + ROLE + notesHeight;
	const footY = sidesY + (isSplit ? SIDE : 0) + MARGIN;
	const arrows = (moment.arrows ?? []).filter(({ from, to }) => names.includes(from) && names.includes(to));
	const named = [...(moment.machines ?? []), ...arrows.flatMap(({ from, to }) => [from, to])];
	const repaired = moment.isRepair && cuts.length === 0 ? (contents[at - 1]?.cuts ?? []) : [];
	const lines = [...cuts, ...repaired];
	const cutLabel =
		cuts.length > 0
			? labelOf(texts.moments.raft.split, 'bad', width)
			: labelOf(texts.moments.raft.repaired, 'good', width);
	const centred = (x: number, label: Extent): number => Math.max(0, Math.min(width - label.width, x - label.width / 2));
	return {
		width,
		height: heightOf(size),
		radius,
		machines: names.map((name) => ({
			name,
			x: xOf(name),
			y,
			label: { x: xOf(name) - column / 2 + 3, y: roleY, width: column - 6, height: ROLE },
			isDimmed: named.length > 0 && !named.includes(name)
		})),
		arcs: arcsOf(arrows, view, { names, xOf, y: y - radius - RIM, radius, rise, cuts }),
		notes: notes.map((note) => ({ ...note, x: xOf(note.machine) - note.width / 2, y: roleY + ROLE + TAIL })),
		cuts: lines.map((x) => ({ x, y1: 2, y2: sidesY + SIDE, isRepaired: cuts.length === 0 })),
		cutLabel:
			cuts.length > 0 || moment.isRepair
				? { ...cutLabel, x: centred(lines[0] ?? width / 2, cutLabel), y: 1 }
				: undefined,
		sides: pairs(cuts.length > 0 ? [xOf(names[0]!) - column / 2, ...cuts, xOf(names.at(-1)!) + column / 2] : []).map(
			([from, to]) => {
				const side =
					view.partition!.sides[
						sideOf(
							names.find((name) => xOf(name) > from)!,
							view
						)
					]!;
				const { of } = view.quorum;
				const wordings = [texts.raft.sideText(side, of), texts.raft.sideShort(side), `${side.running}/${of}`];
				const box = { x: from + 6, y: sidesY + 5, width: to - from - 12, height: SIDE - 5 };
				return { ...box, text: firstThatFits(wordings, box.width, 12), isMajority: side.isMajority };
			}
		),
		gauge: hasFoot && !subject ? { ...gauge, y: footY + gauge.height / 2 } : undefined,
		subject: hasFoot && subject ? { ...subject, x: centred(width / 2, subject), y: footY } : undefined
	};
}

/** Returns everyone who's a manager in one of `views`, with the sides of a partition together. */
function inRowOrder(views: readonly RaftViewModel[]): string[] {
	const names = unique(views.flatMap(({ managers }) => managers.map(({ machine }) => machine))).sort(byName);
	const split = views.find(({ partition }) => partition);
	return split ? names.sort((a, b) => sideOf(a, split) - sideOf(b, split)) : names;
}

const sideOf = (name: string, { partition }: RaftViewModel): number =>
	Math.max(0, partition?.sides.findIndex(({ machines }) => machines.includes(name)) ?? 0);

/** Returns at most one note for each machine. A message's label is its sender's note, and a missing answer that of the silent machine. */
function notesOf(
	{ tag, machines = [], arrows = [] }: Moment,
	{ moments: t }: ClusterTexts
): { machine: string; text: string; tone: StillLabel['tone'] }[] {
	const tagged = tag === 'new manager' ? machines : machines.slice(0, 1);
	const notes = [
		...(tag ? tagged.map((machine) => ({ machine, text: t.tags[tag], tone: 'tag' as const })) : []),
		...arrows.map((arrow) => ({
			machine: arrow.kind === 'no answer' ? arrow.to : arrow.from,
			text: t.arrows[arrow.kind],
			tone: toneOf(arrow)
		}))
	];
	return notes.filter((note) => notes.find(({ machine }) => machine === note.machine) === note);
}

type Unplaced<Placed> = Omit<Placed, 'x' | 'y'>;

function labelOf(
	text: string,
	tone: StillLabel['tone'],
	room: number,
	face: 'sans' | 'mono' = 'sans'
): Unplaced<StillLabel> {
	const [px, padding] = room < 90 ? [11, 4] : [13, 16];
	const lines = wrap(text, room - padding, px, face, 600);
	const width = Math.min(room, max(lines, (line) => textWidth(line, px, face, 600))! + 16);
	return { lines, px, tone, width, height: lines.length * LABEL_LINE + 7 };
}

function subjectOf(
	{ statement }: Moment,
	room: number,
	texts: ClusterTexts
): Unplaced<NonNullable<RaftStillLayout['subject']>> | undefined {
	if (statement.is !== 'stored' && statement.is !== 'forwarded') return undefined;
	const { event } = statement;
	const isCommand = event.type === 'command';
	const text = isCommand
		? `$ ${commandText(event.line)}`
		: event.type === 'service.change'
			? texts.moments.raft.desired(event)
			: event.type === 'node.spec'
				? texts.events['node.spec'](event)
				: '';
	const label = text === '' ? undefined : labelOf(text, 'plain', room, isCommand ? 'mono' : 'sans');
	return label && label.lines.length <= MAX_SUBJECT_LINES ? { ...label, isCommand } : undefined;
}

function gaugeOf(
	view: RaftViewModel,
	width: number,
	{ raft, moments }: ClusterTexts
): Omit<GaugeLayout, 'y'> & { height: number } {
	const cellsX = Math.ceil(textWidth(raft.quorum, 12)) + 8;
	const textX = cellsX + view.quorum.of * 19 + 21;
	// The gauge starts where it would if it had its longest text, so that it stays in place.
	const x = Math.max(MARGIN, width / 2 - 250);
	const room = Math.max(80, width - x - textX - MARGIN);
	const lines = wrap(raft.gauge(view.quorum), room, 13, 'sans', 600);
	const notes = view.loss > 0 ? wrap(moments.raft.loss(Number((view.loss * 100).toFixed(1))), room, 12) : [];
	return { x, textX, cellsX, title: raft.quorum, lines, notes, height: Math.max(2, lines.length + notes.length) * 16 };
}
