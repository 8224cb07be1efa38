import { isLanguage, SOURCE_LANGUAGE } from '../../../core/locale/languages.ts';
import { saveValue, loadValue } from '../../work/storage/storage.ts';

/**
 * Whoever goes on from a translation to a lesson or the sandbox stays in its language, unless they've chosen one. The original
 * says nothing about its reader, because everybody gets links to it.
 */
export function passLanguage(): void {
	const { lang } = document.documentElement;
	if (lang === SOURCE_LANGUAGE) return;
	const pass = ({ target }: Event): void => {
		const leadsOn = target instanceof Element && target.closest('a[href^="./"]:not([hreflang]), [data-sandbox]');
		if (leadsOn && !loadValue('language', isLanguage)) saveValue('language', lang);
	};
	for (const type of ['click', 'auxclick', 'contextmenu']) addEventListener(type, pass, true);
}
