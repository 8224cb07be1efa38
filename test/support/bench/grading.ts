import { strToU8, zipSync } from 'fflate';
import type { Browser } from 'playwright';
import type { ClassPlan } from '../../../src/classroom/class-plan.ts';
import { markTexts } from '../../../src/languages/en/class/marks.ts';
import { findLessons, readLesson } from '../../../src/site/find-lessons.ts';
import { KEEP_NAMES, type StaticSite } from '../static-site.ts';
import { handedIn, Typist } from '../typist.ts';

export const SUBMISSIONS = 200;

export interface GradingCost {
	lessons: readonly string[];
	/** Time from dropping the zip file until all submissions are graded. `cpuSeconds` is the browser's CPU time in that period. */
	seconds: number;
	cpuSeconds: number;
	/** The duration of the longest main-thread task during grading, in milliseconds. */
	longest: number;
	verified: number;
}

/** Measures how long the class page takes to grade a zip file in which every learner has solved every step. */
export async function gradingCost(
	browser: Browser,
	site: StaticSite,
	lessons: readonly string[]
): Promise<GradingCost> {
	const zip = classZip(lessons);
	const context = await browser.newContext({ locale: 'en-US', serviceWorkers: 'block' });
	const page = await context.newPage();
	await page.addInitScript(KEEP_NAMES);
	await page.goto(`${site.origin}/#/class`);
	const button = page.locator('main input[type=file]').first();
	await button.waitFor({ state: 'attached' });
	const system = await browser.newBrowserCDPSession();
	const cpu = async (): Promise<number> =>
		(await system.send('SystemInfo.getProcessInfo')).processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
	// Only observe main-thread tasks once the file has been selected, because earlier ones are Playwright's overhead.
	const tasks = await button.evaluateHandle((input) => {
		const durations: number[] = [];
		const observer = new PerformanceObserver((list) =>
			durations.push(...list.getEntries().map(({ duration }) => duration))
		);
		input.addEventListener('change', () => setTimeout(() => observer.observe({ type: 'longtask' })));
		return durations;
	});
	await button.setInputFiles({ name: 'class.zip', mimeType: 'application/zip', buffer: Buffer.from(zip) });
	const [begun, cpuBefore] = [performance.now(), await cpu()];
	await page.locator('progress').waitFor({ timeout: 0 });
	await page.waitForFunction(() => !document.querySelector('progress'), undefined, { polling: 200, timeout: 0 });
	const cost = {
		lessons,
		seconds: (performance.now() - begun) / 1000,
		cpuSeconds: (await cpu()) - cpuBefore,
		longest: Math.max(0, ...(await tasks.jsonValue())),
		verified: await page.locator('tbody').getByText(markTexts.verdicts.verified, { exact: true }).count()
	};
	await context.close();
	return cost;
}

function classZip(ids: readonly string[]): Uint8Array {
	const plan: ClassPlan = { name: 'Benchmark', lessons: ids, size: 100, due: Date.UTC(2099, 0) };
	const lessons = ids.map((id) => {
		const { files, course } = findLessons([`lessons/${id}`]);
		return readLesson(files[0]!, course);
	});
	const files = Array.from({ length: SUBMISSIONS }, (_, i) => {
		const name = `Learner ${i + 1}`;
		const attempts = lessons.map((lesson) => new Typist(lesson, plan, name).solve().kept);
		return [`${name}.json`, strToU8(handedIn(plan, name, attempts))] as const;
	});
	return zipSync(Object.fromEntries(files));
}
