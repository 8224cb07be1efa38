import type { TaskMark } from '../../../../core/view/replicas/replicas.ts';
import { textWidth, wrapName } from '../layout/text.ts';

/** The size and format of task boxes, shared by all nodes. */
export interface Arrangement {
	perRow: number;
	width: number;
	/** Height of a box whose task name fits on one line, in px. */
	height: number;
	/** Position of the task's state and version, relative to its name. 'none' reserves no space for the state. */
	state: 'beside' | 'below' | 'none';
	/** True if task names include the stack prefix. */
	hasStacks: boolean;
}

export interface PlacedTask {
	task: TaskMark;
	x: number;
	y: number;
	width: number;
	height: number;
	/** The task's name, wrapped into lines. */
	name: string[];
	state: Arrangement['state'];
}

/**
 * Dimensions of a task box, in px. `name` and `inset` are the x offsets of the first and second line. `end` is the
 * right padding, and `space` is the gap between texts.
 */
export const BOX = {
	height: 26,
	line: 14,
	gap: 4,
	name: 26,
	inset: 11,
	end: 6,
	space: 6,
	namePx: 12,
	statePx: 11.5
} as const;
/** Width reserved for the state text, in px. It's enough for "preparing". */
const STATE_WIDTH = 58;
const WIDEST = 340;
/** If a node needs more rows than this, its tasks are put side by side, provided that their text still fits. */
const FEW_ROWS = 4;

export function tagWidth({ version }: Pick<TaskMark, 'version'>): number {
	return version === '' ? 0 : textWidth(version, 11, 'mono') + 8;
}

const spaceForTag = (task: TaskMark): number => (task.version === '' ? 0 : BOX.space + tagWidth(task));

/**
 * Returns the minimum box width that fits all task names. Version tags are ignored, because they're only shown
 * temporarily.
 */
export function minTaskWidth(tasks: readonly TaskMark[], hasStacks = false): number {
	const names = tasks.map((task) => textWidth(hasStacks ? task.name : task.shortName, BOX.namePx, 'mono'));
	return Math.ceil(BOX.name + Math.max(STATE_WIDTH / 2, ...names) + BOX.end);
}

/**
 * Returns the possible formats for task boxes in the available width, from most detailed to most compact.
 * @param maxTasks the largest number of tasks on any node
 */
export function arrangements(tasks: readonly TaskMark[], space: number, maxTasks: number): Arrangement[] {
	const fitting = (width: number): number => Math.floor((space + BOX.gap) / (width + BOX.gap));
	const tag = Math.max(0, ...tasks.map(spaceForTag));
	const fewest = Math.ceil(space / WIDEST);
	const ways = (state: Arrangement['state'], needs: (names: number) => number): Arrangement[] => {
		const mostPerRow = fitting(needs(minTaskWidth(tasks)));
		if (mostPerRow === 0 && state !== 'below') return [];
		const last = Math.max(1, Math.min(mostPerRow, Math.max(fewest, maxTasks)));
		const first = Math.min(last, Math.max(fewest, Math.ceil(maxTasks / FEW_ROWS)));
		return Array.from({ length: last - first + 1 }, (_, i) => {
			const perRow = first + i;
			const width = (space + BOX.gap) / perRow - BOX.gap;
			const height = BOX.height + (state === 'below' ? BOX.line : 0);
			return { perRow, width, height, state, hasStacks: needs(minTaskWidth(tasks, true)) <= width };
		});
	};
	return [
		...ways('beside', (names) => names + tag + BOX.space + STATE_WIDTH),
		...ways('below', (names) => Math.max(names, BOX.inset + tag + STATE_WIDTH + BOX.end)),
		...ways('none', (names) => names + tag)
	];
}

/** Positions task boxes in rows, starting at `corner`. The returned `bottom` is the y coordinate for the next row. */
export function placeTasks(
	tasks: readonly TaskMark[],
	{ perRow, width, height, state, hasStacks }: Arrangement,
	corner: { x: number; y: number }
): { placed: PlacedTask[]; bottom: number } {
	const placed: PlacedTask[] = [];
	let { y } = corner;
	for (let from = 0; from < tasks.length; from += perRow) {
		const row = tasks.slice(from, from + perRow).map((task, i) => {
			const space = width - BOX.name - BOX.end;
			const name = wrapName(hasStacks ? task.name : task.shortName, space + 0.5, BOX.namePx);
			return { task, name, state, width, x: corner.x + i * (width + BOX.gap), y };
		});
		const rowHeight = height + (Math.max(...row.map(({ name }) => name.length)) - 1) * BOX.line;
		placed.push(...row.map((box) => ({ ...box, height: rowHeight })));
		y += rowHeight + BOX.gap;
	}
	return { placed, bottom: y };
}
