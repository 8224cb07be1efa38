import { execFileSync } from 'node:child_process';
import type { Browser } from 'playwright';
import { serveStatic } from '../static-site.ts';
import { median } from './figures.ts';
import { freshPage, until } from './fresh-page.ts';
import { stepsOf } from './whole-lesson.ts';

export interface Cost {
	seconds: number;
	/** CPU time of all threads, which is more reliable than elapsed time on a busy machine. */
	cpuSeconds: number;
}

/** Returns each version's median cost. The versions alternate, so that load spikes affect them equally. */
export async function costsOf(
	versions: readonly string[],
	times: number,
	measure: (version: string) => Cost | Promise<Cost>
): Promise<Cost[]> {
	const runs = versions.map((): Cost[] => []);
	for (let round = 0; round < times; round++)
		for (const [i, version] of versions.entries()) runs[i]!.push(await measure(version));
	return runs.map((costs) => ({
		seconds: median(costs.map(({ seconds }) => seconds)),
		cpuSeconds: median(costs.map(({ cpuSeconds }) => cpuSeconds))
	}));
}

/**
 * Measures an hour of simulated traffic in a new process.
 * @param program path of the bundled visitors.ts
 */
export function hourOfVisitors(program: string): Cost {
	return JSON.parse(execFileSync(process.execPath, [program], { encoding: 'utf8' })) as Cost;
}

/** Measures a jump from the first to the last step of the lesson ship-updates, in a new profile. */
export async function jumpToLastStep(browser: Browser, dist: string): Promise<Cost> {
	const site = await serveStatic(dist);
	return freshPage(
		browser,
		false,
		() => {},
		async ({ page, own, system }) => {
			const cpu = async (): Promise<number> =>
				(await system.send('SystemInfo.getProcessInfo')).processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
			await page.goto(`${site.origin}/ship-updates.html`, { waitUntil: 'networkidle' });
			await until(own, "document.querySelectorAll('#diagram .focus > *').length");
			const { length } = await stepsOf(page, dist);
			const used = await cpu();
			const ms = await page.evaluate(async (step) => {
				const begun = performance.now();
				await window.swarmlab.goto(step);
				await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
				return performance.now() - begun;
			}, length);
			return { seconds: ms / 1000, cpuSeconds: (await cpu()) - used };
		}
	).finally(() => site.close());
}
