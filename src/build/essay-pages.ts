import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Plugin, ViteDevServer } from 'vite';
import { typeOf } from '../site/file-server.ts';
import { readLessons } from '../site/read-lessons.ts';
import { loadDrawing } from '../site/stills/load-drawing.ts';
import { bundled } from './bundled.ts';

const SCRIPT = 'essay.js';

/** Builds the script in the head of essays. During a preview, it also serves their pages, which course.ts writes otherwise. */
export function essayPages(folder: string): Plugin {
	let compile: () => Promise<string>;
	async function contentOf(name: string, server: ViteDevServer): Promise<string | undefined> {
		if (name === SCRIPT) return compile();
		if (!/^(?!index\.)[^/]+\.html$/.test(name)) return undefined;
		const { lessons, essays } = readLessons([resolve(folder)]);
		const versions = essays.map(({ lesson }) => lesson).filter(({ id }) => name.startsWith(`${id}.`));
		if (versions.length === 0) return undefined;
		const source = readFileSync(resolve(server.config.root, 'index.html'), 'utf8');
		const index = await server.transformIndexHtml('/index.html', source);
		const site = { index, lessons: lessons.map(({ lesson }) => lesson), address: undefined };
		const page = (await (await loadDrawing()).essayPages(versions, site)).get(name);
		// Here, lessons have no pages of their own.
		return page?.replace(/<a href="\.\/([\w-]+)\.html"/g, '<a href="./#/lesson/$1"');
	}
	return {
		name: 'swarmlab-essay-pages',
		configResolved({ root, build: { target } }) {
			compile = () =>
				bundled(resolve(root, 'app/essay/early/early-script.ts'), {
					target,
					lib: { formats: ['iife'], name: 'essay' }
				});
		},
		async generateBundle() {
			this.emitFile({ type: 'asset', fileName: SCRIPT, source: await compile() });
		},
		configureServer(server) {
			server.middlewares.use((request, response, next) => {
				const name = (request.url ?? '').replace(/^\/|\?.*$/g, '');
				contentOf(name, server).then((content) => {
					if (content === undefined) next();
					else response.setHeader('content-type', typeOf(name)).end(content);
				}, next);
			});
		}
	};
}
