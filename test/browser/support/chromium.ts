import { chromium } from 'playwright';
import type { TestProject } from 'vitest/node';
import { CHROMIUM_FLAGS, findHeadlessChromium } from '../../harness/install/chromium.ts';
import { byTier } from '../../tiers.ts';

declare module 'vitest' {
	interface ProvidedContext {
		/** Where the Chromium of all tests listens. */
		chromium: string;
	}
}

/** Most pages are closed before optimizing their code has paid off, and no core is free to do it on the side. */
const OPTIMIZE_LATER = '--js-flags=--invocation-count-for-maglev=5000 --invocation-count-for-turbofan=30000';

/** Frames are put together in the browser's own process, which saves messages between processes. */
const FEWER_PROCESSES = '--in-process-gpu';

/** Without a graphics card, Chromium would emulate one. */
const NO_GPU = ['--disable-gpu', '--disable-software-rasterizer'];
export const TEST_FLAGS = [...CHROMIUM_FLAGS, ...NO_GPU, ...byTier([OPTIMIZE_LATER, FEWER_PROCESSES], [])];

/** One Chromium for all files: each connects to it, and has pages of its own. */
export async function setup(project: TestProject): Promise<() => Promise<void>> {
	const executablePath = findHeadlessChromium();
	if (executablePath === undefined) throw new Error('no Chromium: install one, or name it in $CHROMIUM');
	const server = await chromium.launchServer({ executablePath, args: TEST_FLAGS, host: '127.0.0.1' });
	project.provide('chromium', server.wsEndpoint());
	return () => server.close();
}
