import { LANGUAGES } from '../core/locale/languages.ts';
import { TEXT_SIZES } from './class-plan.ts';

/**
 * Detects a truncated class link. Version 1 links have no end marker, so truncation is only noticed in the middle of a
 * parameter.
 * @param course the IDs of all lessons
 */
export function detectTruncation(text: string, course: readonly string[]): 'certain' | 'likely' | undefined {
	// Allow text after `end`, because apps that auto-link URLs may include trailing characters.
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
		// The name ends in the middle of a percent-encoded character.
		(key === 'name' && /%.?$|\ufffd$/.test(new URLSearchParams(last).get('name')!) && !/%25.?$/.test(value));
	return isCut ? 'likely' : undefined;
}
