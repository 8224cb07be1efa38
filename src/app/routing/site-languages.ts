import { LANGUAGES, type LanguageTag } from '../../core/locale/languages.ts';

const index = typeof document === 'undefined' ? undefined : document.getElementById('site-index')?.textContent;

/** The languages that readers can choose, from the site's index (catalog/site-index.ts). */
export const SITE_LANGUAGES: readonly LanguageTag[] =
	(index ? (JSON.parse(index) as { languages?: LanguageTag[] }).languages : undefined) ?? LANGUAGES;
