import { MAX_NAMES, span } from '../../../core/view/text/common.ts';

/** Chinese numerals in the form used before a measure word. */
export const HAN: Readonly<Record<number, string>> = { 2: '两', 3: '三', 4: '四', 5: '五' };
export const UNITS = { s: '秒', min: '分钟', h: '小时', d: '天' };
export const lasting = (ms: number): string => {
	const { n, unit } = span(ms);
	return `${n} ${UNITS[unit]}`;
};
export const list = (names: readonly string[]): string =>
	names.length < 2 ? names.join('') : `${names.slice(0, -1).join('、')} 和 ${names.at(-1)}`;
/** Joins names for use before a Chinese word. Adds a trailing space if the result ends in a Latin name. */
export const listSome = (names: readonly string[]): string =>
	names.length <= MAX_NAMES ? `${list(names)} ` : `${names.slice(0, 4).join('、')} 等 ${names.length} 台机器`;
export const batch = (n: number, doing: string): string =>
	n === 0 ? `所有任务同时${doing}` : `每次${doing} ${n} 个任务`;

/** Adds the spaces that separate Latin names and numbers from surrounding Chinese characters. */
export function pad(text: string): string {
	if (/^\d+ 个/.test(text)) return ` ${text}`;
	return /^\w/.test(text) ? ` ${text} ` : text;
}
