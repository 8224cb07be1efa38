import type { Page, Route } from 'playwright';
import { describe, expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { page as zhCN } from '../../../src/languages/zh-CN/page.ts';
import { prompted, shows, startSandbox, textOf, useSite } from '../support/site.ts';
import { chooseLanguage } from '../support/workspace.ts';

const site = useSite().withoutMotion();
const FILES = /assets\/sim-(?!base|rolldown-runtime)/;
const PROGRAMS = /assets\/sim-all-programs/;
const requestedFiles = (): string[] => site.served.requested.filter((path) => FILES.test(path));
const type = (page: Page, line: string): Promise<void> =>
	page.evaluate((keys) => window.swarmlab.type(keys), `${line}\r`);

/** Opens a sandbox in which downloading the shell programs' chunk fails `times` times, or always if `times` is omitted. */
async function openSandbox(refuse: (route: Route) => Promise<void>, times?: number): Promise<Page> {
	const page = await site.open('#/sandbox');
	await page.context().route(PROGRAMS, refuse, times === undefined ? {} : { times });
	await startSandbox(page, 1, 1);
	return page;
}

describe("the worker's lazy modules", () => {
	it('are each requested once, even if commands are typed before they load', async () => {
		const page = await site.open('#/class');
		site.served.requested.length = 0;
		const { promise: held, resolve: arrive } = Promise.withResolvers<void>();
		await page.context().route(FILES, (route) => held.then(() => route.continue()));
		await page.goto(`${site.origin}/first-swarm.html`);
		await page.evaluate(() => window.swarmlab.ready);
		await prompted(page, 'mgr1');
		await type(page, 'docker node ls');
		await type(page, 'docker swarm init --advertise-addr 192.168.1.1');
		arrive();
		await shows(page, 'mgr1', /not a swarm manager[^]*Swarm initialized/);
		// The lesson's remaining modules and those that explain its goals are preloaded, but not those that only other lessons need.
		await expect
			.poll(() =>
				requestedFiles()
					.map((path) => /sim-(.*)-.{8}\.js/.exec(path)![1])
					.sort()
			)
			.toEqual([
				'all-programs',
				'catalog',
				'containers',
				'explain-goal',
				'file-names',
				'file-watch',
				'first-api',
				'first-client',
				'first-parser',
				'first-swarm',
				'goal-facts',
				'lesson-error',
				'lists',
				'reading-programs',
				'screen-text',
				'services',
				'tree',
				'visitors-args'
			]);
		expect(requestedFiles()).toEqual([...new Set(requestedFiles())]);
	});

	it('are requested again after a brief network failure', async () => {
		let refused = 0;
		const page = await openSandbox((route) => (refused++, route.abort()), 1);
		await type(page, "echo 20 | awk '{ print $1 * 21 }'");
		await shows(page, 'mgr1', '420');
		expect(refused).toBe(1);
		site.complaints = site.complaints.filter((complaint) => !complaint.includes('ERR_FAILED'));
	});

	it("stop the simulation if one can't be loaded, and let the learner continue once it can", async () => {
		const page = await openSandbox((route) => route.abort());
		await type(page, "echo 20 | awk '{ print $1 * 21 }'");
		await page.getByText(en.fileMissing.text).waitFor();
		await chooseLanguage(page, 'zh-CN');
		await page.getByText(zhCN.fileMissing.text).waitFor();
		await chooseLanguage(page, 'en');
		const download = page.waitForEvent('download');
		await page.getByRole('alert').getByRole('button', { name: en.stopped.save }).click();
		expect(await textOf(await download)).toContain('awk');
		await page.context().unroute(PROGRAMS);
		await page.getByRole('button', { name: en.stopped.replay }).click();
		await shows(page, 'mgr1', '420');
		await page.evaluate(() => window.swarmlab.hash());
		await page.evaluate(() => window.swarmlab.play());
		await type(page, "echo 30 | awk '{ print $1 * 21 }'");
		await shows(page, 'mgr1', '630');
		site.complaints = site.complaints.filter((complaint) => !complaint.includes('ERR_FAILED'));
	});
});
