import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { FIGURE_LIST, type FigureList } from '../common/figure-frame.ts';

const LIST_START = 'document.currentScript.figures=';

/** Returns the figures of a site's folder, which may have none. */
export function readFigureList(site: string): FigureList {
	const file = join(site, FIGURE_LIST);
	return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8').slice(LIST_START.length)) as FigureList) : {};
}

export const figureListScript = (list: FigureList): string => `${LIST_START}${JSON.stringify(list)}\n`;
