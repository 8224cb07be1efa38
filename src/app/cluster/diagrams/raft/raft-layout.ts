// Lays out the Raft diagram. From left to right, a manager's row has its role, its election timer, the latest exchange and
// its tasks. The log and the managers' beliefs take the exchange's place as far as they need it. The disks also take the timers'.
import { min } from 'd3';
import type { Language } from '../../../../core/locale/languages.ts';
import type { Moment, StillOf } from '../../../../core/view/moments/story.ts';
import type { RaftViewModel } from '../../../../core/view/raft/raft.ts';
import type { LinkFault } from '../../../../core/view/reducers/faults.ts';
import type { Subject } from '../../../../core/view/subject.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import { ageOf } from '../../../../languages/narration/age.ts';
import { scriptOfMoment, scriptsOf, type Line, type Script } from '../../../../languages/narration/raft-script.ts';
import { absenceNotes } from '../../../../languages/narration/raft-absences.ts';
import { taskStyle } from '../glyphs/task-style.ts';
import type { Extent } from '../layout/boxes.ts';
import { labelAt, mono, sans, widthIn, type Font, type Label, type Tone } from '../layout/labels.ts';
import { NOTE_LINE } from '../layout/lines.ts';
import type { Point } from '../motion.ts';
import { framesFor, rowOf, withSplitsBefore, type Frame, type FrameOptions } from '../rows/frame.ts';
import { smallTasks, type SmallTasks } from '../rows/small-tasks.ts';
import { beliefLabels, beliefsOf } from './beliefs.ts';
import { disksLayout, type PlacedDisk } from './disks-layout.ts';
import { exchangeLayout, type PlacedExchange, type Stretch } from './exchange-layout.ts';
import { logLayout, logNotes, type LogLayout } from './log-layout.ts';
import { quorumPanel, type QuorumPanel } from './quorum-panel.ts';
import { timerLayout, type Timers } from './timers.ts';

/** All positions are absolute. */
export interface RaftLayout extends Extent {
	frame: Frame;
	panel: QuorumPanel;
	timers: Timers;
	exchanges: PlacedExchange[];
	log: LogLayout | undefined;
	disks: PlacedDisk[];
	tasks: SmallTasks;
	/** A bracket on the left of the rows for each faulty link. */
	links: { fault: LinkFault; points: Point[]; middle: Point }[];
	/** The headings, the beliefs, and what a quiet swarm is doing. */
	labels: Label[];
}

export interface RaftOptions extends FrameOptions {
	now: number;
	/** The language of `texts`. */
	language?: Language;
	log?: boolean;
	beliefs?: boolean;
	disks?: boolean;
	/** True while a prediction is open. */
	isAsked?: boolean;
	/** True until a puzzle's first attempt. */
	hidesDiagnosis?: boolean;
	subject?: Subject | undefined;
	still?: StillOf<RaftViewModel> | undefined;
}

const PAD = 8;
const HEADING = sans(11.5);
/** The widths of the timers, the tasks and the machines' labels, in rows from a certain width. */
const WIDTHS = [
	{ from: 620, timers: 118, tasks: 101, labels: 80 },
	{ from: 500, timers: 64, tasks: 60, labels: 60 },
	{ from: 380, timers: 64, tasks: 36, labels: 60 },
	{ from: 0, timers: 34, tasks: 17, labels: 0 }
];
/** In a row of this height, the tasks stand above each other, which leaves more width for the exchange. */
const STACKED = { row: 62, tasks: 60 };
/** Beside the log, the exchange gets this width, if the log keeps at least as much. */
const BESIDE_LOG = 190;
/** The height of a row that has both a log and beliefs. */
const TWO_LINES = 33;

