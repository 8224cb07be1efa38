/**
 * Entry point of the bundle that renders Svelte components and runs simulations for a site. Loaded by load-drawing.ts.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { essayPages, type EssaySite } from '../essay/essay-pages.ts';
import { writeFigureFrames } from '../figure-frames.ts';

export { loadLanguages } from '../../languages/all.ts';
export { errorPages } from '../errors/error-pages.ts';
export { examplePages } from '../example-post/example-pages.ts';
export { writeLessonPages } from '../lesson-pages.ts';
export { drawPictures } from '../previews/draw-pictures.ts';
export { withStills } from './lesson-stills.ts';
export { prepareFigures } from './still.ts';
export { tourFiles } from './tour-still.ts';
export { essayPages };

/** Writes the essay pages and the figures' iframe pages into a site. */
export async function writeFigurePages(
	folder: string,
	essays: readonly Lesson[],
	site: Omit<EssaySite, 'index'>
): Promise<void> {
	const index = readFileSync(join(folder, 'index.html'), 'utf8');
	for (const [name, page] of await essayPages(essays, { ...site, index })) writeFileSync(join(folder, name), page);
	await writeFigureFrames(folder, essays, site.lessons);
}
