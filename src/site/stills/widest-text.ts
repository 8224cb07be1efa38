import { memoized } from '../../core/sim/memo.ts';

/** Approximate character widths of DejaVu Sans, in em. */
const EMS: readonly (readonly [RegExp, number])[] = [
	[/[ijlIJ'\u202f]/, 0.29],
	[/[ .,:;/|f-]/, 0.34],
	[/[rt()[\]!]/, 0.41],
	[/[csz]/, 0.54],
	[/[wM→×]/, 0.84],
	[/[mW%…\u2e80-\uffef]/, 1],
	[/[A-Z]/, 0.71]
];
const DEFAULT_EM = 0.63;
const BOLD = 1.13;

const emOf = memoized((sign: string) => EMS.find(([signs]) => signs.test(sign))?.[1] ?? DEFAULT_EM);

/** Estimates a text's width in pixels. Assumes a wide font, because the reader's font isn't known at build time. */
export function widestText(text: string, px: number, weight: number): number {
	let ems = 0;
	for (const sign of text) {
		const em = emOf(sign);
		ems += weight > 500 && em < 1 ? em * BOLD : em;
	}
	return ems * px;
}
