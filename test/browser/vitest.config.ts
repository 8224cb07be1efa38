import { defineConfig } from 'vitest/config';
import { LEFT_OUT } from '../fixed-set.ts';
import { WAIT_TIMEOUT_MS } from './waits.ts';

/** What most visitors do. `npm test` runs these, and `npm run test:full` all others. */
const MAIN_PATHS = ['terminal', 'reload'].map((name) => `test/browser/${name}.test.ts`);
/** Each of these uses both processors by itself. */
const ALONE = ['play', 'every-step'].map((name) => `test/browser/lessons/${name}.test.ts`);

export default defineConfig({
	test: {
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
					exclude: [...MAIN_PATHS, ...ALONE, ...LEFT_OUT],
					maxWorkers: 2,
					sequence: { groupOrder: 0 }
				}
			},
			{
				extends: true,
				test: { name: 'alone', include: ALONE, maxWorkers: 1, sequence: { groupOrder: 1 } }
			}
		]
	}
});
