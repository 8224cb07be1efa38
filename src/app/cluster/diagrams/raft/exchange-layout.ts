// Lays out exchanges between managers. Each line is a bubble in its manager's row, and the messages run between the rows.
import { max } from 'd3';
import type { Column, Line, Message, Script, Spot } from '../../../../languages/narration/raft-script.ts';
import type { Box } from '../layout/boxes.ts';
import { labelAt, sans, widthIn, type Font, type Label } from '../layout/labels.ts';
import type { Point } from '../motion.ts';
import { rowOf, type Frame } from '../rows/frame.ts';

export interface Bubble extends Box, Pick<Line, 'machine' | 'column' | 'look'> {
	key: string;
	label: Label;
}

export interface Way {
	key: string;
	message: Message;
	/** The corners, from the sender to the receiver, or to where the message was lost. */
	points: Point[];
}

export interface PlacedExchange {
	script: Script;
	bubbles: Bubble[];
	ways: Way[];
}

/** The horizontal stretch of the rows that exchanges can use. */
export interface Stretch {
	x: number;
	width: number;
}

/** `wording` is the index of the lines' wordings, and `causes` says which of the first column's lines are drawn. */
interface Detail {
	wording: number;
	px: number;
	causes: 'all' | 'passed' | 'none';
}

/** These have room for the lines that are still to come, and need rows that are higher than their bubbles. */
const LARGE: readonly Detail[] = [
	{ wording: 0, px: 15, causes: 'all' },
	{ wording: 0, px: 14, causes: 'all' },
	{ wording: 0, px: 13, causes: 'all' },
	{ wording: 1, px: 15, causes: 'all' },
	{ wording: 1, px: 14, causes: 'all' },
	{ wording: 1, px: 13, causes: 'all' }
];

const DETAILS: readonly Detail[] = [
	{ wording: 0, px: 12.5, causes: 'all' },
	{ wording: 0, px: 11.5, causes: 'all' },
	{ wording: 1, px: 12.5, causes: 'all' },
	{ wording: 1, px: 11, causes: 'all' },
	{ wording: 1, px: 11, causes: 'passed' },
	{ wording: 2, px: 11, causes: 'all' },
	{ wording: 2, px: 11, causes: 'passed' },
	{ wording: 2, px: 11, causes: 'none' }
];

/** How far a message runs into a bubble before it turns, and the least room for an arrow or between two bubbles. */
const ROOM = { trunk: 9, arrow: 13, between: 6, spread: 90 };
const heightOf = (px: number): number => (px < 13 ? px + 10 : 2 * px + 2);
/** A lost message ends this far before a split, so that each side has its own cross. */
const BEFORE_SPLIT = 5;

/**
 * Returns a function that places one of `scripts`. Each has the most detailed wordings that fit.
 * @param isStory true if the scripts are the moments of one story. Their columns then stay in place.
 * @param toCome returns the lines that a script is likely to get, so that no large bubble moves while messages travel
 */
export function exchangeLayout(
	scripts: readonly Script[],
	stretch: Stretch,
	isStory: boolean,
	toCome: (script: Script) => Line[]
): (script: Script, frame: Frame) => PlacedExchange {
	return (script, frame) => {
		const family = isStory ? scripts.filter(({ key }) => key === script.key) : [script];
		const whole = isStory ? family : [{ ...script, lines: [...script.lines, ...toCome(script)] }];
		const large = LARGE.filter(({ px }) => heightOf(px) + ROOM.between <= (frame.rows[0]?.height ?? 0));
		const fitting = [
			...large.map((detail) => columnsFor(whole, detail, stretch)),
			...DETAILS.map((detail) => columnsFor(family, detail, stretch))
		].find(({ fits }) => fits);
		// Without room for the messages, the last word says how it ended.
		const last = script.lines.toSorted((a, b) => a.column - b.column).slice(-1);
		const shown = fitting
			? script
			: { ...script, lines: last.map((line) => ({ ...line, column: 1 as const })), messages: [] };
		const columns = fitting ?? columnsFor([shown], DETAILS.at(-1)!, stretch);
		return columns.fits ? place(shown, columns, frame) : { script, bubbles: [], ways: [] };
	};
}

interface Columns {
	fits: boolean;
	xs: Record<Column, number>;
	font: Font;
	pad: number;
	isDrawn(line: Line, script: Script): boolean;
	textOf(line: Line): string;
}

