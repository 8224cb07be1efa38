// The start of a machine's row, which looks the same in Replicas and Ingress.
import type { MachineMark } from '../../../../core/view/machine-mark.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';

/** The sizes of a row's icon and name, in px. `x` is where the name starts. */
export const ROW_HEADS = {
	large: { r: 10, x: 36, px: 13 },
	medium: { r: 7, x: 27, px: 12 },
	small: { r: 5, x: 20, px: 11 }
} as const;
export type RowHead = (typeof ROW_HEADS)[keyof typeof ROW_HEADS];

/** The font size and height of a line below the name, in px. */
export const SUBTITLE = { px: 11.5, line: 14 } as const;

/** Sorts machines for rows: those outside the cluster come first, such as the learner's laptop. */
export const inRowOrder = <Row>(rows: readonly Row[], isOutside: (row: Row) => boolean): Row[] => [
	...rows.filter(isOutside),
	...rows.filter((row) => !isOutside(row))
];

/** Returns the words below a machine's name: what has happened to it, or else its role. */
export function subtitleOf(mark: MachineMark, { machine: t }: ClusterTexts): { text: string; isFault: boolean } {
	const fault = t.condition[mark.condition] || (mark.isFormer ? '' : t.away[mark.away]);
	if (fault) return { text: fault, isFault: true };
	if (mark.instead) return { text: mark.instead === 'joining' ? t.joining : t.away.other, isFault: false };
	if (mark.state === 'none') return { text: t.notInSwarm, isFault: false };
	return { text: mark.isFormer ? t.former : mark.leader ? t.leader[0] : t.kind[mark.shape], isFault: false };
}
