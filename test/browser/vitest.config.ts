import { defineConfig } from 'vitest/config';
import { nativeModules } from '../native-modules.ts';
import { REPORTING } from '../run-log.ts';
import { LongestFirst } from '../slowest.ts';
import { WAIT_TIMEOUT_MS } from './waits.ts';
import { byTier } from '../tiers.ts';

/** A whole lesson. `npm test` runs this file, and `.ci/run` all others. */
const MAIN_PATHS = ['test/browser/lesson.test.ts'];
/** In a full run, each of these uses both processors by itself. */
const ALONE = ['play', 'every-step'].map((name) => `test/browser/lessons/${name}.test.ts`);

export default defineConfig({
	plugins: [nativeModules()],
	test: {
		...REPORTING,
		sequence: { sequencer: LongestFirst },
		root: '.',
		globalSetup: 'test/browser/chromium.ts',
		setupFiles: 'test/languages/setup.ts',
		// Lessons are played side by side, as many as two processors can draw.
		maxConcurrency: 3,
		expect: { poll: { timeout: WAIT_TIMEOUT_MS, interval: 50 } },
		testTimeout: 300_000,
		hookTimeout: 120_000,
		// Playwright and the lessons are read once in each process.
		isolate: false,
		experimental: { fsModuleCache: true },
		projects: [
			{ extends: true, test: { name: 'main', include: MAIN_PATHS, maxWorkers: 2, sequence: { groupOrder: 0 } } },
			{
				extends: true,
				test: {
					name: 'others',
					include: ['test/browser/**/*.test.ts'],
					exclude: [...MAIN_PATHS, ...ALONE],
					// Pages often wait for a clock, so two cores carry three.
					maxWorkers: 3,
					sequence: { groupOrder: 1 }
				}
			},
			{
				extends: true,
				test: { name: 'alone', include: ALONE, maxWorkers: byTier(2, 1), sequence: { groupOrder: 2 } }
			}
		]
	}
});