export function raftLayout(view: RaftViewModel, options: RaftOptions): RaftLayout {
	const { texts, now, still, isAsked = false } = options;
	const moment = still?.moments[still.index];
	const hasDisks = options.disks === true && !still && view.disks.length > 0;
	const hasLog = options.log === true && !still && !hasDisks && view.managers.length > 0;
	const hasBeliefs = options.beliefs === true && !still && !hasDisks && view.seenBy === '';
	const views = still?.frames ?? [view];
	const managers = new Set(views.flatMap((one) => one.managers.map(({ machine }) => machine)));
	const frameOf = framesFor(
		views.map(({ replicas }) => replicas),
		{
			...options,
			least: hasLog && hasBeliefs ? TWO_LINES : 0,
			isNeeded: ({ mark }) => hasDisks || managers.has(mark.machine)
		}
	);
	const frame = frameOf(view.replicas);
	const { x: left, width: rowWidth } = frame.headings;
	const isCrowded = hasLog || hasBeliefs;

	const widths = WIDTHS.find(({ from }) => rowWidth >= from * (isCrowded ? 1.5 : 1))!;
	const timerWidth = widths.timers;
	const tasksRoom = Math.min(widths.tasks, (frame.rows[0]?.height ?? 0) >= STACKED.row ? STACKED.tasks : Infinity);
	const tasks = smallTasks(frame, tasksRoom, {
		subject: options.subject,
		services: view.replicas.services,
		forLabels: widths.labels
	});
	// The exchange keeps its place when tasks come and go.
	const right = left + rowWidth - Math.max(tasksRoom, tasks.width) - 2;
	const timerStretch = { x: left + frame.head.width + PAD, width: timerWidth };
	const x = timerStretch.x + timerWidth + (rowWidth < 380 ? PAD / 2 : 2 * PAD);
	const area: Stretch = { x, width: right - x };
	const timedOut = moment?.tag === 'timer' ? moment.machines?.[0] : undefined;
	const timers = timerLayout(hasDisks ? { ...view, managers: [] } : view, frame, timerStretch, {
		now,
		texts,
		isAsked,
		timedOut
	});

	const diskStretch = { x: timerStretch.x, width: right - timerStretch.x };
	const exchangeWidth =
		hasBeliefs || hasDisks ? 0 : !hasLog ? area.width : area.width >= 2 * BESIDE_LOG ? BESIDE_LOG : 0;
	const stretch = { x, width: exchangeWidth - (hasLog ? PAD : 0) };
	const { all, shown } = exchangeWidth > 0 ? scriptsFor(view, options) : { all: [], shown: [] };
	const placeExchange = exchangeLayout(all, stretch, still !== undefined, (script) => linesToCome(script, view, texts));
	const logStretch = { x: x + exchangeWidth, width: area.width - exchangeWidth };
	const log = hasLog ? logLayout(view, frame, logStretch, hasBeliefs ? NOTE_LINE + 1 : 0, texts) : undefined;

	const tasksTitle = tasks.boxes.length > 0 && !hasLog && rowWidth >= 380 ? texts.raft.tasks : '';
	const titleWidth = Math.max(
		left + rowWidth - (min(tasks.boxes, (box) => box.x) ?? Infinity),
		widthIn(tasksTitle, HEADING)
	);
	const tasksTitleAt = { x: left + rowWidth - titleWidth, width: titleWidth };
	const titles = exchangeWidth > 0 ? titlesOf(shown, options) : hasLog ? [] : texts.raft.belief.heading;
	const labels = headings(frame, [
		[timers.bars.length > 0 ? texts.raft.timer.heading : [], timerStretch],
		hasDisks
			? [texts.raft.disk.heading, diskStretch]
			: [titles, hasLog ? stretch : { x, width: tasksTitleAt.x - x - PAD / 2 }],
		[[tasksTitle], tasksTitleAt]
	]);
	const sideOf = (machine: string): number | undefined => rowOf(frame, machine)?.node.side;
	// A message from another side ends at the split, so it leaves the row free.
	const isSaid = (machine: string): boolean =>
		shown.some(
			({ lines, messages }) =>
				lines.some((line) => line.machine === machine) ||
				messages.some(({ from, to }) => to.machine === machine && sideOf(from.machine) === sideOf(machine))
		);
	// Rows that are too small for their roles still have to say who leads.
	const remarks = [...remarksOn(view, texts, isAsked), ...(frame.head.hasSubtitle ? [] : rolesOf(view, texts))];
	const remarked = new Set<string>();
	for (const remark of exchangeWidth > 0 && !still ? remarks : []) {
		const label = isSaid(remark.machine) || remarked.has(remark.machine) ? [] : remarkLabel(remark, frame, stretch);
		if (label.length > 0) remarked.add(remark.machine);
		labels.push(...label);
	}
	for (const { machine } of hasBeliefs ? view.managers : []) {
		const row = rowOf(frame, machine);
		const height = hasLog ? NOTE_LINE + 2 : (row?.height ?? 0);
		if (row)
			labels.push(
				...beliefLabels(beliefsOf(view, machine, texts, isAsked), { ...area, y: row.y + row.height - height, height })
			);
	}

	const exchanges = shown.map((script) => placeExchange(script, frame));
	const lost = exchanges.flatMap(({ ways }) => ways.filter(({ message }) => message.look === 'lost'));
	const firstCross = min(lost, ({ points }) => points.at(-1)!.x) ?? Infinity;
	const panel = quorumPanel(view, frame, notesOf(view, hasLog, tasks, options), options);
	return {
		width: frame.width,
		height: frame.height + panel.height - frame.panel.height,
		frame: withSplitsBefore(frame, firstCross - PAD, texts),
		panel,
		timers,
		exchanges,
		log,
		disks: hasDisks ? disksLayout(view.disks, frame, diskStretch, texts) : [],
		tasks,
		links: linksOf(view, frame),
		labels
	};
}

