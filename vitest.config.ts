// Separate from vite.config.ts, whose plugins import most of the simulation and would slow down every test run.
import { resolve } from 'node:path';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vitest/config';
import { IN_BROWSER, MAIN_PATHS } from './test/browser/settings.ts';
import { nativeModules } from './test/support/run/native-modules.ts';
import { ALL_TAGS as tags } from './test/support/run/tags.ts';
import { LongestFirst } from './test/support/run/slowest.ts';

/** Tests that `npm test` skips and `.ci/run` runs. They're slow, need other programs, or read other projects' data. */
const LONG = 'test/**/*.long.test.ts';
const PUBLIC = 'test/**/*.public.test.ts';
const SHARED = 'test/**/*.shared.test.ts';

const native = nativeModules();

export default defineConfig({
	plugins: [native, svelte({ configFile: false })],
	test: {
		tags,
		// `npm run bench -- --against` keeps other versions there, with their tests.
		exclude: ['test/output/**'],
		// The timeouts are only meant to catch hangs. They're long because a busy machine can be many times slower.
		testTimeout: 600_000,
		hookTimeout: 120_000,
		// Poll for a long time, so that browser tests also pass on a busy machine.
		expect: { poll: { timeout: 90_000, interval: 50 } },
		// Use all cores. By default Vitest reserves one, which is half of a two-core machine.
		maxWorkers: '100%',
		// Load the simulation only once per process. Tests must restore any global or module state that they change.
		isolate: false,
		// Node's own localStorage prints a warning whenever the page's code looks for one.
		execArgv: ['--no-webstorage'],
		// Cache compiled modules, because compiling the simulation would dominate short runs.
		fsModuleCache: true,
		sequence: { sequencer: LongestFirst },

		// Lets test programs import the package by its name.
		alias: { swarmlab: resolve('src/cli/create-world.ts') },
		globalSetup: 'test/real/api-answers/global.ts',
		setupFiles: ['test/real/api-answers/setup.ts', 'test/languages/setup.ts'],
		projects: [
			// The browser test leaves a core idle, so `npm test` runs it in parallel with the quick tests.
			{
				extends: false,
				plugins: [native],
				test: { ...IN_BROWSER, name: 'page', include: MAIN_PATHS, tags, maxWorkers: '100%' }
			},
			{
				test: { name: 'quick', include: ['test/**/*.test.ts'], exclude: ['test/browser/**', LONG, PUBLIC, SHARED] }
			},
			{ test: { name: 'long', include: [LONG] } },
			{ test: { name: 'public', include: [PUBLIC] } },
			{ test: { name: 'shared', include: [SHARED] } }
		]
	}
});
