import { mount } from 'svelte';
import type { Outcome } from '../../../core/lesson/figure/figure.ts';
import type { FigureFrameTexts } from '../../../languages/en/figure-frame.ts';
import { folderOf, type Language } from '../../../core/locale/languages.ts';
import { FIGURE_TEXTS } from '../../course/figure/lazy.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';
import { frameUrl } from '../frame-url.ts';
import CustomFigure from './CustomFigure.svelte';
import Problems from './Problems.svelte';
import { parseCustomFigure, formatErrors, type FigureErrors } from './parse-custom-figure.ts';

const language = document.documentElement.lang as Language;
const TEXTS = new Lazy(
	() =>
		import(`../../../languages/${folderOf(language, 'figure-frame.ts')}/figure-frame.ts`) as Promise<{
			figureFrame: FigureFrameTexts;
		}>
);

/**
 * Renders the custom figure encoded in the frame's URL, or its errors.
 * @param onmistake called with errors that occur while the figure runs
 * @throws if the figure can't be parsed
 */
export async function showCustomFigure(
	target: HTMLElement,
	onresult: (outcome: Outcome) => void,
	onmistake: (message: string) => void
): Promise<void> {
	const [words, { figureFrame }] = await Promise.all([FIGURE_TEXTS[language].request(), TEXTS.request()]);
	const read = parseCustomFigure(frameUrl, JSON.parse(target.dataset['known']!) as string[], figureFrame);
	if (!('figure' in read)) {
		mount(Problems, { target, props: read });
		throw new Error(messageOf(read));
	}
	const judge = (outcome: Outcome): FigureErrors | undefined => {
		onresult(outcome);
		const refusal = outcome.mistakes?.length ? formatErrors(outcome.mistakes, read.text, figureFrame) : undefined;
		if (refusal) onmistake(messageOf(refusal));
		return refusal;
	};
	mount(CustomFigure, { target, props: { figure: read.figure, language, words, judge } });
}

const messageOf = ({ title, problems }: FigureErrors): string =>
	[title, ...problems.map(({ text }) => text)].join('\n');