/** Returns the scripts to draw, and all those that the columns need room for. */
function scriptsFor(
	view: RaftViewModel,
	{ still, now, texts, isAsked }: RaftOptions
): { all: Script[]; shown: Script[] } {
	if (!still) {
		// An exchange ends with how many managers it takes.
		const shown = isAsked ? [] : scriptsOf(view, now, texts);
		return { all: shown, shown };
	}
	const scriptAt = (moment: Moment, i: number): Script => scriptOfMoment(moment, still.frames[i]!, texts);
	const all = still.moments.map(scriptAt);
	return { all, shown: [all[still.index]!] };
}

/** Returns the answers and the results that an exchange is likely to get. */
function linesToCome(
	{ machine = '', seq }: Script,
	view: RaftViewModel,
	{ raft: { exchange: t } }: ClusterTexts
): Line[] {
	const { type } = view.exchanges.find((one) => one.seq === seq) ?? {};
	const { needed } = view.quorum;
	if (type === 'read' || needed <= 1) return [];
	const [answers, results] =
		type === 'election'
			? [
					Object.values(t.answers),
					[t.counting(needed - 1, needed), t.failed(needed - 1, needed), t.majority(needed), t.won(needed)]
				]
			: [
					[t.onItsWay, t.has],
					[t.soFar(1, needed), t.counts(needed, needed)]
				];
	return [
		...answers.map((wordings): Line => ({ machine, column: 2, wordings, look: 'plain' })),
		...results.map((wordings): Line => ({ machine, column: 3, wordings, look: 'plain' }))
	];
}

/** Returns the heading of the newest exchange, with its age. */
function titlesOf(scripts: readonly Script[], { now, texts, language = 'en' }: RaftOptions): string[] {
	const newest = scripts.toSorted((a, b) => (a.at ?? 0) - (b.at ?? 0)).at(-1);
	if (!newest) return [];
	const titles = scripts.length > 1 ? texts.raft.exchange.several : newest.titles;
	if (newest.at === undefined) return [...titles];
	const age = ageOf(now - newest.at, language) ?? texts.raft.exchange.justNow;
	return [...titles.map((title) => `${title} · ${age} →`), ...titles, `${age} →`];
}

