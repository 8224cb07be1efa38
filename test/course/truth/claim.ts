import type { Statement } from './read.ts';
import type { Reality } from './reality.ts';

/** Undefined if the simulation can't tell. A function is called after the lesson, because the answer needs hindsight. */
export type Verdict = boolean | undefined | (() => boolean | undefined);

export interface Claim {
	kind: string;
	words: RegExp;
	/** @param parts the groups of `words`, or '' for one that hasn't matched */
	holds(real: Reality, parts: Parts, statement: Statement): Verdict;
}

type Parts = [string, string, string, string, string, string];

export const claim = (kind: string, words: RegExp, holds: Claim['holds']): Claim => ({ kind, words, holds });

/** Splits "a, b and c". */
export const namesIn = (list: string): string[] => list.split(/,? and |, /);

export const isSameSet = (a: readonly string[], b: readonly string[]): boolean =>
	a.every((one) => b.includes(one)) && b.every((one) => a.includes(one));

/** Converts mm:ss or mm:ss.d to virtual ms. */
export const timeOf = (clock: string): number =>
	Math.round(1000 * clock.split(':').reduce((all, part) => 60 * all + Number(part), 0));

/** Returns what a countdown shows. It rounds up. */
export const secondsUntil = ({ now }: Reality, t: number): number => Math.ceil((t - now) / 1000);
