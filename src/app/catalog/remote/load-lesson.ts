import type { Glossary } from '../../../core/lesson/course/glossary.ts';
import { LessonError } from '../../../core/lesson/lesson-error.ts';
import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import { EncodingError, decodeLessonFile, decodeTextFile } from '../../../common/decode-text.ts';
import type { RemoteLessonTexts } from '../../../languages/en/elsewhere.ts';
import {
	folderOf,
	LANGUAGE_INFO,
	LANGUAGES,
	pageLanguageOf,
	SOURCE_LANGUAGE,
	type Language,
	type LanguageTag
} from '../../../core/locale/languages.ts';
import { languageTag } from '../../../core/locale/language-tags.ts';
import { translationUrl } from '../../routing/remote-lesson.ts';
import { showConfirmDialog } from '../../ui/widgets/confirm-dialog.ts';
import { saveValue, loadValue } from '../../storage/storage.ts';
import { SITE_LANGUAGES } from '../../routing/site-languages.ts';
import { loadGlossary } from '../site-index.ts';
import { fetchRemote, type RemoteResponse } from './fetch-remote.ts';
import { parseRemoteLesson } from './parse-remote.ts';
import { withPictures } from './pictures.ts';
import { withFilesFrom } from './start-files.ts';

const TEXTS = import.meta.glob<RemoteLessonTexts>('../../../languages/*/elsewhere.ts', {
	eager: true,
	import: 'elsewhere'
});
const textsIn = (language: LanguageTag): RemoteLessonTexts =>
	TEXTS[`../../../languages/${folderOf(pageLanguageOf(language), 'elsewhere.ts')}/elsewhere.ts`]!;

/** Size limit for a lesson file, about 100 times the size of a typical lesson. */
const MAX_BYTES = 2_000_000;

/** The non-Latin writing systems used to guess a lesson's language. */
const SCRIPTS = ['Hangul', 'Han', 'Cyrillic', 'Arabic'].map((name) => new RegExp(`\\p{Script=${name}}`, 'u'));

/** A localised error for a remote lesson that can't be opened. The message is '' if the learner cancelled. */
class RemoteLessonError extends Error {
	override name = 'RemoteLessonError';
}

/**
 * Loads a lesson from another site, after asking for the learner's consent. Falls back to another language if the
 * translation is missing.
 * @param lesson URL of the lesson's file in the source language
 * @param onRefused called with the error if loading fails, or with undefined if the learner cancels
 */
export async function loadRemoteLesson(
	lesson: string,
	language: LanguageTag,
	onRefused: (problem: { title: string; text: string } | undefined) => void
): Promise<Lesson | undefined> {
	try {
		return await loadOnce(lesson, language);
	} catch (error) {
		if (!(error instanceof RemoteLessonError)) throw error;
		onRefused(error.message ? { title: textsIn(language).failed, text: error.message } : undefined);
		return undefined;
	}
}

const loading = new Map<string, Promise<Lesson>>();

function loadOnce(lesson: string, language: LanguageTag): Promise<Lesson> {
	const key = `${language} ${lesson}`;
	const known = loading.get(key) ?? load(lesson, language);
	loading.set(key, known);
	known.catch(() => loading.delete(key));
	return known;
}

async function load(lesson: string, language: LanguageTag): Promise<Lesson> {
	const t = textsIn(language);
	const { host } = new URL(lesson);
	if (!(await requestConsent(lesson, t.ask(host), t.about(lesson), t))) throw new RemoteLessonError('');
	let missing = '';
	for (const one of translationUrl(lesson, language) ? new Set([language, ...LANGUAGES]) : [undefined]) {
		const address = one ? translationUrl(lesson, one)! : lesson;
		const response = await request(address, lesson, t);
		missing = t.missing(new URL(response.address).host, response.status);
		if (response.status !== 200) continue;
		if (response.bytes.byteLength > MAX_BYTES) throw new RemoteLessonError(t.tooLarge);
		try {
			const text = decodeTextFile(new Uint8Array(response.bytes));
			const read = await parseRemoteLesson(
				{ text, language: one ?? languageOfFile(address) ?? languageOf(text), file: address },
				lesson,
				await glossary(),
				(name) => fetchSibling(name, response.address, t)
			);
			const shown = await withFilesFrom(await withPictures(read, response.address), response.address);
			const source = t
				.source(linkTo(response.address))
				.replace('<p', `<p lang="${pageLanguageOf(language)}" dir="ltr"`);
			return { ...shown, intro: source + shown.intro };
		} catch (error) {
			if (error instanceof EncodingError) throw new RemoteLessonError(t.broken(`${error.line}: ${error.message}`));
			if (error instanceof LessonError) throw new RemoteLessonError(t.broken(error.message));
			throw error;
		}
	}
	throw new RemoteLessonError(missing);
}

