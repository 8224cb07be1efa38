import { LANGUAGES } from '../core/locale/languages.ts';
import { TEXT_SIZES } from './class-plan.ts';

/**
 * Whether the end of a class link is missing. A link of version 1 only shows that if it stops in the middle of something.
 * @param course IDs of all lessons
 */
export function cutOf(text: string, course: readonly string[]): 'certain' | 'likely' | undefined {
	// Programs that find addresses in a text may add what comes after them.
	if (text.startsWith('v=')) return /&end\b/.test(text) ? undefined : 'certain';
	const last = text.slice(text.lastIndexOf('&') + 1);
	const [key, value] = last.split('=');
	if (!value) return 'likely';
	const isPartOf = (known: readonly string[], word: string): boolean =>
		!known.includes(word) && known.some((one) => one.startsWith(word));
	const isCut =
		(key === 'lessons' && isPartOf(course, value.slice(value.lastIndexOf('.') + 1))) ||
		(key === 'lang' && isPartOf(LANGUAGES, value)) ||
		(key === 'size' && isPartOf(TEXT_SIZES.map(String), value)) ||
		// Half a character.
		(key === 'name' && /%.?$|\ufffd$/.test(new URLSearchParams(last).get('name')!) && !/%25.?$/.test(value));
	return isCut ? 'likely' : undefined;
}
