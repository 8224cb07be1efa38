import { svelte } from '@sveltejs/vite-plugin-svelte';
import supportedBrowsers from 'browserslist-to-esbuild';
import { defineConfig } from 'vite';
import { compressedCopies } from './src/build/compressed-copies.ts';
import { coursePlugins } from './src/build/course.ts';
import { earlyScript } from './src/build/early-script.ts';
import { earlyHelpers, earlyWorker } from './src/build/early-worker.ts';
import { embedPages } from './src/build/embed-pages.ts';
import { lessons } from './src/build/lessons.ts';
import { licenses, recordPackages } from './src/build/licenses.ts';
import { sandboxFiles } from './src/build/sandbox-files.ts';
import { serviceWorker } from './src/build/service-worker.ts';
import { startTexts } from './src/build/start-texts.ts';
import { staticPages } from './src/build/static-pages.ts';

/** Files of a bundle. Each has the modules that match and all that they import, except for what a file before it has. */
const chunks = (files: Readonly<Record<string, RegExp>>) => ({
	groups: Object.entries(files).map(([name, test]) => ({ name, test }))
});

/** All languages have files with the same names, so those begin with the language: texts-zh-CN-page. */
function languageOf(module: string | null): string {
	const [, tag] = /\/languages\/([^/]+)\/[^/]+$/.exec(module ?? '') ?? [];
	return tag === undefined ? '' : `texts-${tag}-`;
}

const course = coursePlugins('lessons', process.env['SWARMLAB_URL']);

export default defineConfig({
	root: 'src',
	base: './',
	publicDir: '../public',
	plugins: [
		lessons('lessons'),
		course.data,
		startTexts('src/languages'),
		earlyWorker(),
		serviceWorker('src'),
		svelte({ configFile: false }),
		earlyScript('src'),
		sandboxFiles(),
		embedPages(),
		staticPages('lessons'),
		licenses(),
		course.pages,
		process.env['SWARMLAB_COMPRESS'] === '1' && compressedCopies()
	],
	worker: {
		format: 'es',
		plugins: () => [recordPackages(), earlyHelpers()],
		rolldownOptions: {
			output: {
				chunkFileNames: 'assets/sim-[name]-[hash].js',
				codeSplitting: chunks({
					base: /worker\/simulation\.ts/,
					'first-parser': /node_modules\/unbash\//,
					'first-client': /core\/docker\/main\.ts/,
					'first-swarm': /membership\/membership\.ts/,
					'first-api': /daemon\/api\.ts/,
					// `docker swarm init` doesn't wait for this one.
					lists: /commands\/first-lists\.ts/,
					// These come in the background. What applications share with them then costs no request of its own.
					containers: /engine\/container-code\.ts|controlapi\/control-services\.ts/,
					'all-programs': /programs\/all-programs\.ts/,
					catalog: /catalog\/catalog\.ts/,
					// The client of 1.12 only needs these.
					services: /docker\/commands\/(service|node)\//,
					tree: /docker\/commands\/tree\.ts/
				})
			}
		}
	},
	build: {
		outDir: '../dist',
		emptyOutDir: true,
		sourcemap: true,
		target: supportedBrowsers(),
		// All of these browsers know it.
		modulePreload: { polyfill: false },
		rolldownOptions: {
			// Svelte and the worker are plugins, so they always take most of the time.
			checks: { pluginTimings: false },
			output: {
				chunkFileNames: ({ facadeModuleId }) => `assets/${languageOf(facadeModuleId)}[name]-[hash].js`,
				codeSplitting: chunks({
					spare: /worker-client\/spare\.ts/,
					// With small modules that several parts use, which would each cost a request.
					index: /app\/main\.ts|copy-text\.ts|widgets\/Dialog\.svelte|sandbox\/(example-names|open-stack)\.ts/,
					// The sandbox's form and the swarm on the start page share it.
					shapes: /sandbox\/start-shape\.ts/,
					// Helpers that all languages use. In the diagrams' file, one failed request could keep the texts from ever loading.
					phrases: /core\/view\/text\/|narration\/cluster-texts\.ts/,
					'cluster-views': /views\/cluster-views\.ts/,
					// Vim's keys use CodeMirror, too, which would otherwise get a file without a name of its own.
					'text-editor': /editor\/text-editor\.ts/,
					// Includes the advice that the editor shares with the drill, which would otherwise cost a separate request.
					'texts-en-editor': /languages\/en\/editor\.ts/
				})
			}
		}
	},
	server: { host: '127.0.0.1', fs: { allow: ['..'] } },
	preview: { host: '127.0.0.1' }
});
