// Apart from vite.config.ts, whose plugins import most of the simulation: every run of a test would have to bundle it first.
import { resolve } from 'node:path';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vitest/config';
import { IN_BROWSER, MAIN_PATHS } from './test/browser/settings.ts';
import { nativeModules } from './test/native-modules.ts';
import { REPORTING } from './test/run-log.ts';
import { LongestFirst } from './test/slowest.ts';

/** `npm test` leaves these to `.ci/run`: they take long or need other programs, or they read ../shared. */
const LONG = 'test/**/*.long.test.ts';
const SHARED = 'test/**/*.shared.test.ts';
const CLIENT_28 = 'test/harness/conformance-28.long.test.ts';

const native = nativeModules();

export default defineConfig({
	plugins: [native, svelte({ configFile: false })],
	test: {
		...REPORTING,
		// Only ends tests that hang: a busy machine can be many times slower.
		testTimeout: 600_000,
		// What the page comes to show is waited for, however busy the processors are.
		expect: { poll: { timeout: 90_000, interval: 50 } },
		// Vitest would leave one processor to itself, of two.
		maxWorkers: '100%',
		// Each process loads the simulation once. A test that changes a global or a module's state has to put it back.
		isolate: false,
		execArgv: ['--require', resolve('test/optimize-later.cjs')],
		// Most of a short run would go into compiling the simulation again.
		experimental: { fsModuleCache: true },
		sequence: { sequencer: LongestFirst },

		// For programs that were written for the package.
		alias: { swarmlab: resolve('src/cli/create-world.ts') },
		globalSetup: 'test/api-answers/global.ts',
		setupFiles: ['test/api-answers/setup.ts', 'test/languages/setup.ts'],
		projects: [
			// The lesson in Chromium leaves a core idle, so `npm test` runs it next to the quick tests.
			{ plugins: [native], test: { ...IN_BROWSER, name: 'page', include: MAIN_PATHS, maxWorkers: '100%' } },
			{
				extends: true,
				test: { name: 'quick', include: ['test/**/*.test.ts'], exclude: ['test/browser/**', LONG, SHARED] }
			},
			{ extends: true, test: { name: 'long', include: [LONG], exclude: [CLIENT_28] } },
			{ extends: true, test: { name: 'client-28', include: [CLIENT_28] } },
			{ extends: true, test: { name: 'shared', include: [SHARED] } }
		]
	}
});
