import { parseHTML } from 'linkedom';
import { expect, it, onTestFinished, vi } from 'vitest';
import { withRetry } from '../../../../src/app/ui/loading/retry.ts';

it('loads two modules that have both missed the same style sheet', async () => {
	const href = 'https://swarmlab.test/assets/shared.css';
	const { document } = parseHTML(`<html><head><link rel="stylesheet" href="${href}"></head></html>`);
	vi.stubGlobal('document', document);
	vi.useFakeTimers();
	onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
	const loaded: string[] = [];
	for (const name of ['diagrams', 'texts']) {
		const load = vi.fn(() => Promise.resolve(name));
		load.mockRejectedValueOnce(new Error(`Unable to preload CSS for ${href}`));
		void withRetry(load).then((module) => loaded.push(module));
	}
	await vi.runAllTimersAsync();
	// A browser never tells a link that has left the page that it has loaded.
	for (const link of document.querySelectorAll('link')) link.onload?.(new Event('load'));
	await vi.runAllTimersAsync();
	expect(loaded.sort()).toEqual(['diagrams', 'texts']);
});
