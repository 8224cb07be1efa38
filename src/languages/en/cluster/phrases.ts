import { MAX_NAMES, span, THIN_SPACE } from '../../../core/view/text/common.ts';

export const count = (n: number, one: string, many = `${one}s`): string => `${n} ${n === 1 ? one : many}`;
export const lasting = (ms: number): string => {
	const { n, unit } = span(ms);
	return `${n}${THIN_SPACE}${unit}`;
};
export const list = (names: readonly string[]): string =>
	names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
/** Joins names into a list. A long list is cut off with "and N more". */
export const listSome = (names: readonly string[]): string =>
	names.length <= MAX_NAMES ? list(names) : list([...names.slice(0, 4), `${names.length - 4} more`]);
export const batch = (n: number): string =>
	n === 0 ? 'all tasks at once' : n === 1 ? 'one task at a time' : `${n} tasks at a time`;
