// Tests sharing a session as a link.
import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { share } from '../../../src/languages/en/share.ts';
import { packSession, unpackSession, type SharedSession } from '../../../src/app/work/links/link-data.ts';
import { readLink, writeLink } from '../../../src/app/work/links/link.ts';
import { enterTerminal, prompted, screen, shows, startSandbox, typeLine, useSite } from '../support/site.ts';
import { pauseClock, waitForSession } from '../support/waits.ts';
import { browsers } from '../engines/browsers.ts';

const site = useSite().withoutMotion();
const NOTE = '.page > .note';
const CLIPBOARD = { permissions: ['clipboard-read', 'clipboard-write'] };

const COMMANDS = [
	'docker service create --detach --name web --replicas 5 --publish published=8080,target=80 nginx:alpine',
	'docker node update --availability drain wrk1',
	'docker service ls'
];

/** Copies the session's link from the Share menu, optionally with a note. */
async function copyLink(page: Page, note = ''): Promise<string> {
	await page.getByRole('button', { name: en.top.share }).click();
	if (note) await page.getByLabel(share.note).fill(note);
	await page.getByRole('button', { name: share.copy }).click();
	await expect.poll(() => page.getByRole('dialog', { name: en.top.share }).textContent()).toContain('Link copied');
	const link = await page.evaluate(() => navigator.clipboard.readText());
	await page.keyboard.press('Escape');
	return link;
}

const unpack = async (link: string): Promise<SharedSession> =>
	unpackSession(await readLink(link.split('#/session/')[1]!), () => Promise.resolve(undefined));

