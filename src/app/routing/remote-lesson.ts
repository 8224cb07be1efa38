import { LANGUAGES, SOURCE_LANGUAGE, type LanguageTag } from '../../core/locale/languages.ts';

const START = '#/from/';

/** Returns true if the lesson is loaded from another site. The ID of such a lesson is its URL. */
export function isRemoteLesson(lesson: string): boolean {
	return /^https?:/.test(lesson);
}

/**
 * Parses a fragment such as `#/from/https://example.org/my-lesson/en.md`, optionally followed by `#` and a step ID. All
 * files in a language of the page yield the same lesson ID. A file in another language keeps its own, because
 * nothing else would tell the page that the file exists.
 */
export function parseRemoteLessonHash(hash: string): { lesson: string; step: string } | undefined {
	if (!hash.startsWith(START)) return undefined;
	try {
		const address = hash.slice(START.length);
		// Some programs percent-encode the whole URL.
		const url = new URL(/^https?%3A/i.test(address) ? decodeURIComponent(address) : address);
		const step = decodeURIComponent(url.hash.slice(1));
		url.hash = '';
		if (!isRemoteLesson(url.href)) return undefined;
		return { lesson: translationUrl(rawFile(url.href), SOURCE_LANGUAGE) ?? rawFile(url.href), step };
	} catch {
		return undefined;
	}
}

/** Returns the URL fragment that opens a step of a remote lesson. */
export function remoteLessonHash(lesson: string, step: string): string {
	return START + lesson + (step && `#${encodeURIComponent(step)}`);
}

/** Converts the URL of a file's page on GitHub, which is what people usually copy, to the URL of the raw file. */
function rawFile(address: string): string {
	return address.replace(
		/^https:\/\/github\.com\/([^/]+\/[^/]+)\/(?:blob|raw)\//,
		'https://raw.githubusercontent.com/$1/'
	);
}

/** Returns true for a remote lesson that's one file, so that the page can't know which translations it has. */
export const isSingleFile = (lesson: string): boolean =>
	isRemoteLesson(lesson) && !translationUrl(lesson, SOURCE_LANGUAGE);

/** Returns the URL of a lesson file's translation, or undefined if the file isn't named after a language of the page. */
export function translationUrl(address: string, language: LanguageTag): string | undefined {
	const name = new RegExp(`/(${LANGUAGES.join('|')})\\.md(?=$|\\?)`);
	return name.test(address) ? address.replace(name, `/${language}.md`) : undefined;
}
