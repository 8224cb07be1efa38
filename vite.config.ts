import { resolve } from 'node:path';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import supportedBrowsers from 'browserslist-to-esbuild';
import { defineConfig } from 'vitest/config';
import { compileHints } from './src/nodejs/compile-hints.ts';
import { compressedCopies } from './src/nodejs/compressed-copies.ts';
import { earlyScript } from './src/nodejs/early-script.ts';
import { earlyWorker, SPARE_FILE } from './src/nodejs/early-worker.ts';
import { embedPages } from './src/nodejs/embed-pages.ts';
import { lessonPages } from './src/nodejs/lesson-pages.ts';
import { lessons } from './src/nodejs/lessons/plugin.ts';
import { laterFiles } from './src/nodejs/page-files.ts';
import { sandboxFiles } from './src/nodejs/sandbox-files.ts';
import { serviceWorker } from './src/nodejs/service-worker.ts';
import { shortScopes, slimSvelte } from './src/nodejs/slim-svelte.ts';
import { slimXterm } from './src/nodejs/slim-xterm/plugin.ts';
import { workerFiles } from './src/nodejs/worker-files/plugin.ts';
import { LongestFirst } from './test/longest-first.ts';

/** What all parts of the page share is one file: Svelte, and what would otherwise be files of a few hundred bytes. */
const SHARED =
	/[\\/](node_modules[\\/]svelte[\\/](?!.*[\\/](input|select|await)\.js)|lesson[\\/]lesson-(types|error)\.|icons[\\/](hexagon|icons|Icon)\.|app[\\/](keep|parts|lesson[\\/]progress|late\.svelte|lesson-data|route|copy-text|from[\\/]address|terminal[\\/]buffer-lines)\.)|vite[\\/]preload-helper/;

export default defineConfig({
	root: 'src',
	base: './',
	publicDir: '../public',
	plugins: [
		lessons('lessons'),
		earlyWorker(),
		slimXterm('src/app/terminal'),
		serviceWorker('src'),
		svelte({ configFile: false, compilerOptions: { cssHash: shortScopes('src'), discloseVersion: false } }),
		slimSvelte(),
		compileHints(),
		earlyScript('src'),
		sandboxFiles(),
		lessonPages('lessons', 'src/app/styles/first-step.css'),
		embedPages('lessons', process.env['SWARMLAB_URL']),
		process.env['SWARMLAB_COMPRESS'] === '1' && compressedCopies()
	],
	worker: { format: 'es', plugins: () => [workerFiles('src', 'lessons')] },
	build: {
		outDir: '../dist',
		emptyOutDir: true,
		target: supportedBrowsers(),
		// All of these browsers know it.
		modulePreload: { polyfill: false },
		rolldownOptions: {
			output: {
				codeSplitting: { groups: [{ name: 'svelte', test: SHARED, priority: 1 }, SPARE_FILE, laterFiles('src')] }
			}
		}
	},
	server: { host: '127.0.0.1', fs: { allow: ['..'] } },
	preview: { host: '127.0.0.1' },
	test: {
		root: '.',
		// Only ends tests that hang: a busy machine can be many times slower.
		testTimeout: 600_000,
		// What the page comes to show is waited for, however busy the processors are.
		expect: { poll: { timeout: 90_000, interval: 50 } },
		// Vitest would leave one processor to itself, of two.
		maxWorkers: '100%',
		sequence: { sequencer: LongestFirst },

		// For programs that were written for the package.
		alias: { swarmlab: resolve('src/nodejs/create-world.ts') },
		globalSetup: 'test/api-answers/global.ts',
		setupFiles: 'test/api-answers/setup.ts',
		projects: [
			// Nothing in the core keeps anything between two worlds: its modules are read once in each process.
			{
				extends: true,
				test: {
					name: 'core',
					include: ['test/core/**/*.test.ts'],
					isolate: false
				}
			},
			{
				extends: true,
				test: { name: 'edges', include: ['test/**/*.test.ts'], exclude: ['test/core/**', 'test/browser/**'] }
			}
		]
	}
});
