import { chromium } from 'playwright';
import type { TestProject } from 'vitest/node';
import { CHROMIUM_FLAGS, findHeadlessChromium } from '../harness/install/chromium.ts';

declare module 'vitest' {
	interface ProvidedContext {
		/** Where the Chromium of all tests listens. */
		chromium: string;
	}
}

/** One Chromium for all files: each connects to it, and has pages of its own. */
export async function setup(project: TestProject): Promise<() => Promise<void>> {
	const executablePath = findHeadlessChromium();
	if (executablePath === undefined) throw new Error('no Chromium: install one, or name it in $CHROMIUM');
	// Without a graphics card, Chromium would emulate one.
	const args = [...CHROMIUM_FLAGS, '--disable-gpu', '--disable-software-rasterizer'];
	const server = await chromium.launchServer({ executablePath, args, host: '127.0.0.1' });
	project.provide('chromium', server.wsEndpoint());
	return () => server.close();
}
