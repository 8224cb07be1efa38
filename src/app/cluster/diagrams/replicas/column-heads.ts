import { isUnnoticed, type MachineMark } from '../../../../core/view/machine-mark.ts';
import type { NodeColumn } from '../../../../core/view/replicas/replicas.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import { textWidth, wrap, wrapName } from '../layout/text.ts';

/** The texts at the top of a node. */
export interface Head {
	height: number;
	labels: HeadLabel[];
}

/** A line of text in a node's header, positioned relative to the node's top left corner. */
export interface HeadLabel {
	kind: 'name' | 'title' | 'address' | 'status' | 'unnoticed';
	text: string;
	x: number;
	y: number;
}

export const HEAD = { height: 30, line: 15, baseline: 19.5, inset: 9, name: 30 } as const;
const NAME_PX = 13;
const STATUS_PX = 12;
const ADDRESS_PX = 11;
/** Gap between two texts on the same line, in px. */
const SPACE = 10;

/** Returns the node width needed to fit the longest machine name. */
export function headWidth(columns: readonly NodeColumn[]): number {
	return Math.max(0, ...columns.map(({ mark }) => nameEnd(mark))) + HEAD.inset;
}

const nameEnd = ({ machine }: MachineMark): number => HEAD.name + textWidth(machine, NAME_PX, 'mono');

/**
 * Lays out the headers of all nodes in a consistent format. If space is tight, it drops the address, then shortens the
 * managers' status, and finally moves the status to a second line.
 * @param isTall true if an address that doesn't fit beside the name may take a line of its own
 * @returns the headers, indexed by column key
 */
export function headsOf(
	columns: readonly NodeColumn[],
	width: number,
	form: 'columns' | 'rows' | 'low',
	texts: ClusterTexts,
	isTall = false
): Map<string, Head> {
	const marks = columns.map(({ mark }) => mark);
	const spaceBeside = (mark: MachineMark): number => width - HEAD.inset - nameEnd(mark) - SPACE;
	const rest = (mark: MachineMark, status: string): number => spaceBeside(mark) - textWidth(status, STATUS_PX);
	const addressFits = (mark: MachineMark, status: string): boolean =>
		rest(mark, status) >= textWidth(mark.address, ADDRESS_PX, 'mono') + SPACE;
	const usual = marks.filter(isHealthy);
	const isBrief = usual.some((mark) => rest(mark, texts.machine.head(mark)) < 0);
	const statusOf = (mark: MachineMark): string =>
		(isBrief && isHealthy(mark) && mark.manager) || texts.machine.head(mark);
	const hasAddresses = !isBrief && usual.every((mark) => addressFits(mark, statusOf(mark)));
	const isBelow = form === 'rows' || usual.some((mark) => rest(mark, statusOf(mark)) < 0);

	const headOf = (mark: MachineMark): Head => {
		const status = statusOf(mark);
		const names = wrapName(mark.machine, width - HEAD.name - HEAD.inset, NAME_PX);
		const lines = names.map((text): Line => ({ kind: 'name', text, x: HEAD.name }));
		const beside: Line[] = [];
		const hasAddress = hasAddresses && form !== 'rows' && addressFits(mark, form === 'low' ? status : '');
		if (hasAddress) beside.push({ kind: 'address', text: mark.address, x: nameEnd(mark) + SPACE });
		else if (isTall && mark.address) lines.push({ kind: 'address', text: mark.address, x: HEAD.name });
		if (!isBelow && (hasAddress ? addressFits(mark, status) : rest(mark, status) >= 0))
			beside.push(atRight(status, width));
		else if (form !== 'low' || !isHealthy(mark)) lines.push(...wrapped('status', status, width));
		if (isUnnoticed(mark) && form !== 'low') lines.push(...wrapped('unnoticed', texts.machine.unnoticed, width));
		return stacked(lines, beside);
	};
	return new Map(columns.map(({ key, mark }) => [key, headOf(mark)]));
}

/** Returns true if the node is ready, active and has no faults. */
function isHealthy(mark: MachineMark): boolean {
	const { state, condition, away, availability, manager, troubles } = mark;
	const isWell = condition === 'up' && away === '' && availability === 'active' && troubles === undefined;
	return isWell && state === 'ready' && manager !== 'Unreachable';
}

/** Lays out the header of the box that holds unassigned tasks. */
export function waitingHead(title: string, reason: string, width: number): Head {
	const first: Line = { kind: 'title', text: title, x: HEAD.inset };
	const x = HEAD.inset + textWidth(title, STATUS_PX, 'sans', 600) + SPACE;
	if (x + textWidth(reason, STATUS_PX) > width - HEAD.inset)
		return stacked([first, ...wrapped('status', reason, width)], []);
	return stacked([first], reason === '' ? [] : [{ kind: 'status', text: reason, x }]);
}

type Line = Omit<HeadLabel, 'y'>;

const atRight = (text: string, width: number): Line => ({
	kind: 'status',
	text,
	x: width - HEAD.inset - textWidth(text, STATUS_PX)
});

function wrapped(kind: 'status' | 'unnoticed', sentence: string, width: number): Line[] {
	const lines = wrap(sentence, width - HEAD.inset - 5, STATUS_PX, 'sans', kind === 'unnoticed' ? 600 : 500);
	return lines.map((text) => ({ kind, text, x: HEAD.inset }));
}

/**
 * Builds a header by stacking `lines` vertically.
 * @param beside additional texts for the first line
 */
function stacked(lines: Line[], beside: Line[]): Head {
	// Add 2 px after the first line, because the node's icon is taller than the text.
	const baseline = (i: number): number => HEAD.baseline + i * HEAD.line + (i > 0 ? 2 : 0);
	return {
		height: HEAD.height + baseline(lines.length - 1) - HEAD.baseline - (lines.length > 1 ? 2 : 0),
		labels: [
			...lines.map((line, i) => ({ ...line, y: baseline(i) })),
			...beside.map((line) => ({ ...line, y: HEAD.baseline }))
		]
	};
}
