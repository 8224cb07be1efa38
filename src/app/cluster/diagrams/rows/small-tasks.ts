// Lays out a machine's labels and tasks at the right end of its row, for the views that are about something else.
import { max, sum } from 'd3';
import { boxesOf, type ServiceBand, type TaskMark } from '../../../../core/view/replicas/replicas.ts';
import { readsLabel, type Rule } from '../../../../core/view/replicas/rules.ts';
import { isAside, NO_SUBJECT, type Subject } from '../../../../core/view/subject.ts';
import { isEnded } from '../../../../core/view/task-states.ts';
import type { Box } from '../layout/boxes.ts';
import { labelAt, mono, sans, widthIn, type Label } from '../layout/labels.ts';
import type { Frame, FrameRow } from './frame.ts';

export interface SmallTasks {
	/** The width that the tasks take at the right end of every row. */
	width: number;
	/** A box's labels are relative to its corner. */
	boxes: (Box & { task: TaskMark; labels: Label[] })[];
	/** The machines' labels, and the numbers of the tasks that don't fit. */
	labels: Label[];
}

interface Options {
	/** False for tasks that the view draws itself. */
	isShown?: (task: TaskMark) => boolean;
	subject?: Subject | undefined;
	/** The labels that the rules of the subject among these services read come first. */
	services?: readonly ServiceBand[];
	/** The width that the machines' labels may take besides the tasks. Without it, they share the tasks' room. */
	forLabels?: number;
}

const NAMED = { height: 16, left: 8, right: 4 };
const CELL = 10;
const GAP = 3;
const PAD = 6;
/** Returns the least distance between a task and the top or bottom of its row. */
const insetIn = (height: number): number => (height < 38 ? 2 : 4);
const LABEL = mono(11, 500);
const LABEL_LINE = 13;
const COUNT = sans(11, 600);

/**
 * The subject's tasks come first, and are the last to lose their names.
 * @param most the widest that the tasks may get
 */
export function smallTasks({ rows }: Frame, most: number, options: Options = {}): SmallTasks {
	const { isShown = () => true, subject = NO_SUBJECT, services = [], forLabels } = options;
	const isMain = ({ service }: TaskMark): boolean => !isAside(subject, service);
	const all = rows.map(({ node }) =>
		boxesOf(node)
			.filter((task) => isShown(task) && task.state !== 'complete' && !isEnded(task.listed))
			.sort((a, b) => Number(isMain(b)) - Number(isMain(a)))
	);
	const rules = services.flatMap((band) => (isAside(subject, band.name) ? [] : band.rules));
	const labels = rows.map((row) => labelsIn(row, rules, forLabels ?? (most - PAD) / 2));
	const longest = max(labels.flat(), (text) => widthIn(text, LABEL)) ?? 0;
	const labelsWidth = longest && longest + PAD;
	const room = most - PAD - (forLabels === undefined ? labelsWidth : 0);
	const result = placeTasks(rows, all, room, isMain);
	result.width += labelsWidth;
	for (const [i, { x, y, width, height }] of rows.entries())
		for (const [n, text] of labels[i]!.entries()) {
			const middle = y + height / 2 + (n - (labels[i]!.length - 1) / 2) * LABEL_LINE;
			result.labels.push(labelAt(text, x + width - result.width, middle, LABEL, 'quiet'));
		}
	return result;
}

/** Returns as many of a machine's labels as fit into its row. */
const labelsIn = ({ node, height }: FrameRow, rules: readonly Rule[], width: number): string[] =>
	node.labels
		.filter((text) => widthIn(text, LABEL) <= width)
		.sort((a, b) => Number(readsLabel(rules, b)) - Number(readsLabel(rules, a)))
		.slice(0, Math.floor(height / LABEL_LINE));

interface Chip {
	task: TaskMark;
	width: number;
	isNamed: boolean;
}

const widthOf = (line: readonly Chip[]): number => sum(line, ({ width }) => width + GAP) - GAP;

