import type { IngressViewModel } from '../../../core/view/ingress.ts';
import type { TaskMark } from '../../../core/view/replicas.ts';
import type { Words } from '../../../languages/en/cluster.ts';
import type { DiagramSize } from '../diagram-props.ts';
import { boxAround, overlap, type Box, type Extent } from './boxes.ts';
import { fewTasks } from './ingress-few.ts';
import { firstThatFits, textWidth, wrapName } from './text.ts';

/** Where everything of the Ingress diagram lies: four columns, one row for each node. */
export interface IngressPlaces extends Extent {
	client: Box;
	/** Right edges of the tabs are the left edges of the nodes. */
	rows: Map<string, IngressPlace>;
	/** Upright overlay line. */
	overlay: { x: number; y1: number; y2: number } | undefined;
	/** The middle of each column. */
	columns: Record<Column, number>;
}

type Column = 'client' | 'port' | 'server' | 'task';

export interface IngressPlace {
	/** Middle of the row. */
	y: number;
	/** Where the node's name begins and ends. A request's line goes on from its end. */
	nameX: number;
	nameEnd: number;
	/** Where the node's address is, if there's room for it. */
	address: 'below' | 'beside' | undefined;
	tab: Box;
	node: Box;
	server: Box;
	/** Room for tasks, side by side. */
	task: Box;
}

export const HEAD_Y = 18;
const PITCH = { least: 26, most: 50, enlarged: 80 };
const LEAST_TASK = 54;
const ENLARGED_FROM = 460;

/** Widths of the parts of a row, from left to right. `run` is the least that the hop to the virtual server needs. */
function widthsOf(width: number, isPeek: boolean) {
	if (isPeek)
		return { margin: 8, client: 16, gap: width * 0.18, tab: 9, run: 0, server: 0, overlay: 34, task: width * 0.13 };
	if (width < 370)
		return { margin: 3, client: 42, gap: 30, tab: 36, run: 20, server: 34, overlay: 22, task: width * 0.22 };
	if (width < 480)
		return { margin: 5, client: 54, gap: 32, tab: 40, run: 30, server: 36, overlay: 26, task: width * 0.22 };
	if (width < 680)
		return { margin: 12, client: 64, gap: 56, tab: 42, run: 44, server: 48, overlay: 36, task: width * 0.21 };
	return { margin: 16, client: 72, gap: width * 0.125, tab: 42, run: 56, server: 76, overlay: 76, task: width * 0.23 };
}

/** @param given its height is the most that the picture should take */
export function ingressPlaces(view: Pick<IngressViewModel, 'rows'>, size: DiagramSize, given: Extent): IngressPlaces {
	const isPeek = size === 'peek';
	const count = Math.max(1, view.rows.length);
	const top = isPeek ? 6 : HEAD_Y + 8;
	const fitting = Math.floor((given.height - top - 2) / count);
	const most = size === 'focus' && given.height >= ENLARGED_FROM ? PITCH.enlarged : PITCH.most;
	const pitch = isPeek ? Math.max(8, Math.min(26, fitting)) : Math.max(PITCH.least, Math.min(most, fitting));
	const rowHeight = pitch - Math.max(2, Math.round((pitch - 16) / 5));
	const inner = (most: number): number => Math.min(most, rowHeight - (isPeek ? 2 : 5));
	const widths = widthsOf(given.width, isPeek);
	const nodeX = widths.margin + widths.client + widths.gap + widths.tab;
	const nameX = nodeX + (isPeek ? 5 : given.width < 480 ? 22 : 30);
	const longest = (texts: string[], px: number): number =>
		Math.max(0, ...texts.map((text) => textWidth(text, px, 'mono')));
	const name =
		longest(
			view.rows.map(({ machine }) => machine),
			12
		) + 5;
	const address =
		longest(
			view.rows.map(({ mark }) => mark.address),
			11
		) + 5;
	const allButTasks = nameX + name + widths.run + widths.server + widths.overlay + widths.margin + 4;
	// Long names first take room from the tasks. Then they make the picture wider than its place, which scrolls.
	const taskWidth = isPeek ? widths.task : Math.max(LEAST_TASK, Math.min(widths.task, given.width - allButTasks));
	const width = isPeek ? given.width : Math.max(given.width, Math.round(allButTasks + taskWidth));
	const behindName = widths.server + widths.overlay + taskWidth + (isPeek ? 0 : 4) + widths.margin;
	const serverX = width - behindName;
	const taskX = serverX + widths.server + widths.overlay;
	const room = serverX - widths.run - nameX;
	const fits = { below: rowHeight >= 34 && address <= room, beside: name + address + 4 <= room };
	const where = isPeek ? undefined : fits.below ? 'below' : fits.beside ? 'beside' : undefined;
	const label = where === 'below' ? Math.max(name, address) : where === 'beside' ? name + address + 4 : name;
	const rows = new Map<string, IngressPlace>();
	view.rows.forEach(({ machine }, i) => {
		const y = top + i * pitch + rowHeight / 2;
		const box = (x: number, width: number, height: number): Box => ({ x, y: y - height / 2, width, height });
		rows.set(machine, {
			y,
			nameX,
			nameEnd: isPeek ? serverX : nameX + label,
			address: where,
			tab: box(nodeX - widths.tab, widths.tab, inner(isPeek ? 10 : 28)),
			node: box(nodeX, (isPeek ? serverX : width - widths.margin) - nodeX, rowHeight),
			server: box(serverX, widths.server, inner(30)),
			task: box(taskX, taskWidth, inner(32))
		});
	});
	const ys = [...rows.values()].map(({ y }) => y);
	// Between two rows, so that its line to each of them is a curve.
	const clientY = top + rowHeight / 2 + (count === 1 ? 0 : Math.floor(count / 2) - 0.5) * pitch;
	return {
		width,
		height: Math.max(top + count * pitch + 2, isPeek ? clientY + 28 : 0),
		client: boxAround(
			{ x: widths.margin + widths.client / 2, y: clientY },
			{ width: widths.client, height: isPeek ? 16 : 38 }
		),
		rows,
		overlay: ys.length > 1 ? { x: taskX - widths.overlay / 2 - 2, y1: ys[0]!, y2: ys.at(-1)! } : undefined,
		columns: {
			client: widths.margin + widths.client / 2,
			port: nodeX - widths.tab / 2,
			server: serverX + widths.server / 2,
			task: taskX + taskWidth / 2
		}
	};
}

