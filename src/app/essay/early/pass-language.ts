import { SOURCE_LANGUAGE } from '../../../core/locale/languages.ts';
import { isText, saveValue, loadValue } from '../../storage/storage.ts';

/**
 * Saves a translated page's language when the reader follows a link into the app, unless they already have a
 * preference. Pages in the source language don't do this, because readers of any language land on them.
 */
export function passLanguage(): void {
	const { lang } = document.documentElement;
	if (lang === SOURCE_LANGUAGE) return;
	const pass = ({ target }: Event): void => {
		const leadsOn = target instanceof Element && target.closest('a[href^="./"]:not([hreflang]), [data-sandbox]');
		if (leadsOn && !loadValue('language', isText)) saveValue('language', lang);
	};
	for (const type of ['click', 'auxclick', 'contextmenu']) addEventListener(type, pass, true);
}
