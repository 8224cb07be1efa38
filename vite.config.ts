import { svelte } from '@sveltejs/vite-plugin-svelte';
import supportedBrowsers from 'browserslist-to-esbuild';
import { defineConfig, normalizePath } from 'vite';
import { compressedCopies } from './src/build/compressed-copies.ts';
import { coursePlugins } from './src/build/course.ts';
import { earlyScript } from './src/build/early-script.ts';
import { earlyHelpers, earlyWorker } from './src/build/early-worker.ts';
import { embedPages } from './src/build/embed-pages.ts';
import { lessons } from './src/build/lessons.ts';
import { licenses, recordPackages } from './src/build/licenses.ts';
import { postAssets } from './src/build/post-assets.ts';
import { sandboxFiles } from './src/build/sandbox-files.ts';
import { serviceWorker } from './src/build/service-worker.ts';
import { startTexts } from './src/build/start-texts.ts';
import { staticPages } from './src/build/static-pages.ts';
import { parseRepository } from './src/site/repository.ts';

/** Defines named chunks. Each gets the matching modules and their imports, unless an earlier chunk already has them. */
const chunks = (files: Readonly<Record<string, RegExp>>) => ({
	groups: Object.entries(files).map(([name, { source }]) => ({
		name,
		// On Windows, module IDs can have backslashes.
		test: new RegExp(source.replaceAll('\\/', '[\\\\/]'))
	}))
});

/** Returns a chunk name prefix such as `texts-zh-CN-`, because all languages use the same file names. */
function languageOf(module: string | null): string {
	const [, tag] = /\/languages\/([^/]+)\/[^/]+$/.exec(normalizePath(module ?? '')) ?? [];
	return tag === undefined ? '' : `texts-${tag}-`;
}

const address = process.env['SWARMLAB_REPOSITORY'];
const repository = address ? parseRepository(address, 'SWARMLAB_REPOSITORY') : undefined;
const isDraft = process.env['SWARMLAB_DRAFT'] === '1';
const course = coursePlugins('lessons', process.env['SWARMLAB_URL'], isDraft, repository);

export default defineConfig({
	root: 'src',
	base: './',
	publicDir: '../public',
	define: { 'import.meta.env.REPOSITORY': JSON.stringify(repository?.url ?? '') },
	plugins: [
		lessons('lessons'),
		course.data,
		startTexts('src/languages'),
		earlyWorker(),
		serviceWorker('src'),
		svelte({ configFile: false }),
		earlyScript('src'),
		sandboxFiles(),
		postAssets(),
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
					// A separate chunk, so that `docker swarm init` doesn't wait for the list commands.
					lists: /commands\/first-lists\.ts/,
					// These chunks load in the background. They include code shared with stand-in images, which saves requests.
					containers: /engine\/container-code\.ts|controlapi\/control-services\.ts/,
					'all-programs': /programs\/all-programs\.ts/,
					catalog: /catalog\/catalog\.ts/,
					// Split from the other commands, because the Docker 1.12 client only needs `service` and `node`.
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
		// All supported browsers have modulepreload.
		modulePreload: { polyfill: false },
		rolldownOptions: {
			// Don't warn about slow plugins. Compiling Svelte and the worker always takes most of the time.
			checks: { bundlerTimings: false },
			output: {
				chunkFileNames: ({ facadeModuleId }) => `assets/${languageOf(facadeModuleId)}[name]-[hash].js`,
				codeSplitting: chunks({
					spare: /worker-client\/spare\.ts/,
					// Includes small shared modules, which would otherwise each cost a request.
					index:
						/app\/main\.ts|copy-text\.ts|decline-focus\.ts|scrolling\/tables\.ts|widgets\/Dialog\.svelte|sandbox\/(example-names|open-stack)\.ts/,
					// Shared by the sandbox's form, its suggestions and the start page's demo.
					shapes: /sandbox\/(start-shape|texts)\.ts/,
					// Text helpers for all languages. Kept out of the diagrams' chunk, so that texts still load if that chunk fails.
					phrases: /core\/view\/text\/|raft\/leaders\.ts|request-summary\.ts|narration\/cluster-texts\.ts/,
					'cluster-views': /views\/cluster-views\.ts/,
					// Keeps CodeMirror in a named chunk. It would otherwise be split off, because the Vim keymap also imports it.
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
