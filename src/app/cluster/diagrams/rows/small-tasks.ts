// Lays out a machine's tasks at the right end of its row, for the views that are about something else.
import { max } from 'd3';
import { boxesOf, type TaskMark } from '../../../../core/view/replicas/replicas.ts';
import { isEnded } from '../../../../core/view/task-states.ts';
import type { Box } from '../layout/boxes.ts';
import { labelAt, mono, sans, widthIn, type Label } from '../layout/labels.ts';
import type { Frame, FrameRow } from './frame.ts';

export interface SmallTasks {
	/** The width that the tasks take at the right end of every row. */
	width: number;
	/** A box's labels are relative to its corner. */
	boxes: (Box & { task: TaskMark; labels: Label[] })[];
	/** The numbers of the tasks that don't fit. */
	labels: Label[];
}

const NAMED = { height: 16, left: 8, right: 4 };
const CELL = 10;
const GAP = 3;
const PAD = 6;

/**
 * @param most the widest that the tasks may get. They have their names if all of those fit.
 * @param isShown false for tasks that the view draws itself
 */
export function smallTasks(
	{ rows }: Frame,
	most: number,
	isShown: (task: TaskMark) => boolean = () => true
): SmallTasks {
	const tasksOf = ({ node }: FrameRow): TaskMark[] =>
		boxesOf(node).filter((task) => isShown(task) && task.state !== 'complete' && !isEnded(task.listed));
	const all = rows.map(tasksOf);
	const count = max(all, ({ length }) => length) ?? 0;
	const result: SmallTasks = { width: 0, boxes: [], labels: [] };
	if (count === 0 || most < CELL + PAD) return result;

	const linesOf = (height: number): number => Math.max(1, Math.floor((rows[0]!.height - 2 + GAP) / (height + GAP)));
	const widthOf = (width: number, height: number): number => Math.ceil(count / linesOf(height)) * (width + GAP) - GAP;
	const name =
		max(all, (tasks) => max(tasks, ({ shortName }) => widthIn(shortName, mono(11))))! + NAMED.left + NAMED.right;
	const isNamed = rows[0]!.height > NAMED.height && widthOf(name, NAMED.height) + PAD <= most;
	const [width, height] = isNamed ? [name, NAMED.height] : [CELL, CELL];
	const lines = linesOf(height);
	const across = Math.min(Math.ceil(count / lines), Math.floor((most - PAD + GAP) / (width + GAP)));
	result.width = across * (width + GAP) - GAP + PAD;

	for (const [i, row] of rows.entries()) {
		const tasks = all[i]!;
		const right = row.x + row.width - PAD;
		if (tasks.length > across * lines) {
			const label = labelAt(String(tasks.length), 0, row.y + row.height / 2, sans(11, 600), 'quiet');
			result.labels.push({ ...label, x: right - label.width });
			result.width = Math.max(result.width, label.width + PAD);
			continue;
		}
		const top = row.y + (row.height - Math.ceil(tasks.length / across) * (height + GAP) + GAP) / 2;
		for (const [n, task] of tasks.entries())
			result.boxes.push({
				task,
				x: right - (across - (n % across)) * (width + GAP) + GAP,
				y: Math.round(top + Math.floor(n / across) * (height + GAP)),
				width,
				height,
				labels: isNamed ? [labelAt(task.shortName, NAMED.left, height / 2, mono(11), 'inherit')] : []
			});
	}
	return result;
}
