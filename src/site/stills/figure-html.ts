import Widget from '../../app/course/figure/Figure.svelte';
import { FIGURE_TEXTS } from '../../app/course/figure/lazy.ts';
import type { FigureData } from '../../app/essay/hydrate-figure.ts';
import { escapeText } from '../../core/formats/html.ts';
import type { Figure } from '../../core/lesson/figure/figure.ts';
import type { Language } from '../../core/locale/languages.ts';
import { renderComponent, type Rendered } from './render-component.ts';
import { stillOf } from './still.ts';

/**
 * Renders a figure with its still image, followed by the JSON needed to hydrate it.
 * @param name the name that other pages use to embed the figure
 */
export async function figureHtml(figure: Figure, language: Language, name: string): Promise<Rendered> {
	const [{ still, styles }, words] = await Promise.all([stillOf(figure, language), FIGURE_TEXTS[language].request()]);
	const widget = renderComponent(Widget, { figure, language, words, still, name }, figure.id);
	const data: FigureData = { figure: { ...figure, claims: [] }, language, name, outcome: still.outcome };
	const json = JSON.stringify(data).replaceAll('<', '\\u003c');
	const id = `props:${escapeText(figure.id)}`;
	return {
		html: `<div data-figure data-props="${id}">${widget.html}</div><script type="application/json" id="${id}">${json}</script>`,
		styles: [...widget.styles, ...styles]
	};
}

const DATA = /<script type="application\/json"[^<]*<\/script>/g;

/** Moves the figures' JSON to the end of the page. It's needed last, and compresses to half the size when grouped. */
export const withDataLast = (html: string): string => html.replace(DATA, '') + (html.match(DATA) ?? []).join('');
