import { resolve } from 'node:path';
import { Worker } from 'node:worker_threads';
import { wrap, type Remote } from 'comlink';
import nodeEndpoint from 'comlink/dist/umd/node-adapter.js';
import type { Plugin } from 'vite';
import { compile } from '../clone/compile.mjs';
import { siteStamp } from '../clone/site-stamp.mjs';
import { writeFileList } from '../site/file-list.ts';
import { withIndex, type LessonFiles } from '../site/lesson-files.ts';
import type { Repository } from '../site/repository.ts';
import { compileDrawing } from '../site/stills/load-drawing.ts';
import type { CourseThread } from './course-thread.ts';

/**
 * Returns two plugins that add the lessons to the built site. An invalid lesson fails the build. List `data` before all
 * other plugins, and `pages` after the plugins that write pages.
 * @param address the site's URL, if known
 * @param isDraft true to leave out the previews' diagrams, which `addPreviews` can add later, and the command
 */
export function coursePlugins(
	folder: string,
	address: string | undefined,
	isDraft: boolean,
	repository: Repository | undefined
): { data: Plugin; pages: Plugin } {
	let worker: Worker | undefined;
	let thread: Remote<CourseThread>;
	let reading: Promise<LessonFiles>;
	let tour: ReturnType<CourseThread['tourFiles']>;
	let stamp: ReturnType<typeof siteStamp>;
	let built = '';
	const data: Plugin = {
		name: 'swarmlab-course-data',
		apply: 'build',
		async buildStart() {
			stamp = siteStamp('course');
			worker = new Worker(await compile('src/build/course-thread.ts'));
			thread = wrap(nodeEndpoint(worker));
			// Only the main thread loads Svelte's compiler. Compile the components for still images first, because the worker
			// is waiting for them.
			const drawing = compileDrawing();
			reading = Promise.all([thread.read(resolve(folder), isDraft, repository), drawing]).then(() => thread.files());
			tour = reading.then(() => thread.tourFiles());
			// Ignore errors here. The hook that needs the result reports them.
			tour.then(() => thread.prepareFigures()).catch(() => {});
			await drawing;
		},
		transformIndexHtml: async (page) => withIndex(page, (await reading).index),
		async generateBundle() {
			const files = [...(await reading).files, ...(await tour)];
			for (const [fileName, source] of files) this.emitFile({ type: 'asset', fileName, source });
		},
		async closeBundle() {
			await worker?.terminate();
			if (!built) return;
			// Write the file list last, when all other plugins have written their files.
			writeFileList(built);
			// The stamp lets `swarmlab class` serve this build, unless its pages link to a published address.
			if (address === undefined && !isDraft) stamp.save(built);
		}
	};
	const pages: Plugin = {
		name: 'swarmlab-course-pages',
		apply: 'build',
		writeBundle: {
			// Wait for earlier plugins, because the previews need the embed pages.
			sequential: true,
			async handler({ dir }) {
				// Compile the command while the thread is busy. The site doesn't need it, and a copy without `test` can't
				// compile it, so errors wait until somebody runs the command.
				await Promise.all([thread.writePages(dir!, address), isDraft || compile('src/cli/main.ts').catch(() => {})]);
				built = dir!;
			}
		}
	};
	return { data, pages };
}
