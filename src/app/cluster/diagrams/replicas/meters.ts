// Lays out the bars that show how much of each node is reserved.
import { max, scaleLinear, sum } from 'd3';
import { resourceText } from '../../../../core/view/text/findings.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Box, Extent } from '../layout/boxes.ts';
import { labelAt, sans, widthIn, type Label, type Tone } from '../layout/labels.ts';
import type { Point } from '../motion.ts';
import type { RowScene } from './scene.ts';

interface Span {
	x: number;
	width: number;
}

/** A bar for a node's reservations. `lacking` is the waiting task's share, which sticks out at the end. */
export interface Meter extends Box {
	parts: (Span & { order: number })[];
	lacking: Span | undefined;
	/** The words inside a large bar, relative to its corner. */
	labels: Label[];
}

/** A bar of this height, in px, has room for words. */
export const LARGE_METER = 20;
const FONT = sans(11, 600);

/** Returns a function that lays out a row's meter. All meters have the same scale, and leave room for what's lacking. */
export function meters(
	rows: readonly RowScene[],
	{ width, height }: Extent,
	{ replicas: t }: ClusterTexts
): (row: RowScene, at: Point) => Meter | undefined {
	const usedOf = ({ node }: RowScene): number => sum(node.reservations?.parts ?? [], ({ amount }) => amount);
	const largest = max(rows, ({ node }) => node.reservations?.total) ?? 1;
	const longest = max(rows, (row) => usedOf(row) + row.lacking) ?? 0;
	const scale = scaleLinear([0, Math.max(largest, Math.min(2 * largest, longest))], [0, width]).clamp(true);
	return (row, at) => {
		const { reservations } = row.node;
		if (!reservations) return undefined;
		const labels: Label[] = [];
		let used = 0;
		const spanOf = (amount: number, wordings: (size: string) => string[], tone: Tone): Span => {
			const x = scale(used);
			used += amount;
			const span = { x, width: scale(used) - x };
			const all = height < LARGE_METER ? [] : wordings(resourceText(reservations.resource, amount));
			const text = all.find((one) => widthIn(one, FONT) + 6 <= span.width);
			if (text) labels.push(labelAt(text, x + (span.width - widthIn(text, FONT)) / 2, height / 2, FONT, tone));
			return span;
		};
		return {
			...at,
			width: scale(reservations.total),
			height,
			parts: reservations.parts.map(({ amount, order, service }) => ({
				...spanOf(amount, (size) => t.share(service, size), 'ink'),
				order
			})),
			lacking: row.lacking > 0 ? spanOf(row.lacking, t.lacking, 'bad') : undefined,
			labels
		};
	};
}
