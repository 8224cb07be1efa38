import { FIGURE_LIST, figureFrame, type FigureList, OTHER_FIGURE } from '../../../common/figure-frame.ts';
import { nearestTag } from '../../../core/locale/nearest-tag.ts';
import type { Language } from '../../../core/locale/languages.ts';
import { load, site } from './load.ts';

/**
 * The frame that has a figure in the nearest language. For a name that the site doesn't have, it's one that says so.
 * @returns nothing if the site can't be reached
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