function headings({ headings: { y, height } }: Frame, columns: readonly [readonly string[], Stretch][]): Label[] {
	const fontOf = (text: string): Font => (text.startsWith('$') ? mono(11, 500) : HEADING);
	const labels = columns.flatMap(([wordings, { x, width }]) => {
		const text = height > 0 && wordings.find((one) => widthIn(one, fontOf(one)) <= width);
		return text ? labelAt(text, x, y + height / 2 - 1, fontOf(text), text.startsWith('$') ? 'ink' : 'quiet') : [];
	});
	// Two headings that almost touch would be read as one.
	return labels.filter(({ x, width }, i) => i > 0 || x + width + 8 <= (labels[1]?.x ?? Infinity));
}

interface Remark {
	machine: string;
	wordings: readonly string[];
	tone: Tone;
}

/** Returns what there is to say about each leader while it isn't part of an exchange. */
function remarksOn(view: RaftViewModel, { raft: { exchange: t } }: ClusterTexts, isAsked: boolean): Remark[] {
	// A real swarm and a single manager's view don't tell what the managers are saying.
	if (view.seenBy !== '' || view.term === 0) return [];
	const { managers, partition, quorum } = view;
	return managers.flatMap(({ machine, role, side, mark }): Remark | [] => {
		if (role === 'stopped' && managers.some(({ follows }) => follows === machine))
			return { machine, wordings: t.stopped, tone: 'bad' };
		if (role !== 'leader') return [];
		if (partition && managers.some((other) => other.side !== side))
			return { machine, wordings: t.cutOff, tone: mark.isStranded ? 'bad' : 'quiet' };
		const isQuiet = quorum.holds && !mark.isStranded && view.exchanges.length === 0 && !isAsked;
		return isQuiet ? { machine, wordings: quorum.of === 1 ? t.single : t.quiet, tone: 'quiet' } : [];
	});
}

const rolesOf = ({ managers }: RaftViewModel, { machine: t }: ClusterTexts): Remark[] =>
	managers.flatMap(({ machine, mark }): Remark | [] =>
		mark.leader && !mark.isStranded ? { machine, wordings: t.leader, tone: 'ink' } : []
	);

function remarkLabel({ machine, wordings, tone }: Remark, frame: Frame, { x, width }: Stretch): Label[] {
	const row = rowOf(frame, machine);
	const text = wordings.find((one) => widthIn(one, sans(12)) <= width);
	return row && text ? [labelAt(text, x, row.y + row.height / 2, sans(12), tone)] : [];
}

function notesOf(
	view: RaftViewModel,
	hasLog: boolean,
	tasks: SmallTasks,
	{ texts, isAsked = false, still, disks }: RaftOptions
): string[] {
	const { raft: t } = texts;
	const hasOldCopies = tasks.boxes.some(({ task }) => taskStyle(task) === 'old');
	return [
		...absenceNotes(view, texts, isAsked),
		...view.troubles.map(t.link),
		...(view.loss > 0 ? [t.loss(view.loss)] : []),
		...(view.hasAutolock ? [t.autolock] : []),
		...(hasLog ? logNotes(view, texts) : []),
		...(hasOldCopies ? [t.oldCopies] : []),
		...(view.term > 0 && !isAsked && !still && !disks ? [t.term] : [])
	];
}

function linksOf({ troubles }: RaftViewModel, frame: Frame): RaftLayout['links'] {
	const gutter = frame.headings.x - frame.panel.x - frame.panel.width;
	return troubles.flatMap((fault, i) => {
		const [a, b] = [rowOf(frame, fault.a), rowOf(frame, fault.b)];
		if (!a || !b) return [];
		const x = a.x - Math.min(gutter - 8, 10 + 12 * i);
		const [y1, y2] = [a.y + a.height / 2, b.y + b.height / 2];
		const points = [
			{ x: a.x, y: y1 },
			{ x, y: y1 },
			{ x, y: y2 },
			{ x: b.x, y: y2 }
		];
		return { fault, points, middle: { x, y: (y1 + y2) / 2 } };
	});
}
