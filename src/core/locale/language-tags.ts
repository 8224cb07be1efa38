import { isLanguage, LANGUAGE_INFO, LANGUAGES, SOURCE_LANGUAGE, type LanguageTag } from './languages.ts';

/** The scripts in current use that are written from right to left. Firefox can't tell us: it lacks `getTextInfo`. */
const RIGHT_TO_LEFT = ['Adlm', 'Arab', 'Hebr', 'Mand', 'Nkoo', 'Rohg', 'Samr', 'Syrc', 'Thaa'];

const nameIn = (language: string, tag: string): string | undefined =>
	new Intl.DisplayNames([language, 'en'], { type: 'language', fallback: 'none' }).of(tag);

/**
 * Returns the usual spelling of a BCP 47 tag, such as `pt-BR` for `PT-br`, or undefined if the text isn't a tag.
 *
 * BCP 47's grammar also allows words such as `notes` and `en-draft`, so each part must have a known meaning. Many
 * three-letter words are codes as well (`new` is Newari), so those need a region or script, unless they're a locale.
 */
export function languageTag(text: string): LanguageTag | undefined {
	const own = LANGUAGES.find((language) => language.toLowerCase() === text.toLowerCase());
	if (own) return own;
	const tag = canonical(text);
	if (tag?.toLowerCase() !== text.toLowerCase()) return undefined;
	return text.length !== 3 || Intl.DisplayNames.supportedLocalesOf(tag).length > 0 ? tag : undefined;
}

/** Says why `languageTag` refuses a text, and what to write instead. */
export function tagProblem(text: string): string {
	const tag = canonical(text.replaceAll('_', '-'));
	if (!tag) return `\`${text}\` isn't a language tag. Use a BCP 47 tag, such as de, pt-BR or zh-Hant`;
	const { language, script } = new Intl.Locale(tag).maximize();
	return `\`${text}\` isn't a language tag here. For ${nameIn('en', tag)}, write ${languageTag(tag) ?? `${language}-${script ?? 'Latn'}`}`;
}

/** Returns the canonical form of a tag that has a name. It replaces aliases, such as `deu` with `de`. */
function canonical(text: string): string | undefined {
	if (!/^[a-z]{2,3}(?:-[a-z\d]{2,8})*$/i.test(text)) return undefined;
	try {
		const [tag] = Intl.getCanonicalLocales(text);
		return nameIn('en', tag!) && tag;
	} catch (error) {
		// The parts are in an order that BCP 47 doesn't allow.
		if (error instanceof RangeError) return undefined;
		throw error;
	}
}

/** Returns a language's name in another language, or by default its own name, as a menu shows it. */
export function nameOf(tag: LanguageTag, language?: LanguageTag): string {
	if (language !== undefined && language !== tag) return nameIn(language, tag) ?? tag;
	if (isLanguage(tag)) return LANGUAGE_INFO[tag].name;
	return (nameIn(tag, tag) ?? tag).replace(/^\p{Script=Latin}|^\p{Script=Cyrillic}/u, (first) => first.toUpperCase());
}

export const directionOf = (tag: LanguageTag): 'ltr' | 'rtl' =>
	// The shortcut spares most visitors the loading of Intl's data.
	tag !== SOURCE_LANGUAGE && RIGHT_TO_LEFT.includes(new Intl.Locale(tag).maximize().script ?? '') ? 'rtl' : 'ltr';

/** Returns the page's languages, followed by the other ones among `tags` in alphabetical order. */
export const withPageLanguages = (tags: readonly LanguageTag[]): LanguageTag[] => [
	...new Set([...LANGUAGES, ...tags.toSorted()])
];

/** Returns the HTML attributes for a text in a language. */
export const textAttributes = (tag: LanguageTag): { lang: LanguageTag; dir: 'ltr' | 'rtl' } => ({
	lang: tag,
	dir: directionOf(tag)
});
