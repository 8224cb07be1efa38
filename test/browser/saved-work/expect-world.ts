import type { Page } from 'playwright';
import { expect } from 'vitest';
import type { Probe } from '../../stored/summary.ts';

type Runner = Pick<Window['swarmlab'], 'run'>;

/** Runs probes in a page or in a post's lab. Each is repeated until it matches, because services take a while to start. */
export async function expectWorld(page: Page, probes: readonly Probe[] = []): Promise<void> {
	for (const [node, line, expected] of probes) {
		const output = (): Promise<string> =>
			page.evaluate(
				async (probe) => {
					const runner = document.querySelector<HTMLElement & Runner>('swarm-lab') ?? window.swarmlab;
					return (await runner.run(probe.line, { node: probe.node })).stdout.trim();
				},
				{ line, node }
			);
		await expect.poll(output, { message: line }).toBe(expected);
	}
}
