import type { Browser, Page } from 'playwright';
import { breaking } from '../../../src/languages/en/cluster/breaking.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { puzzle } from '../../../src/languages/en/puzzle.ts';
import { share } from '../../../src/languages/en/share.ts';
import { openRecording } from '../../browser/support/recordings.ts';
import { sandbox as startSandbox, startDatabase } from '../../core/sandbox/sandboxes.ts';
import { serveStatic, type StaticSite } from '../static-site.ts';
import { sandbox } from './in-browser.ts';

/** The size of a sandbox, besides its three managers and a database. */
export interface SandboxSize {
	workers: number;
	sites: number;
	minutes: number;
}

const PATIENCE_MS = 120_000;
/** Real time in which the page prepares its copies of the cluster, as it does while somebody reads. */
const READING_MS = 10_000;
const TIMED_COMMANDS = 20;

const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();

/** Returns how many seconds people wait for each of a sandbox's tools, from their click to its result in the page. */
export async function sandboxWaits(
	browser: Browser,
	site: StaticSite,
	{ workers, sites, minutes }: SandboxSize
): Promise<Record<string, number>> {
	const box = startSandbox(3, workers);
	const host = startDatabase(box);
	for (let i = 0; i < sites; i++)
		box.run(`docker service create -q --name web${i} --replicas 2 -e PASSWORD=Xk82mQ7vLp3Z -p ${8080 + i}:80 nginx`);
	box.wait(minutes * 60);
	box.run('docker service update -d --constraint-add node.labels.zone==moon web0 && docker service scale -d web0=0');
	box.wait(30);

	const waits: Record<string, number> = {};
	const time = async (what: string, act: () => Promise<unknown>, result: () => Promise<unknown>): Promise<void> => {
		await act();
		const begun = performance.now();
		await result();
		waits[what] = (performance.now() - begun) / 1000;
	};
	const open = async (): Promise<Page> => {
		const page = await browser.newPage({ locale: 'en-US', reducedMotion: 'reduce', permissions: ['clipboard-write'] });
		page.setDefaultTimeout(PATIENCE_MS);
		return page;
	};

	const sender = await open();
	await sender.goto(`${site.origin}/#/sandbox`);
	await openRecording(sender, box.world.recording());
	await sender.waitForTimeout(READING_MS);
	await sender
		.locator(`.focus [data-machine=${host}]`)
		.first()
		.click({ position: { x: 12, y: 12 } });
	await sender.getByRole('menuitem', { name: breaking.whatIf.open }).click();
	await time(
		'"What if?"',
		() => sender.getByRole('menuitem', { name: breaking.whatIf.powerOff }).click(),
		() => sender.waitForSelector('#what-if strong')
	);
	await sender.keyboard.press('Escape');
	await press(sender, en.top.share);
	await time(
		"list a puzzle's goals",
		() => press(sender, share.puzzle),
		() => sender.waitForSelector('dialog input[type=checkbox]')
	);
	await sender.getByLabel(puzzle.make.symptom).fill('The shop is down.');
	await time(
		'clean its link',
		() => press(sender, puzzle.make.link),
		() => sender.waitForSelector(`dialog .said:has-text("${puzzle.make.copied.link}")`)
	);
	const link = await sender.getByRole('link', { name: puzzle.make.tryIt }).getAttribute('href');
	await sender.close();

	const solver = await open();
	await time(
		'open it',
		() => solver.goto(link!, { waitUntil: 'commit' }),
		async () => {
			await solver.waitForSelector('#goals');
			await solver.evaluate(() => window.swarmlab.ready);
		}
	);
	await solver.evaluate(() =>
		window.swarmlab.run('docker service update -d --replicas 2 --constraint-rm node.labels.zone==moon web0')
	);
	await solver.waitForTimeout(READING_MS);
	await time(
		'test a fix',
		() => press(solver, puzzle.fixed),
		() => solver.waitForSelector('#debrief')
	);
	await solver.close();
	return waits;
}

/** Returns the processor time of the page and its worker for one more update of a service, in ms, after each count. */
export async function updateCosts(browser: Browser, dist: string, counts: readonly number[]): Promise<number[]> {
	const site = await serveStatic(dist);
	const [page, system] = [await sandbox(browser, site, 1, 1), await browser.newBrowserCDPSession()];
	await page.emulateMedia({ reducedMotion: 'reduce' });
	const cpu = async (): Promise<number> =>
		(await system.send('SystemInfo.getProcessInfo')).processInfo.reduce(
			(sum, { type, cpuTime }) => sum + (type === 'renderer' ? cpuTime : 0),
			0
		);
	const run = (line: string): Promise<unknown> => page.evaluate((command) => window.swarmlab.run(command), line);
	let done = 0;
	const updateUntil = async (count: number): Promise<void> => {
		while (done < count) await run(`docker service update -q --env-add RELEASE=${done++} web`);
	};
	await page.evaluate(() => window.swarmlab.speed(100));
	await run('docker service create -q --name web nginx');
	const costs: number[] = [];
	for (const count of counts) {
		await updateUntil(count);
		const used = await cpu();
		await updateUntil(count + TIMED_COMMANDS);
		costs.push((((await cpu()) - used) * 1000) / TIMED_COMMANDS);
	}
	await page.context().close();
	site.close();
	return costs;
}