/** The heads of the columns, and whether there's room between them for the name of the overlay. */
export function ingressHeads(
	{ columns, overlay }: IngressPlaces,
	words: Words['ingress']
): { heads: { text: string; x: number }[]; hasOverlayName: boolean } {
	const boxOf = ({ text, x }: { text: string; x: number }): Box =>
		boxAround({ x, y: 0 }, { width: textWidth(text, 12, 'sans', 600) + 2, height: 1 });
	const headsOf = (texts: Record<Column, string>) =>
		(['client', 'port', 'server', 'task'] as const).map((column) => ({ text: texts[column], x: columns[column] }));
	const long = headsOf(words.columns);
	const isCrowded = columns.task < 440 || long.slice(1).some((head, i) => overlap(boxOf(head), boxOf(long[i]!)));
	const heads = isCrowded ? headsOf(words.columnsShort) : long;
	const name = overlay && boxAround({ x: overlay.x, y: 0 }, { width: textWidth('VXLAN', 11) + 10, height: 1 });
	return { heads, hasOverlayName: name !== undefined && !heads.some((head) => overlap(boxOf(head), name)) };
}

/** The tasks in a node's row: as many as fit with their whole names, and the number of the others. */
export function taskBoxes(
	tasks: readonly TaskMark[],
	chosen: string | undefined,
	room: Box,
	isPeek: boolean
): { boxes: (Box & { task: TaskMark })[]; more: number } {
	const needed = isPeek ? 8 : 14 + Math.max(0, ...tasks.map(({ shortName }) => textWidth(shortName, 12, 'mono')));
	const { shown, more } = fewTasks(tasks, chosen, Math.max(1, Math.floor((room.width + 4) / (needed + 4))));
	const pitch = (room.width + 4 - (more > 0 ? textWidth(`+${more}`, 12) + 5 : 0)) / shown.length;
	return {
		boxes: shown.map((task, i) => ({ ...room, task, x: room.x + i * pitch, width: Math.max(4, pitch - 4) })),
		more
	};
}

/** A task's name in its box: without the stack's prefix if need be, then in two lines, and at last only its slot. */
export function taskLines({ name, shortName, slot }: TaskMark, { width, height }: Extent): string[] {
	const room = width - 13;
	const whole = firstThatFits([name, shortName], room, 12, 'mono');
	if (whole !== '') return [whole];
	const lines = wrapName(shortName, room, 12);
	if (lines.length === 2 && height >= 27 && /[-_.]$/.test(lines[0]!)) return lines;
	return [slot > 0 ? firstThatFits([`#${slot}`], room, 12, 'mono') : ''];
}
