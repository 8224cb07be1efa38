import type { PostButtonTexts } from '../../../../languages/en/post-buttons.ts';
import { folderOf, preferredLanguage, type Language } from '../../../../core/locale/languages.ts';
import { OVERRIDES } from '../styles.ts';
import { themeAt } from '../host-page.ts';

const TEXTS = import.meta.glob<PostButtonTexts>('../../../../languages/*/post-buttons.ts', {
	eager: true,
	import: 'postButtons'
});

/** The language, theme and colours of everything that we add to a post. */
export interface Appearance {
	language: Language;
	texts: PostButtonTexts;
	theme: 'light' | 'dark';
	/** The values of `--swarm-paper` and so on. */
	properties: [name: string, value: string][];
}

/** Reads an option from the <swarm-lab> or <script> element, with or without the `data-` prefix. */
export const optionOf = (source: Element, name: string): string | null =>
	source.getAttribute(name) ?? source.getAttribute(`data-${name}`);

/**
 * @param source the <swarm-lab> or <script> element that enabled the post
 * @param text an element in the post, from which unset options are inherited
 * @param written the language of the post's text, or '' if it's unknown
 */
export function appearanceOf(source: Element, text: Element, written: string): Appearance {
	const declared = optionOf(source, 'lang') || text.closest('[lang]')?.getAttribute('lang');
	const language = preferredLanguage([declared || written || navigator.language, ...navigator.languages]);
	const theme = optionOf(source, 'theme');
	const style = getComputedStyle(source.shadowRoot ? source : text);
	return {
		language,
		texts: TEXTS[`../../../../languages/${folderOf(language, 'post-buttons.ts')}/post-buttons.ts`]!,
		theme: theme === 'light' || theme === 'dark' ? theme : themeAt(text),
		properties: OVERRIDES.map((name) => [`--swarm-${name}`, style.getPropertyValue(`--swarm-${name}`)])
	};
}

export function applyAppearance(element: HTMLElement, { language, theme, properties }: Appearance): void {
	element.lang = language;
	element.style.colorScheme = theme;
	for (const [name, value] of properties) element.style.setProperty(name, value);
}
