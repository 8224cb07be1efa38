// Worker thread that builds the course's data and pages while the main thread compiles the app.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parentPort } from 'node:worker_threads';
import { expose } from 'comlink';
import nodeEndpoint from 'comlink/dist/umd/node-adapter.js';
import type { ErrorEntry } from '../core/lesson/errors/entry.ts';
import { byLanguage, type Language } from '../core/locale/languages.ts';
import { lessonPageStyles } from '../site/built-page.ts';
import { readErrors } from '../site/errors/read-errors.ts';
import { lessonFiles, type LessonFiles } from '../site/lesson-files.ts';
import { picturesOf } from '../site/previews/cached-pictures.ts';
import { writeLinkPreviews } from '../site/previews/link-previews.ts';
import type { Pictures } from '../site/previews/picture.ts';
import { inProject } from '../site/project-paths.ts';
import { readLessons } from '../site/read-lessons.ts';
import { withRepository, type Repository } from '../site/repository.ts';
import { loadDrawing } from '../site/stills/load-drawing.ts';
import { lessonsWithStills } from '../site/stills/with-stills.ts';

let read: ReturnType<typeof readLessons>;
let pictures: Promise<Pictures> | undefined;
let errors: Record<Language, ErrorEntry[]>;

const drawPictures = (): Promise<Pictures> => (pictures ??= picturesOf(read.lessons.map(({ lesson }) => lesson)));

const courseThread = {
	/** Parses the lessons. Must be called before the other methods. */
	read(folder: string, isDraft: boolean, repository: Repository | undefined): void {
		if (isDraft) pictures = Promise.resolve(new Map());
		read = readLessons([folder]);
		read.lessons = withRepository(read.lessons, repository);
		errors = byLanguage((language) => readErrors(folder, language));
	},

	/** Renders the figures' still images, and returns the lessons' data files. */
	async files(): Promise<LessonFiles> {
		read.lessons = await lessonsWithStills(read.lessons);
		return lessonFiles(read.lessons, read.course, read.essays);
	},

	/** Returns the files with the start page's tour. */
	async tourFiles(): Promise<[path: string, text: string][]> {
		return (await loadDrawing()).tourFiles();
	},

	/** Prepares the essays' figures and the previews in advance, so that `writePages` has less to do once the app is built. */
	async prepareFigures(): Promise<void> {
		await (await loadDrawing()).prepareFigures(read.essays.map(({ lesson }) => lesson));
		await drawPictures();
	},

	/** Writes a page and a preview for each lesson, as well as the essays, errors.html and the example post. */
	async writePages(site: string, address: string | undefined): Promise<void> {
		const { errorPages, examplePages, writeLessonPages, writeFigurePages } = await loadDrawing();
		const lessons = read.lessons.map(({ lesson }) => lesson);
		const essays = read.essays.map(({ lesson }) => lesson);
		const index = readFileSync(join(site, 'index.html'), 'utf8');
		for (const [name, text] of await errorPages((language) => errors[language], index, address))
			writeFileSync(join(site, name), text);
		for (const [name, text] of await examplePages(inProject('src'), index, address))
			writeFileSync(join(site, name), text);
		writeLessonPages(site, lessons, read.course, lessonPageStyles(), address, await drawPictures());
		await writeFigurePages(site, essays, { lessons, address });
		if (address === undefined) return;
		for (const warning of await writeLinkPreviews(site, address)) console.warn(`Warning: ${warning}`);
	}
};
export type CourseThread = typeof courseThread;

expose(courseThread, nodeEndpoint(parentPort!));