function columnsFor(scripts: readonly Script[], { wording, px, causes }: Detail, { x, width }: Stretch): Columns {
	const font = sans(px, 600);
	const pad = wording === 0 || px >= 14 ? 8 : wording === 1 ? 6 : 4;
	const textOf = ({ wordings }: Line): string => wordings[Math.min(wording, wordings.length - 1)]!;
	const isDrawn = (line: Line, { lines }: Script): boolean =>
		line.column > 0 ||
		causes === 'all' ||
		lines.length === 1 ||
		(causes === 'passed' && !lines.some(({ machine, column }) => column === 1 && machine === line.machine));
	const lines = scripts.flatMap((script) => script.lines.filter((line) => isDrawn(line, script)));
	const [cause, request, answer, result] = [0, 1, 2, 3].map(
		(column) => max(lines, (line) => (line.column === column ? widthIn(textOf(line), font) + 2 * pad : 0)) ?? 0
	) as [number, number, number, number];
	const hasAnswers = scripts.some(({ messages }) => messages.some(({ to }) => to.column === 2));
	const isPassed = scripts.some(({ messages }) => messages.some(({ to }) => to.column === 1));
	const xsFor = (spread: number): Record<Column, number> => {
		const first = x + (cause > 0 ? cause + ROOM.arrow + spread : 0);
		const second = first + ROOM.trunk + ROOM.arrow + spread;
		const after = first + request + (hasAnswers ? ROOM.between : ROOM.arrow) + spread;
		return { 0: x, 1: first, 2: second, 3: Math.max(after, hasAnswers ? second + answer + spread - 2 : 0) };
	};
	const endOf = (xs: Record<Column, number>): number =>
		Math.max(
			x + cause,
			request > 0 || isPassed ? xs[1] + request : 0,
			hasAnswers ? xs[2] + Math.max(answer, 8) : 0,
			result && xs[3] + result
		);
	const spare = x + width - endOf(xsFor(0));
	const xs = xsFor(Math.max(0, Math.min(ROOM.spread, Math.floor(spare / 3))));
	return { fits: spare >= 0, xs, font, pad, isDrawn, textOf };
}

function place(script: Script, { xs, font, pad, isDrawn, textOf }: Columns, frame: Frame): PlacedExchange {
	const bubbles = script.lines.flatMap((line): Bubble[] => {
		const { machine, column, look } = line;
		const row = rowOf(frame, machine);
		if (!row || !isDrawn(line, script)) return [];
		const height = Math.min(heightOf(font.px), row.height - 2);
		const middle = row.y + row.height / 2;
		const label = labelAt(textOf(line), xs[column] + pad, middle, font, 'inherit');
		const box = { x: xs[column], y: middle - height / 2, width: label.width + 2 * pad, height };
		return [{ key: `${machine} ${column}`, machine, column, look, label, ...box }];
	});
	/** A spot without a bubble is a point in its row. */
	const boxAt = ({ machine, column }: Spot): Box | undefined => {
		const row = rowOf(frame, machine);
		const bubble = bubbles.find((one) => one.machine === machine && one.column === column);
		return (
			bubble ?? (row && column > 0 ? { x: xs[column], y: row.y + row.height / 2, width: 0, height: 0 } : undefined)
		);
	};
	// Lost messages come first, so that the trunk that they share with others is drawn solid.
	const sorted = script.messages.toSorted((a, b) => Number(b.look === 'lost') - Number(a.look === 'lost'));
	const ways = sorted.flatMap((message): Way[] => {
		const [from, to] = [boxAt(message.from), boxAt(message.to)];
		const key = `${message.from.machine} ${message.from.column} ${message.to.machine} ${message.to.column}`;
		return from && to ? [{ key, message, points: stoppedAtSplit(route(from, to, message), message, frame) }] : [];
	});
	return { script, bubbles, ways };
}

/** Returns a way with right angles. All requests share one trunk, and so do all answers. */
function route(from: Box, to: Box, { from: { column }, look }: Message): Point[] {
	const [y1, y2] = [from.y + from.height / 2, to.y + to.height / 2];
	const way = Math.sign(y2 - y1);
	const start = { x: from.x + from.width, y: y1 };
	if (way === 0) return [start, { x: to.x, y: y2 }];
	if (column === 1) {
		const x = from.x + ROOM.trunk;
		return [
			{ x, y: y1 + (way * from.height) / 2 },
			{ x, y: y2 },
			{ x: to.x + (look === 'lost' ? 4 : 0), y: y2 }
		];
	}
	if (column === 0) {
		const x = start.x + 4;
		return [start, { x, y: y1 }, { x, y: y2 }, { x: to.x, y: y2 }];
	}
	const x = to.x + ROOM.trunk;
	// A lost answer ends before it joins the others.
	if (look === 'lost') return [start, { x: start.x + 6, y: y1 }];
	return [start, { x, y: y1 }, { x, y: y2 - (way * to.height) / 2 }];
}

/** Ends a lost message at the first split on its way. */
function stoppedAtSplit(points: Point[], { look }: Message, { splits }: Frame): Point[] {
	const [start, corner] = points as [Point, Point];
	const crossed = splits.map(({ y, height }) => y + height / 2).filter((y) => (y - start.y) * (y - corner.y) < 0);
	if (look !== 'lost' || crossed.length === 0) return points;
	return [start, { x: start.x, y: corner.y > start.y ? crossed[0]! - BEFORE_SPLIT : crossed.at(-1)! + BEFORE_SPLIT }];
}
