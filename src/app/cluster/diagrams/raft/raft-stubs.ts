import { sum } from 'd3';
import type { RaftViewModel } from '../../../../core/view/raft/raft.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Box } from '../layout/boxes.ts';
import { textWidth } from '../layout/text.ts';
import type { Point } from '../motion.ts';

/** The label of a machine that isn't a manager. */
export interface Stub {
	name: string;
	/** A short description of the machine's role or state, or '' if it doesn't fit. */
	note: string;
}

/** The layout of a non-manager's label. `x` and `y` are the centre of its icon. */
export interface StubLayout extends Point {
	hasName: boolean;
	note: string;
	width: number;
}

/**
 * Dimensions of a non-manager's label, in px. `shape` is the distance from the left edge to the icon's centre, and
 * `name` from that centre to the text.
 */
export const STUB = { row: 26, height: 22, shape: 12, name: 11, space: 6, gap: 6 } as const;
const MAX_ROWS = 3;
const NAMELESS = 11;

export function stubsOf({ workers, outsiders }: RaftViewModel, { raft }: ClusterTexts): Stub[] {
	return [
		...workers.map(({ mark }) => ({ name: mark.machine, note: raft.worker(mark) })),
		...outsiders.map(({ mark }) => ({ name: mark.machine, note: raft.outsider(mark) }))
	];
}

function widthOf({ name, note }: Stub): number {
	const texts = textWidth(name, 12, 'mono') + (note === '' ? 0 : STUB.space + textWidth(note, 12));
	return Math.ceil(STUB.shape + STUB.name + texts + STUB.space + 1);
}

/** Returns the width that the labels need if they're all in one row. */
export const rowWidth = (stubs: readonly Stub[]): number => sum(stubs, (stub) => widthOf(stub) + STUB.gap);

/**
 * Arranges the labels of non-managers in rows, and returns their total height. If they don't fit, it drops their
 * descriptions, then their names, and finally the excess machines.
 */
export function addStubs(layout: Map<string, StubLayout>, stubs: readonly Stub[], area: Omit<Box, 'height'>): number {
	const plain = stubs.map(({ name }) => ({ name, note: '' }));
	const fits = (stub: Stub): boolean => rowWidth([stub]) <= area.width;
	const named = [stubs.map((stub, i) => (fits(stub) ? stub : plain[i]!)), plain]
		.map((all) => inRows(all, widthOf, area.width))
		.find((rows) => rows.length <= MAX_ROWS && plain.every(fits));
	const measure = named ? widthOf : (): number => NAMELESS;
	const rows = named ?? inRows(plain, measure, area.width).slice(0, MAX_ROWS);
	for (const [i, row] of rows.entries()) {
		let x = area.x + (area.width + STUB.gap - sum(row, (stub) => measure(stub) + STUB.gap)) / 2;
		for (const stub of row) {
			const width = measure(stub);
			const at = { x: x + (named ? STUB.shape : width / 2), y: area.y + (i + 0.5) * STUB.row };
			layout.set(stub.name, { ...at, hasName: named !== undefined, note: stub.note, width });
			x += width + STUB.gap;
		}
	}
	return rows.length * STUB.row;
}

function inRows(stubs: readonly Stub[], measure: (stub: Stub) => number, width: number): Stub[][] {
	const rows: Stub[][] = [];
	let left = 0;
	for (const stub of stubs) {
		const needed = measure(stub) + STUB.gap;
		if (needed > left) {
			rows.push([]);
			left = width;
		}
		rows.at(-1)!.push(stub);
		left -= needed;
	}
	return rows;
}
