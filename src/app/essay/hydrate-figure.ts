import { hydrate } from 'svelte';
import type { Figure, Outcome } from '../../core/lesson/figure/figure.ts';
import type { Language } from '../../core/locale/languages.ts';
import Widget from '../course/figure/Figure.svelte';
import { FIGURE_TEXTS } from '../course/figure/lazy.ts';
import { stillIn } from '../course/figure/still.ts';

/** The JSON props embedded next to a prerendered figure (see site/stills/figure-html.ts). */
export interface FigureData {
	figure: Figure;
	language: Language;
	name: string;
	outcome: Outcome;
}

/** Hydrates a prerendered figure. The existing DOM elements are reused, so focus is preserved. */
export async function hydrateFigure(
	target: Element,
	more: { onresult?: (outcome: Outcome) => void } = {}
): Promise<void> {
	const data = document.getElementById(target.getAttribute('data-props')!)!;
	const { outcome, ...props } = JSON.parse(data.textContent) as FigureData;
	const words = await FIGURE_TEXTS[props.language].request();
	hydrate(Widget, { target, props: { ...props, words, still: { ...stillIn(target), outcome }, ...more } });
	target.setAttribute('data-figure', 'awake');
}
