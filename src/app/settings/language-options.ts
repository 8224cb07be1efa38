import { nameOf } from '../../core/locale/language-tags.ts';
import { isLanguage, LANGUAGE_INFO, type LanguageTag } from '../../core/locale/languages.ts';
import { SITE_LANGUAGES } from '../routing/site-languages.ts';

/** Returns the choices of a language selector, each under its own name. */
export const languageOptions = (): { value: LanguageTag; text: string; lang: LanguageTag }[] =>
	SITE_LANGUAGES.map((tag) => ({
		value: tag,
		text: isLanguage(tag) ? LANGUAGE_INFO[tag].short : nameOf(tag),
		lang: tag
	}));
