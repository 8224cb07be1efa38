import { FIGURE_LIST, figureFrame, type FigureList, OTHER_FIGURE } from '../../../common/figure-frame.ts';
import { nearestTag } from '../../../core/locale/nearest-tag.ts';
import type { Language } from '../../../core/locale/languages.ts';
import { load, site } from './load.ts';

/**
 * Returns the URL and title of a figure's frame in the best matching language. Unknown names get a frame that shows an
 * error.
 * @returns undefined if the list of figures can't be loaded
 */
export async function frameOf(name: string, wanted: string): Promise<{ url: URL; title: string } | undefined> {
	const { figures } = await load<{ figures?: FigureList }>(FIGURE_LIST);
	if (!figures) return undefined;
	const known = Object.hasOwn(figures, name) ? name : OTHER_FIGURE;
	const titles = figures[known]!;
	const offered = Object.keys(titles) as Language[];
	const language = nearestTag([wanted, ...navigator.languages], offered) ?? offered[0]!;
	return { url: new URL(figureFrame(known, language), site), title: titles[language]! };
}
