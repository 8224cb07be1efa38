import { memoized } from '../sim/memo.ts';

/** A Docker Engine API version, such as '1.24'. */
export type ApiVersion = string;

const numbersOf = memoized((version: ApiVersion): readonly number[] => version.split('.').map(Number));

/** Returns true if version `a` is older than `b`. The comparison is numeric, so '1.9' is older than '1.41'. */
export function isOlder(a: ApiVersion, b: ApiVersion): boolean {
	const left = numbersOf(a);
	const right = numbersOf(b);
	for (let i = 0; i < Math.max(left.length, right.length); i++) {
		const difference = (left[i] ?? 0) - (right[i] ?? 0);
		if (difference !== 0) return difference < 0;
	}
	return false;
}