/**
 * Fetches a file relative to the lesson's URL, or returns undefined if it's missing. Network errors count as missing,
 * because some servers omit CORS headers on a 404.
 */
async function fetchSibling(
	name: string,
	lesson: string,
	t: RemoteLessonTexts
): Promise<{ text: string; file: string } | undefined> {
	const { href, origin } = new URL(name, lesson);
	const response = await fetchRemote(href, origin).catch(() => undefined);
	if (typeof response !== 'object' || response.status !== 200) return undefined;
	if (response.bytes.byteLength > MAX_BYTES) throw new RemoteLessonError(t.tooLarge);
	const text = decodeLessonFile(new Uint8Array(response.bytes), href);
	// Treat HTML as a missing file, because some servers return their home page instead of a 404.
	return text.trimStart().startsWith('<') ? undefined : { text, file: href };
}

/**
 * Fetches a lesson file. On a redirect to another site, asks for consent before following it, and again once the
 * destination is known.
 */
async function request(address: string, lesson: string, t: RemoteLessonTexts): Promise<RemoteResponse> {
	const { host, origin, protocol } = new URL(address);
	const unreachable = (): never => {
		throw new RemoteLessonError(t.unreachable(host));
	};
	const known = savedConsents().flatMap((one) => (one.startsWith(`${lesson} `) ? one.slice(lesson.length + 1) : []));
	const response = await fetchRemote(address, [origin, ...known].join(' ')).catch(unreachable);
	if (response !== 'elsewhere') return response;
	if (!(await showConfirmDialog({ title: t.askOnward(host), text: t.aboutOnward(host), yes: t.follow, no: t.cancel })))
		throw new RemoteLessonError('');
	// HTTPS may only redirect to HTTPS, so that a public site can't reach an HTTP server on the learner's computer.
	const moved = await fetchRemote(address, protocol === 'https:' ? 'https:' : '*').catch(unreachable);
	if (moved === 'elsewhere') return unreachable();
	const site = new URL(moved.address);
	if (!(await requestConsent(`${lesson} ${site.origin}`, t.ask(site.host), t.answered(host, moved.address), t)))
		throw new RemoteLessonError('');
	return moved;
}

const isAddresses = (value: unknown): value is string[] =>
	Array.isArray(value) && value.every((one) => typeof one === 'string');

/** Returns the saved consents. Each is a lesson's URL, or "URL origin" for an approved redirect. */
const savedConsents = (): string[] => loadValue('from', isAddresses) ?? [];

let promptQueue = Promise.resolve(false);

/** Asks for the learner's consent, unless it has been saved before. Prompts are shown one at a time. */
function requestConsent(what: string, title: string, text: string, t: RemoteLessonTexts): Promise<boolean> {
	return (promptQueue = promptQueue.then(async () => {
		if (savedConsents().includes(what)) return true;
		const isWanted = await showConfirmDialog({ title, text, yes: t.open, no: t.cancel });
		if (isWanted) saveValue('from', [...savedConsents(), what]);
		return isWanted;
	}));
}

/** Returns an HTML link to `address`, labelled with its host name. */
function linkTo(address: string): string {
	const link = document.createElement('a');
	link.href = address;
	link.target = '_blank';
	link.rel = 'noreferrer';
	link.textContent = new URL(address).host;
	return link.outerHTML;
}

const languageOfFile = (address: string): LanguageTag | undefined =>
	languageTag(/\/([^/]+)\.md$/i.exec(new URL(address).pathname)?.[1] ?? '');

/**
 * Guesses a lesson's language from the writing system of its title. Used when the file name doesn't specify a language.
 */
function languageOf(text: string): Language {
	const title = /^title:(.*)/m.exec(text)?.[1] ?? '';
	const script = SCRIPTS.find((one) => one.test(title));
	return LANGUAGES.find((one) => script?.test(LANGUAGE_INFO[one].name)) ?? SOURCE_LANGUAGE;
}

/** Loads this site's glossary in all languages, so that remote lessons can link to its terms. */
async function glossary(): Promise<Glossary> {
	const all = await Promise.all(SITE_LANGUAGES.map(loadGlossary));
	const entryOf = (id: string) =>
		Object.fromEntries(SITE_LANGUAGES.map((language, i) => [language, all[i]!.find((term) => term.id === id)!]));
	return new Map(all[0]!.map(({ id }) => [id, entryOf(id)]));
}
