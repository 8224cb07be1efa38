import { textWidth } from '../diagrams/layout/text.ts';

export const TERM_LABEL = { px: 11, padding: 6, gap: 7 } as const;

/** Returns as much of a term's label as fits into its bar: the term and its leader, only the leader, or nothing. */
export function termLabel(term: string, leader: string, width: number): { term: string; leader: string } | undefined {
	const { px, padding, gap } = TERM_LABEL;
	const left = width - 1.5 * padding - textWidth(leader, px, 'mono');
	if (left < 0) return undefined;
	return { term: left >= textWidth(term, px) + gap ? term : '', leader };
}