/** Fills up to `count` lines. Stops at the first chip that has no place. */
function flow(chips: readonly Chip[], room: number, count: number): Chip[][] {
	const lines: Chip[][] = [];
	for (const chip of chips) {
		const last = lines.at(-1);
		if (last && widthOf(last) + GAP + chip.width <= room) last.push(chip);
		else if (lines.length < count && chip.width <= room) lines.push([chip]);
		else break;
	}
	return lines;
}

function placeTasks(
	rows: readonly FrameRow[],
	all: readonly TaskMark[][],
	room: number,
	isMain: (task: TaskMark) => boolean
): SmallTasks {
	const result: SmallTasks = { width: 0, boxes: [], labels: [] };
	if (room < CELL) return result;
	const placed = rows.map(({ height }, i): { lines: Chip[][]; line: number; more: string; isBelow?: true } => {
		const tasks = all[i]!;
		const linesOf = (line: number): number => Math.floor((height - 2 * insetIn(height) + GAP) / (line + GAP));
		const chipsOf = (isNamed: (task: TaskMark) => boolean): Chip[] =>
			tasks.map((task) => ({
				task,
				isNamed: isNamed(task),
				width: isNamed(task) ? widthIn(task.shortName, mono(11)) + NAMED.left + NAMED.right : CELL
			}));
		for (const isNamed of [() => true, isMain, () => false]) {
			const chips = chipsOf(isNamed);
			const line = chips.some((chip) => chip.isNamed) ? NAMED.height : CELL;
			const lines = flow(chips, room, linesOf(line));
			if (lines.flat().length === tasks.length) return { lines, line, more: '' };
		}
		const besides = room - widthIn(`+${tasks.length}`, COUNT) - GAP;
		const lines = flow(
			chipsOf(() => false),
			besides,
			linesOf(CELL)
		);
		if (lines.length > 0) return { lines, line: CELL, more: `+${tasks.length - lines.flat().length}` };
		// A bare number beside a dead machine would read as tasks that are running.
		const alive = tasks.filter(({ lost }) => lost === '' || lost === 'runs');
		const more = alive.length > 0 ? `×${alive.length}` : '';
		// One task's cell above the number shows what's counted.
		const sample = height >= CELL + LABEL_LINE + 2 ? alive.slice(0, 1) : [];
		return { lines: sample.map((task) => [{ task, width: CELL, isNamed: false }]), line: CELL, more, isBelow: true };
	});
	const moreWidth = (more: string): number => (more ? widthIn(more, COUNT) + GAP : 0);
	const widest =
		max(
			placed,
			({ lines, more, isBelow }) => ((isBelow ? undefined : max(lines, widthOf)) ?? -GAP) + moreWidth(more)
		) ?? 0;
	if (widest <= 0) return result;
	result.width = widest + PAD;

	for (const [i, row] of rows.entries()) {
		const { lines, line, more, isBelow } = placed[i]!;
		const below = isBelow && lines.length > 0 ? LABEL_LINE : 0;
		const left = row.x + row.width - result.width;
		const top = row.y + (row.height - below - lines.length * (line + GAP) + GAP) / 2;
		for (const [n, chips] of lines.entries()) {
			let x = left;
			for (const { task, width, isNamed } of chips) {
				const height = isNamed ? NAMED.height : CELL;
				const labels = isNamed ? [labelAt(task.shortName, NAMED.left, height / 2, mono(11), 'inherit')] : [];
				result.boxes.push({
					task,
					x,
					y: Math.round(top + n * (line + GAP) + (line - height) / 2),
					width,
					height,
					labels
				});
				x += width + GAP;
			}
		}
		const x = below ? left : left + (max(lines, widthOf) ?? -GAP) + GAP;
		const y = below ? top + CELL + below / 2 + 1 : row.y + row.height / 2;
		if (more) result.labels.push(labelAt(more, x, y, COUNT, 'quiet'));
	}
	return result;
}
