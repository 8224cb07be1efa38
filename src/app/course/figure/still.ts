import type { Outcome } from '../../../core/lesson/figure/figure.ts';
import type { BlockOf } from '../../../core/lesson/lesson-types.ts';
import type { Language } from '../../../core/locale/languages.ts';
import type { StillPicture } from '../../cluster/diagrams/frame/still.ts';

/** How a figure ends with its first setting. The build works it out. */
export interface Still extends StillPicture {
	outcome: Outcome;
}

/** Lessons that the browser parses, such as those from other sites, have no stills. */
export type FigureBlock = BlockOf<'simulation'> & {
	still?: Still;
	/** In a first step: the whole figure as HTML for the lesson's own page, by the page's language. Only the build has it. */
	early?: Partial<Record<Language, string>> | undefined;
};

/** Reads the pictures out of a figure that came as HTML, so that they needn't be sent twice. */
export function stillIn(element: Element): StillPicture {
	const html = (form: keyof StillPicture): string => element.querySelector(`[data-still=${form}]`)?.innerHTML ?? '';
	return { wide: html('wide'), narrow: html('narrow'), text: html('text') };
}
