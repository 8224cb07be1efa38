import { WAIT_TIMEOUT_MS } from './support/waits.ts';

/** A whole lesson. `npm test` runs this file, and `.ci/run` all others. */
export const MAIN_PATHS = ['test/browser/course/lesson.test.ts'];

/** Vitest's settings for tests that use a browser. */
export const IN_BROWSER = {
	globalSetup: 'test/browser/support/chromium.ts',
	setupFiles: 'test/languages/setup.ts',
	// Lessons are played side by side, as many as two processors can draw.
	maxConcurrency: 3,
	expect: { poll: { timeout: WAIT_TIMEOUT_MS, interval: 50 } },
	testTimeout: 300_000,
	hookTimeout: 120_000,
	// Playwright and the lessons are read once in each process.
	isolate: false,
	experimental: { fsModuleCache: true }
};
