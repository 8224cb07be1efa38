import type { TaskMark } from '../../../../core/view/replicas.ts';
import { textWidth, wrapName } from '../layout/text.ts';

/** How the tasks of a node are drawn. It's the same on all nodes. */
export interface Arrangement {
	perRow: number;
	width: number;
	/** Of a box whose name fits on one line. */
	height: number;
	/** Where there's room for its state in words, and for its version. With 'none', the words are only there if they happen to fit. */
	state: 'beside' | 'below' | 'none';
	/** Names begin with that of their stack. */
	hasStacks: boolean;
}

export interface PlacedTask {
	task: TaskMark;
	x: number;
	y: number;
	width: number;
	height: number;
	/** Its name, line by line. */
	name: string[];
	state: Arrangement['state'];
}

/** `name` is where the name begins, and `inset` where the line below it does; `end` is the room behind the last text, and `space` that between two. */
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
/** There's room for a state such as "preparing". */
const STATE_WIDTH = 58;
const WIDEST = 340;
/** With more rows than this, tasks go side by side if that takes nothing away from them. */
const FEW_ROWS = 4;

export function tagWidth({ version }: Pick<TaskMark, 'version'>): number {
	return version === '' ? 0 : textWidth(version, 11, 'mono') + 8;
}

const roomForTag = (task: TaskMark): number => (task.version === '' ? 0 : BOX.space + tagWidth(task));

/** What boxes need for their names. Versions come and go, so they don't count. */
export function leastTaskWidth(tasks: readonly TaskMark[], hasStacks = false): number {
	const names = tasks.map((task) => textWidth(hasStacks ? task.name : task.shortName, BOX.namePx, 'mono'));
	return Math.ceil(BOX.name + Math.max(STATE_WIDTH / 2, ...names) + BOX.end);
}

/**
 * The ways to draw tasks in so much `room`, from the most telling to the lowest.
 * @param most how many a node has at most
 */
export function arrangements(tasks: readonly TaskMark[], room: number, most: number): Arrangement[] {
	const fitting = (width: number): number => Math.floor((room + BOX.gap) / (width + BOX.gap));
	const tag = Math.max(0, ...tasks.map(roomForTag));
	const fewest = Math.ceil(room / WIDEST);
	const ways = (state: Arrangement['state'], needs: (names: number) => number): Arrangement[] => {
		const mostPerRow = fitting(needs(leastTaskWidth(tasks)));
		if (mostPerRow === 0 && state !== 'below') return [];
		const last = Math.max(1, Math.min(mostPerRow, Math.max(fewest, most)));
		const first = Math.min(last, Math.max(fewest, Math.ceil(most / FEW_ROWS)));
		return Array.from({ length: last - first + 1 }, (_, i) => {
			const perRow = first + i;
			const width = (room + BOX.gap) / perRow - BOX.gap;
			const height = BOX.height + (state === 'below' ? BOX.line : 0);
			return { perRow, width, height, state, hasStacks: needs(leastTaskWidth(tasks, true)) <= width };
		});
	};
	return [
		...ways('beside', (names) => names + tag + BOX.space + STATE_WIDTH),
		...ways('below', (names) => Math.max(names, BOX.inset + tag + STATE_WIDTH + BOX.end)),
		...ways('none', (names) => names + tag)
	];
}

/** @returns also where the next row would begin */
export function placeTasks(
	tasks: readonly TaskMark[],
	{ perRow, width, height, state, hasStacks }: Arrangement,
	corner: { x: number; y: number }
): { placed: PlacedTask[]; bottom: number } {
	const placed: PlacedTask[] = [];
	let { y } = corner;
	for (let from = 0; from < tasks.length; from += perRow) {
		const row = tasks.slice(from, from + perRow).map((task, i) => {
			const room = width - BOX.name - BOX.end;
			const name = wrapName(hasStacks ? task.name : task.shortName, room + 0.5, BOX.namePx);
			return { task, name, state, width, x: corner.x + i * (width + BOX.gap), y };
		});
		const rowHeight = height + (Math.max(...row.map(({ name }) => name.length)) - 1) * BOX.line;
		placed.push(...row.map((box) => ({ ...box, height: rowHeight })));
		y += rowHeight + BOX.gap;
	}
	return { placed, bottom: y };
}
