// The course's part of a build. It has a thread of its own, because compiling the page keeps the main thread busy.
import { parentPort } from 'node:worker_threads';
import { expose } from 'comlink';
import nodeEndpoint from 'comlink/dist/umd/node-adapter.js';
import { lessonPageStyles } from '../site/built-page.ts';
import { lessonFiles, type LessonFiles } from '../site/lesson-files.ts';
import { readLessons } from '../site/read-lessons.ts';
import { loadDrawing } from '../site/stills/load-drawing.ts';
import { lessonsWithStills } from '../site/stills/with-stills.ts';

let read: ReturnType<typeof readLessons>;

const courseThread = {
	/** Parses the lessons for all other calls. */
	read(folder: string): void {
		read = readLessons([folder]);
	},

	/** The lessons' data, with their stills. */
	async files(): Promise<LessonFiles> {
		read.lessons = await lessonsWithStills(read.lessons);
		return lessonFiles(read.lessons, read.course, read.essays);
	},

	/** Plays the essays' figures ahead of `writePages`, which has to wait for the built page. */
	async playFigures(): Promise<void> {
		(await loadDrawing()).playFigures(read.essays.map(({ lesson }) => lesson));
	},

	/** Gives each lesson a page and a preview, and writes the essays. */
	async writePages(site: string, address: string | undefined): Promise<void> {
		const { writeLessonPages, writeFigurePages } = await loadDrawing();
		const lessons = read.lessons.map(({ lesson }) => lesson);
		const essays = read.essays.map(({ lesson }) => lesson);
		writeLessonPages(site, lessons, read.course, lessonPageStyles(), address);
		await writeFigurePages(site, essays, { lessons, address });
	}
};
export type CourseThread = typeof courseThread;

expose(courseThread, nodeEndpoint(parentPort!));
