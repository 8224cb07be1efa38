import Widget from '../../app/course/figure/Figure.svelte';
import { FIGURE_TEXTS } from '../../app/course/figure/lazy.ts';
import type { FigureData } from '../../app/essay/hydrate-figure.ts';
import { escapeText } from '../../core/formats/html.ts';
import type { Figure } from '../../core/lesson/figure/figure.ts';
import type { Language } from '../../core/locale/languages.ts';
import { rendered, type Rendered } from './rendered.ts';
import { stillOf } from './still.ts';

/**
 * A whole figure with its still, followed by the data that app/essay/hydrate-figure.ts needs.
 * @param name what other pages embed it by
 */
export async function figureHtml(figure: Figure, language: Language, name: string): Promise<Rendered> {
	const [{ still, styles }, words] = await Promise.all([stillOf(figure, language), FIGURE_TEXTS[language].request()]);
	const widget = rendered(Widget, { figure, language, words, still, name }, figure.id);
	const data: FigureData = { figure: { ...figure, claims: [] }, language, name, outcome: still.outcome };
	const json = JSON.stringify(data).replaceAll('<', '\\u003c');
	const id = `props:${escapeText(figure.id)}`;
	return {
		html: `<div data-figure data-props="${id}">${widget.html}</div><script type="application/json" id="${id}">${json}</script>`,
		styles: [...widget.styles, ...styles]
	};
}

const DATA = /<script type="application\/json"[^<]*<\/script>/g;

/** Readers need the figures' data last, and side by side, it compresses to half the size. */
export const withDataLast = (html: string): string => html.replace(DATA, '') + (html.match(DATA) ?? []).join('');
