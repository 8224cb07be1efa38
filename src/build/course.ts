import { resolve } from 'node:path';
import { Worker } from 'node:worker_threads';
import { wrap, type Remote } from 'comlink';
import nodeEndpoint from 'comlink/dist/umd/node-adapter.js';
import type { Plugin } from 'vite';
import { compile } from '../clone/compile.mjs';
import { writeFileList } from '../site/file-list.ts';
import { withIndex, type LessonFiles } from '../site/lesson-files.ts';
import { compileDrawing } from '../site/stills/load-drawing.ts';
import type { CourseThread } from './course-thread.ts';

/**
 * Puts the lessons into a built site, as `swarmlab site` does. If an author has made a mistake, the build stops with its file
 * and line. `data` has to come before the other plugins, and `pages` after those that write pages.
 * @param address of the site, if it's known
 */
export function coursePlugins(folder: string, address: string | undefined): { data: Plugin; pages: Plugin } {
	let worker: Worker | undefined;
	let thread: Remote<CourseThread>;
	let reading: Promise<LessonFiles>;
	let built = '';
	const data: Plugin = {
		name: 'swarmlab-course-data',
		apply: 'build',
		async buildStart() {
			worker = new Worker(await compile('src/build/course-thread.ts'));
			thread = wrap(nodeEndpoint(worker));
			// Only this thread loads Svelte's compiler. It compiles the stills' components first, because the other one waits for them.
			const drawing = compileDrawing();
			reading = Promise.all([thread.read(resolve(folder)), drawing]).then(() => thread.files());
			// A failure is reported by the hook that needs the result.
			reading.then(() => thread.playFigures()).catch(() => {});
			await drawing;
		},
		transformIndexHtml: async (page) => withIndex(page, (await reading).index),
		async generateBundle() {
			for (const [fileName, source] of (await reading).files) this.emitFile({ type: 'asset', fileName, source });
		},
		async closeBundle() {
			await worker?.terminate();
			// By now, all other plugins have written their files.
			if (built) writeFileList(built);
		}
	};
	const pages: Plugin = {
		name: 'swarmlab-course-pages',
		apply: 'build',
		writeBundle: {
			// The previews need the pages for embedding.
			sequential: true,
			async handler({ dir }) {
				await thread.writePages(dir!, address);
				built = dir!;
			}
		}
	};
	return { data, pages };
}
