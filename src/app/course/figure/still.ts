import type { Outcome } from '../../../core/lesson/figure/figure.ts';
import type { BlockOf } from '../../../core/lesson/lesson-types.ts';
import type { Language } from '../../../core/locale/languages.ts';
import type { StillPicture } from '../../cluster/diagrams/frame/still.ts';

/** A figure's final frame and outcome for its default settings, rendered at build time. */
export interface Still extends StillPicture {
	outcome: Outcome;
}

/**
 * A figure block with its prerendered image. Lessons parsed in the browser, such as remote lessons, have no such image.
 */
export type FigureBlock = BlockOf<'simulation'> & {
	still?: Still;
	/**
	 * The figure's prerendered HTML by language, to inline into the lesson's page. Only set during the build, for figures
	 * in the first step.
	 */
	early?: Partial<Record<Language, string>> | undefined;
};

/** Extracts the prerendered images from a server-rendered figure, so that they don't have to be sent again as data. */
export function stillIn(element: Element): StillPicture {
	const html = (form: keyof StillPicture): string => element.querySelector(`[data-still=${form}]`)?.innerHTML ?? '';
	return { wide: html('wide'), narrow: html('narrow'), text: html('text') };
}
