import { SOURCE_LANGUAGE, LANGUAGES, type Language } from '../../../languages/table.ts';

const START = '#/from/';

/** Lessons from elsewhere have their address as their ID. No other lesson has a colon in its ID. */
export function isFromElsewhere(lesson: string): boolean {
	return /^https?:/.test(lesson);
}

/**
 * Reads `#/from/https://example.org/my-lesson/en.md`, which can be followed by `#` and the ID of a step. All languages of a
 * lesson have the same ID.
 */
export function lessonFrom(hash: string): { lesson: string; step: string } | undefined {
	if (!hash.startsWith(START)) return undefined;
	try {
		const address = hash.slice(START.length);
		// Some programs encode all of it.
		const url = new URL(/^https?%3A/i.test(address) ? decodeURIComponent(address) : address);
		const step = decodeURIComponent(url.hash.slice(1));
		url.hash = '';
		if (!isFromElsewhere(url.href)) return undefined;
		return { lesson: translationAt(rawFile(url.href), SOURCE_LANGUAGE) ?? rawFile(url.href), step };
	} catch {
		return undefined;
	}
}

/** The address of such a lesson in this page. */
export function hashFrom(lesson: string, step: string): string {
	return START + lesson + (step && `#${encodeURIComponent(step)}`);
}

/** People copy the address of GitHub's page for a file. The file itself is at another one. */
function rawFile(address: string): string {
	return address.replace(
		/^https:\/\/github\.com\/([^/]+\/[^/]+)\/(?:blob|raw)\//,
		'https://raw.githubusercontent.com/$1/'
	);
}

/** The address of a lesson's file in another language; undefined if the file isn't named after its language. */
export function translationAt(address: string, language: Language): string | undefined {
	const name = new RegExp(`/(${LANGUAGES.join('|')})\\.md(?=$|\\?)`);
	return name.test(address) ? address.replace(name, `/${language}.md`) : undefined;
}
