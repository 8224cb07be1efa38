import { WAIT_TIMEOUT_MS } from './support/waits.ts';

/** The only browser test in `npm test`, which plays a whole lesson. `.ci/run` runs the others too. */
export const MAIN_PATHS = ['test/browser/course/lesson.test.ts'];

/** Vitest's settings for tests that use a browser. */
export const IN_BROWSER = {
	globalSetup: 'test/browser/support/chromium.ts',
	setupFiles: 'test/languages/setup.ts',
	// Two cores can render about three lessons at once.
	maxConcurrency: 3,
	expect: { poll: { timeout: WAIT_TIMEOUT_MS, interval: 50 } },
	testTimeout: 300_000,
	hookTimeout: 120_000,
	// Load Playwright and the lessons only once per process.
	isolate: false,
	fsModuleCache: true
};
