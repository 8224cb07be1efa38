import { chromium } from 'playwright';
import type { TestProject } from 'vitest/node';
import { CHROMIUM_FLAGS, withFirstBrowser } from '../../support/install/browser.ts';

declare module 'vitest' {
	interface ProvidedContext {
		/** WebSocket endpoint of the browser that all test files share. */
		chromium: string;
	}
}

/** Delays V8's optimizing compilers. Most test pages close before optimization pays off, and all cores are busy. */
const OPTIMIZE_LATER = '--js-flags=--invocation-count-for-maglev=5000 --invocation-count-for-turbofan=30000';

/** Composites frames in the browser process, which saves messages between processes. */
const FEWER_PROCESSES = '--in-process-gpu';

/** Flags that keep Chromium from emulating a GPU in software. */
const NO_GPU = ['--disable-gpu', '--disable-software-rasterizer'];
export const TEST_FLAGS = [...CHROMIUM_FLAGS, ...NO_GPU, OPTIMIZE_LATER, FEWER_PROCESSES];

/** Starts one browser for the whole run. Each test file connects to it and opens its own pages. */
export async function setup(project: TestProject): Promise<() => Promise<void>> {
	const server = await withFirstBrowser('any', (browser) =>
		chromium.launchServer({ ...browser, args: TEST_FLAGS, host: '127.0.0.1' })
	);
	project.provide('chromium', server.wsEndpoint());
	return () => server.close();
}
