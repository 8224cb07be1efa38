import { group, max, min } from 'd3';
import type { AppBox } from '../../../../core/view/app.ts';
import type { Box, Extent } from '../layout/boxes.ts';
import type { Point } from '../motion.ts';
import type { Card } from './cards.ts';

/** Where everything is that doesn't change with each request. */
export interface Places extends Extent {
	/** By key. */
	boxes: Map<string, PlacedBox>;
	ways: Map<string, Way>;
	stacks: (Box & { name: string })[];
}

export interface PlacedBox extends Box {
	card: Card;
	/** The middle of the tab with its ports, from its top. */
	tabY: number;
}

/** The line of a link. */
export interface Way {
	d: string;
	/** Where its arrow is, and whether that points to the right (1) or to the left (-1). */
	end: Point;
	heading: number;
	/** It comes from below, so there's more room above it. */
	isRising?: boolean;
	/** Its label is close to this stretch, which is free of boxes. */
	label: { left: number; right: number; y: number };
}

export const MARGIN = 8;
export const STACK = { side: 7, top: 20, bottom: 6 };

export function outlinesOf(boxes: readonly AppBox[], placed: Places['boxes']): Places['stacks'] {
	const stacked = boxes.filter(({ stack }) => stack !== '');
	return [...group(stacked, ({ stack }) => stack)].map(([name, members]) => {
		const all = members.map(({ key }) => placed.get(key)!);
		const x = min(all, (box) => box.x)! - STACK.side;
		const y = min(all, (box) => box.y)! - STACK.top;
		const right = max(all, (box) => box.x + box.width)! + STACK.side;
		return { name, x, y, width: right - x, height: max(all, (box) => box.y + box.height)! + STACK.bottom - y };
	});
}
