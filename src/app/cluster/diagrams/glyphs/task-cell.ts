import type { TaskMark } from '../../../../core/view/replicas/replicas.ts';
import type { CellLayout } from '../replicas/node-grid.ts';
import { firstThatFits } from '../layout/text.ts';
import { serviceStyle } from './service-style.ts';
import { taskStyle, type TaskStyle } from './task-style.ts';

type CellTask = Pick<TaskMark, 'state' | 'lost' | 'health' | 'stopping' | 'version' | 'isNewVersion'>;

/**
 * The style of a task's cell. 'old' is a running task that a service update will replace, and 'stopping' is a task that
 * is being shut down.
 */
export type CellStyle = TaskStyle | 'old' | 'stopping';

/** The SVG paths and colours needed to draw a task's cell. Unused paths are empty strings. */
export interface CellShape {
	look: CellStyle;
	/** True if no part of the cell is filled with the service's colour. */
	isEmpty: boolean;
	body: string;
	/** Path of the area that is filled with the service's colour and pattern. The area grows as the task starts. */
	part: string;
	fill: string;
	/** Background colour of the cell, or '' to use the default from the CSS. */
	background: string;
	/** Name of the service's pattern, or '' for a solid colour. */
	pattern: string;
	sign: string;
	signTransform: string;
	/** The task's name or slot number, or '' if neither fits. */
	label: string;
}

export function cellShape(task: TaskMark, { kind, width, height }: Omit<CellLayout, 'perRow'>): CellShape {
	const look = cellStyle(task);
	const service = serviceStyle(task.order);
	const share = look === 'running' || look === 'coming' ? (SHARE[task.listed] ?? 0) : 0;
	const hasLabel = kind !== 'cell';
	const scale = hasLabel ? 0.75 : height / 12;
	const radius = height > 8 ? 2.5 : 1;
	const names = kind === 'name' ? [task.name, task.shortName] : [];
	return {
		look,
		isEmpty: share === 0,
		body: box(0, 0, width, height, radius),
		part: share === 0 ? '' : fillPath(share, hasLabel ? BAR : width, height, radius),
		fill: service.fill,
		background: look === 'running' ? (hasLabel ? service.soft : service.fill) : '',
		pattern: service.pattern,
		sign: look === 'old' ? FRAME : signOf(task),
		signTransform: `translate(${hasLabel ? 1 : 0} ${(height - 12 * scale) / 2}) scale(${scale})`,
		label: kind === 'cell' ? '' : firstThatFits([...names, String(task.slot || '')], width - BAR - 6, 11, 'mono')
	};
}

export function cellStyle(task: CellTask): CellStyle {
	const look = taskStyle(task);
	if (task.stopping && (look === 'running' || look === 'coming')) return 'stopping';
	return look === 'running' && task.version !== '' && !task.isNewVersion ? 'old' : look;
}

/** Width of the coloured bar beside a label. */
const BAR = 6;
const SHARE: Readonly<Record<string, number>> = {
	assigned: 0.12,
	accepted: 0.12,
	preparing: 0.3,
	ready: 0.5,
	starting: 0.75,
	running: 1
};

// Returns the path that fills the bottom `share` (0 to 1) of a cell, inside its border.
function fillPath(share: number, width: number, height: number, radius: number): string {
	const edge = height > 6 ? 0.55 : 0.3;
	const high = (height - 2 * edge) * share;
	return box(edge, height - edge - high, width - 2 * edge, high, Math.min(radius - edge, high / 2));
}

function box(x: number, y: number, width: number, height: number, r: number): string {
	const round = (n: number): number => Math.round(n * 100) / 100;
	const [w, h] = [round(width - 2 * r), round(height - 2 * r)];
	return `M${round(x + r)} ${round(y)}h${w}a${r} ${r} 0 0 1 ${r} ${r}v${h}a${r} ${r} 0 0 1 ${-r} ${r}h${-w}a${r} ${r} 0 0 1 ${-r} ${-r}v${-h}a${r} ${r} 0 0 1 ${r} ${-r}z`;
}

// SVG paths of the state symbols, each drawn in a 12 × 12 square.
const CHECK = 'M3 6.3 5.2 8.5 9.2 3.8';
const CROSS = 'M3.4 3.4l5.2 5.2M8.6 3.4 3.4 8.6';
const SLASH = 'M3 9 9 3';
const QUESTION = 'M4.2 4.6a1.9 1.9 0 1 1 2.8 1.6C6.2 6.6 6 7 6 7.5M6 9.3v.1';
const WARNING = 'M6 2.8v3.8M6 9.2v.1';
const SQUARE = 'M3.8 3.8h4.4v4.4H3.8z';
const FRAME = 'M2 2h8v8H2z';

function signOf({ state, stopping, health }: CellTask): string {
	if (health === 'unhealthy') return WARNING;
	if (state === 'complete') return CHECK;
	if (state === 'failed') return CROSS;
	if (state === 'rejected') return SLASH;
	if (state === 'lost' || state === 'orphaned') return QUESTION;
	return stopping || state === 'shutdown' || state === 'remove' ? SQUARE : '';
}
