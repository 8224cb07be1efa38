import { resolve, sep } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Plugin, ViteDevServer } from 'vite';
import { FILES_FOLDER } from '../core/lesson/files/start-files.ts';
import { LessonError } from '../core/lesson/lesson-error.ts';
import { mimeTypeOf } from '../site/file-server.ts';
import { lessonFiles, withIndex, withPictures, type LessonFiles } from '../site/lesson-files.ts';
import { readLessons } from '../site/read-lessons.ts';
import { loadDrawing } from '../site/stills/load-drawing.ts';
import { lessonsWithStills } from '../site/stills/with-stills.ts';
import { findLessons, lessonsAffectedBy, readEdited, SAVE_DEBOUNCE_MS } from '../site/find-lessons.ts';

/** Serves the lessons, and the start page's tour, from Vite's dev server. Lesson errors appear in Vite's error overlay. */
export function lessons(folder: string): Plugin {
	const root = resolve(folder);
	let cached: Promise<LessonFiles> | undefined;
	const current = (): Promise<LessonFiles> => {
		if (cached) return cached;
		const { lessons, essays, course } = readLessons([root]);
		return (cached = lessonsWithStills(lessons).then((drawn) => lessonFiles(drawn, course, essays)));
	};
	const filesFor = async (address: string): Promise<LessonFiles['files']> =>
		address.startsWith('tour/') ? new Map(await (await loadDrawing()).tourFiles()) : (await current()).files;
	return {
		name: 'swarmlab-lessons',
		apply: 'serve',
		transformIndexHtml: async (page) => withIndex(page, (await current()).index),
		configureServer(server) {
			server.watcher.add(root);
			// Handle added and removed files here, because Vite only calls `handleHotUpdate` for modified files.
			const addedOrRemoved = (file: string): void => {
				if (!file.startsWith(root) || !file.includes(`${sep}${FILES_FOLDER}${sep}`)) return;
				cached = undefined;
				sendEdited(root, file, server);
			};
			server.watcher.on('add', addedOrRemoved).on('unlink', addedOrRemoved);
			server.middlewares.use((request, response, next) => {
				const address = decodeURI(request.url ?? '').replace(/^\/|\?.*/g, '');
				if (!/^(?:lessons|tour)\//.test(address)) return next();
				filesFor(address).then((files) => {
					if (files.has(address)) response.setHeader('content-type', mimeTypeOf(address)).end(files.get(address));
					else next();
				}, next);
			});
		},
		async handleHotUpdate({ file: id, server }) {
			// Vite uses forward slashes here, even on Windows.
			const file = resolve(id);
			if (!file.startsWith(root)) return undefined;
			await sleep(SAVE_DEBOUNCE_MS);
			cached = undefined;
			return sendEdited(root, file, server);
		}
	};
}

/**
 * Sends a lesson to the open page when it or one of its files is saved. If the lesson has a mistake, the message appears in the terminal and on top of the
 * page. Any other file, such as course.yaml, reloads the page.
 */
function sendEdited(root: string, file: string, server: ViteDevServer): [] {
	// Any update, even an empty one, removes the previous error message from the page.
	server.ws.send({ type: 'update', updates: [] });
	try {
		const { files, course } = findLessons([root]);
		const edited = lessonsAffectedBy(file, files);
		for (const one of edited) server.ws.send('swarmlab:lesson', withPictures(one, readEdited(one, course, file)));
		if (edited.length === 0) server.ws.send({ type: 'full-reload' });
	} catch (error) {
		if (!(error instanceof LessonError)) throw error;
		server.config.logger.error(error.message, { timestamp: true });
		server.ws.send({ type: 'error', err: { message: error.message, stack: '', plugin: 'lessons' } });
	}
	return [];
}
