import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { isPacked } from '../built-page.ts';
import { loadDrawing } from '../stills/load-drawing.ts';
import type { LessonPictures, Pictures } from './picture.ts';

/** The code that a picture depends on. */
const SOURCES = [
	'src/app/cluster/diagrams',
	'src/app/embed/PreviewDiagram.svelte',
	'src/app/ui',
	'src/common',
	'src/core',
	'src/languages',
	'src/site/previews',
	'src/site/stills'
];

/** Returns the diagrams for the lessons' previews. A clone only simulates a lesson again if it or the code has changed. */
export async function picturesOf(lessons: readonly Lesson[]): Promise<Pictures> {
	const folder = isPacked ? undefined : await cacheFolder();
	const pictures = new Map<string, LessonPictures>();
	for (const id of new Set(lessons.map((lesson) => lesson.id))) {
		const lesson = lessons.find((one) => one.id === id)!;
		const draw = async (): Promise<LessonPictures | undefined> => (await loadDrawing()).drawPictures(lesson);
		const name = `${createHash('sha256').update(JSON.stringify(lesson)).digest('hex')}.json`;
		const drawn = await (folder === undefined ? draw() : cached(join(folder, name), draw));
		if (drawn) pictures.set(id, drawn);
	}
	return pictures;
}

async function cacheFolder(): Promise<string> {
	const { cachedBuild } = await import('../../clone/cache.mjs');
	return cachedBuild('previews', SOURCES, async () => {});
}

async function cached<Value>(file: string, compute: () => Promise<Value>): Promise<Value> {
	try {
		return (JSON.parse(readFileSync(file, 'utf8')) as { value: Value }).value;
	} catch {
		// The file is missing, or another process is still writing it.
	}
	const value = await compute();
	try {
		writeFileSync(file, JSON.stringify({ value }));
	} catch {
		// The clone is read-only.
	}
	return value;
}
