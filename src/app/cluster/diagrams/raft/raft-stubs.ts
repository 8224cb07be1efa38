import { sum } from 'd3';
import type { RaftViewModel } from '../../../../core/view/raft.ts';
import type { Words } from '../../../../languages/en/cluster.ts';
import type { Box } from '../layout/boxes.ts';
import { textWidth } from '../layout/text.ts';
import type { Point } from '../motion.ts';

/** A machine that isn't a manager. */
export interface Stub {
	name: string;
	/** What it is; '' if there's no room to say so. */
	note: string;
}

/** Its point is the middle of its shape. */
export interface StubPlace extends Point {
	hasName: boolean;
	note: string;
	width: number;
}

/** `shape` is from its left edge to the middle of its shape, and `name` from there to its name. */
export const STUB = { row: 26, height: 22, shape: 12, name: 11, space: 6, gap: 6 } as const;
const MOST_ROWS = 3;
const NAMELESS = 11;

export function stubsOf({ workers, outsiders }: RaftViewModel, { raft }: Words): Stub[] {
	return [
		...workers.map(({ mark }) => ({ name: mark.machine, note: raft.worker(mark) })),
		...outsiders.map(({ mark }) => ({ name: mark.machine, note: raft.outsider(mark) }))
	];
}

function widthOf({ name, note }: Stub): number {
	const texts = textWidth(name, 12, 'mono') + (note === '' ? 0 : STUB.space + textWidth(note, 12));
	return Math.ceil(STUB.shape + STUB.name + texts + STUB.space + 1);
}

/** What they take in one row. */
export const rowWidth = (stubs: readonly Stub[]): number => sum(stubs, (stub) => widthOf(stub) + STUB.gap);

/**
 * Adds them to `places` in rows. If there are many, they lose their notes and then their names, and those that there's still
 * no room for are left out. @returns their height
 */
export function addStubs(places: Map<string, StubPlace>, stubs: readonly Stub[], area: Omit<Box, 'height'>): number {
	const plain = stubs.map(({ name }) => ({ name, note: '' }));
	const fits = (stub: Stub): boolean => rowWidth([stub]) <= area.width;
	const named = [stubs.map((stub, i) => (fits(stub) ? stub : plain[i]!)), plain]
		.map((all) => inRows(all, widthOf, area.width))
		.find((rows) => rows.length <= MOST_ROWS && plain.every(fits));
	const measure = named ? widthOf : (): number => NAMELESS;
	const rows = named ?? inRows(plain, measure, area.width).slice(0, MOST_ROWS);
	for (const [i, row] of rows.entries()) {
		let x = area.x + (area.width + STUB.gap - sum(row, (stub) => measure(stub) + STUB.gap)) / 2;
		for (const stub of row) {
			const width = measure(stub);
			const at = { x: x + (named ? STUB.shape : width / 2), y: area.y + (i + 0.5) * STUB.row };
			places.set(stub.name, { ...at, hasName: named !== undefined, note: stub.note, width });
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
