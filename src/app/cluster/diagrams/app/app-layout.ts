import { group, max, min } from 'd3';
import type { AppBox } from '../../../../core/view/app/app.ts';
import type { Box, Extent } from '../layout/boxes.ts';
import type { Point } from '../motion.ts';
import type { Card } from './cards.ts';

/**
 * Positions of the App diagram's boxes, links and stacks. Link labels are placed separately, because they change with
 * each request.
 */
export interface AppLayout extends Extent {
	/** The positioned boxes, indexed by `AppBox.key`. */
	boxes: Map<string, PlacedBox>;
	paths: Map<string, LinkPath>;
	stacks: (Box & { name: string })[];
}

export interface PlacedBox extends Box {
	card: Card;
	/** Distance from the top of the box to the centre of the tab that lists its ports. */
	tabY: number;
}

/** The geometry of a link between two boxes. */
export interface LinkPath {
	d: string;
	/** Position of the arrowhead. It points right if `heading` is 1, and left if `heading` is -1. */
	end: Point;
	heading: number;
	/** True if the link curves upwards to its target, which leaves more space for a label above the line. */
	isRising?: boolean;
	/** A horizontal range without boxes, along which the link's labels can be placed. */
	label: { left: number; right: number; y: number };
}

export const MARGIN = 8;
export const STACK = { side: 7, top: 20, bottom: 6 };

export function stackOutlines(boxes: readonly AppBox[], placed: AppLayout['boxes']): AppLayout['stacks'] {
	const stacked = boxes.filter(({ stack }) => stack !== '');
	return [...group(stacked, ({ stack }) => stack)].map(([name, members]) => {
		const all = members.map(({ key }) => placed.get(key)!);
		const x = min(all, (box) => box.x)! - STACK.side;
		const y = min(all, (box) => box.y)! - STACK.top;
		const right = max(all, (box) => box.x + box.width)! + STACK.side;
		return { name, x, y, width: right - x, height: max(all, (box) => box.y + box.height)! + STACK.bottom - y };
	});
}