describe('a link to a session', () => {
	it(`only says "you" about the receiver's actions, also after a reload and an undo`, async () => {
		const sender = await site.open('#/sandbox', CLIPBOARD);
		await startSandbox(sender, 1, 2);
		await sender.evaluate(() => window.swarmlab.run('fault power off wrk1'));
		const page = await site.open(new URL(await copyLink(sender)).hash);
		await sender.context().close();
		const action = (): Promise<string | null> => page.locator('[data-last-action]').first().textContent();
		await expect.poll(action).toContain('Somebody cut the power to wrk1');
		await page.reload();
		await waitForSession(page);
		await expect.poll(action).toContain('Somebody cut the power to wrk1');
		await page.evaluate(() => window.swarmlab.run('fault power off wrk2'));
		await expect.poll(action).toContain('You cut the power to wrk2');
		await page.reload();
		await waitForSession(page);
		await expect.poll(action).toContain('You cut the power to wrk2');
		await page.getByRole('button', { name: en.timeMachine.undo }).click();
		await expect.poll(action).toContain('Somebody cut the power to wrk1');
	});

	it('replays to the same trace in another browser engine', async () => {
		const page = await site.open('#/sandbox', CLIPBOARD);
		await startSandbox(page, 3, 3);
		await enterTerminal(page, 'mgr1');
		for (const line of COMMANDS) {
			await typeLine(page, line);
			await prompted(page, 'mgr1');
		}
		await enterTerminal(page, 'wrk3');
		await typeLine(page, 'docker ps');
		await prompted(page, 'wrk3');
		await pauseClock(page);
		const link = await copyLink(page, 'Look at wrk1.');
		const hash = await page.evaluate(() => window.swarmlab.hash());
		const terminals = { mgr1: await screen(page, 'mgr1'), wrk3: await screen(page, 'wrk3') };
		expect(link).toMatch(new RegExp(`^${site.origin}/#/session/6/[\\w-]+[^-_]$`));
		expect((await unpack(link)).hash).toBe(hash);
		await page.context().close();

		for (const [name, start] of browsers('Firefox')) {
			const visitor = await start();
			try {
				await visitor.open(link);
				await expect.poll(() => visitor.ask(() => window.swarmlab.ready.then(() => true))).toBe(true);
				// The clock is already running. The page has compared the hashes at the linked moment, and would say if they differed.
				const note = await visitor.ask((selector) => document.querySelector(selector)?.textContent, `${NOTE} p`);
				expect(note, name).toBe(`${share.says} Look at wrk1.`);
				for (const [machine, text] of Object.entries(terminals)) {
					const shown = async (): Promise<string[]> => {
						const now = await visitor.ask((node: string) => window.swarmlab.screen(node), machine);
						return now.trimEnd().split('\n').slice(-3);
					};
					// Poll, because the terminal only widens to fit a table after drawing it.
					await expect.poll(shown, { message: `${machine} in ${name}` }).toEqual(text.trimEnd().split('\n').slice(-3));
				}
				expect(await visitor.ask(() => location.hash)).toMatch(/^#\/sandbox\/run\//);
			} finally {
				await visitor.close();
			}
		}
	});

	it("opens a lesson at its step, without replacing the visitor's own work", async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/version', CLIPBOARD);
		await enterTerminal(page, 'pi6');
		await typeLine(page, 'docker version');
		await expect.poll(() => page.locator('.goals li').textContent()).toContain('reached');
		const note = '<img src=x onerror=alert(1)> & "quotes"';
		const link = await copyLink(page, note);
		// The same menu has the code that embeds this step.
		await page.getByRole('button', { name: en.top.share }).click();
		await page.getByRole('button', { name: share.copyEmbed.step }).click();
		await expect
			.poll(() => page.evaluate(() => navigator.clipboard.readText()))
			.toContain('<swarm-lab lesson="pi-swarm-mode" step="version"');

		const other = await site.open('#/lesson/pi-swarm-mode/version');
		await enterTerminal(other, 'pi6');
		await typeLine(other, 'echo my own work');
		await prompted(other, 'pi6');
		const follow = async (): Promise<void> => {
			await other.evaluate((address) => (location.href = address), link);
			await waitForSession(other);
		};
		await follow();
		await shows(other, 'pi6', 'linux/arm');
		await expect.poll(() => other.locator('.goals li').textContent()).toContain('reached');
		await expect.poll(() => other.locator(NOTE).textContent()).toContain(note);
		expect(await other.locator(`${NOTE} img`).count()).toBe(0);
		await site.picture(other, 'share-opened-lesson');
		// Goals reached in a shared session must not count towards the visitor's own progress.
		const progress = () => other.evaluate(() => localStorage.getItem('swarmlab.progress.pi-swarm-mode'));
		expect(JSON.parse((await progress()) ?? '{"done":[]}').done).toEqual([]);
		// A reload continues the shared session, and the visitor's own cluster is still saved.
		await other.reload();
		await waitForSession(other);
		await shows(other, 'pi6', 'linux/arm');
		// The notice about the shared session disappears when the visitor leaves the lesson.
		await follow();
		await expect.poll(() => other.locator(NOTE).count()).toBe(1);
		await other.evaluate(() => (location.hash = '#/lesson/first-swarm'));
		await expect.poll(() => other.locator(NOTE).count()).toBe(0);
		await follow();
		await other.getByRole('button', { name: share.back }).click();
		await shows(other, 'pi6', 'my own work');
		expect(await screen(other, 'pi6')).not.toContain('linux/arm');
	});

	it("explains if it's damaged, too new, made for another lesson, or replays differently", async () => {
		const page = await site.open('#/sandbox', CLIPBOARD);
		await startSandbox(page, 1, 1);
		await enterTerminal(page, 'mgr1');
		await typeLine(page, 'docker service create --detach --name web --replicas 2 nginx:alpine');
		await prompted(page, 'mgr1');
		const link = await copyLink(page);
		const address = await page.evaluate(() => location.hash);
		const [, data = ''] = link.split('#/session/');
		const shared = await unpack(link);
		const recording = { ...shared.recording, lesson: 'gone' };
		const bad: [what: string, link: string, says: string][] = [
			['cut off', data.slice(0, -20), share.damaged],
			['one other letter', data.slice(0, 60) + (data[60] === 'A' ? 'B' : 'A') + data.slice(61), share.damaged],
			['nothing', '', share.damaged],
			['too large', await writeLink(' '.repeat(5e6)), share.large(4)],
			['newer', data.replace(/^\d+/, '8'), share.newer('8')],
			[
				'of a lesson that is gone',
				await writeLink(packSession({ ...shared, recording }, true)),
				share.lessonGone('gone')
			]
		];
		for (const [what, text, says] of bad) {
			await page.evaluate((hash) => (location.hash = hash), `#/session/${text}`);
			await expect.poll(() => page.locator(NOTE).textContent(), { message: what }).toContain(says);
			expect(await page.locator(NOTE).textContent(), what).toContain(en.recording.unchanged);
			expect(await page.evaluate(() => location.hash), what).toBe(address);
			expect(await screen(page, 'mgr1'), what).toContain('--name web');
			await page.getByRole('button', { name: 'Dismiss' }).click();
		}
		// Mail programs may include a trailing full stop in the link.
		await page.evaluate((hash) => (location.hash = hash), `#/session/${data}.`);
		await expect.poll(() => page.evaluate(() => location.hash)).not.toBe(address);
		await shows(page, 'mgr1', '--name web');
		// The link opens as a new sandbox, and the visitor's own is kept.
		const sandboxes = (): Promise<number> =>
			page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('swarmlab.world.')).length);
		await expect.poll(sandboxes).toBe(2);

		const { nodes } = shared.recording.outcome!;
		const older = { ...shared.recording, madeBy: '0.1.9' };
		const replaysAs = async (recording: typeof older, text: string): Promise<void> => {
			const differing = await writeLink(packSession({ ...shared, hash: '0'.repeat(16), recording }, false));
			await page.evaluate((hash) => (location.hash = hash), `#/session/${differing}`);
			await expect.poll(() => page.locator(NOTE).textContent()).toContain(text);
		};
		await replaysAs({ ...older, outcome: { nodes, services: { web: '7/7' } } }, 'web was 7/7, now');
		await page.getByRole('button', { name: 'Dismiss' }).click();
		await replaysAs(older, share.differs.title);
		expect(await page.locator(NOTE).textContent()).toContain('0.1.9');
		await shows(page, 'mgr1', '--name web');

		const fresh = await site.open(`#/session/${data.slice(0, -20)}`);
		await expect.poll(() => fresh.locator(NOTE).textContent()).toContain(share.damaged);
		expect(await fresh.evaluate(() => location.hash)).toBe('#/');
		await expect.poll(() => fresh.locator('h1').textContent()).toBe(en.contents.title);
	});

	it('is replaced by a file if it would be too long', async () => {
		const page = await site.open('#/sandbox');
		await startSandbox(page, 1, 0);
		// Random text keeps the link long even after compression.
		const noise = Array.from({ length: 6500 }, () => Math.floor(Math.random() * 36).toString(36)).join('');
		await page.evaluate((text) => window.swarmlab.type(`true ${text}\r`), noise);
		await prompted(page, 'mgr1');
		await page.getByRole('button', { name: en.top.share }).click();
		const menu = page.getByRole('dialog', { name: en.top.share });
		await expect.poll(() => menu.textContent()).toContain('too long for a link');
		await site.picture(page, 'share-too-long');
		const [download] = await Promise.all([
			page.waitForEvent('download'),
			menu.getByRole('button', { name: share.file }).click()
		]);
		expect(download.suggestedFilename()).toBe(en.recording.fileName);
	});
});
