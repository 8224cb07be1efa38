// Tests that the browser pane shows a service's page at any node's address, or explains why the request failed.
import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { axe, startSandbox, tabTo, useSite } from '../support/site.ts';
import { chooseLanguage } from '../support/workspace.ts';

const site = useSite().withoutMotion();

async function swarm(workers: number): Promise<Page> {
	const page = await site.open('#/sandbox');
	await startSandbox(page, 3, workers);
	await page.evaluate(() => window.swarmlab.speed(25));
	await page.evaluate(() =>
		window.swarmlab.run('docker service create --name web --replicas 2 -p 8080:80 nginx:alpine', { node: 'mgr1' })
	);
	await page.evaluate(() => window.swarmlab.speed(1));
	return page;
}

const frame = (page: Page) => page.frameLocator('.web iframe');

/** Enters a URL in the browser pane. Clicking the address bar selects its text, so typing replaces it. */
async function visit(page: Page, address: string): Promise<void> {
	await page.locator('.web input').blur();
	await page.locator('.web input').click();
	await page.keyboard.type(`${address}\n`);
}

describe('the browser', () => {
	it('opens a published port on every machine, and shows which task responded', async () => {
		const page = await swarm(2);
		await page.locator('[role=tab][data-pane=web]').click();
		await expect.poll(() => page.locator('.web input').inputValue()).toBe('mgr1:8080');
		expect(await page.locator('.web datalist option').count()).toBe(5);
		await page.locator('.web form .button').click();
		await expect.poll(() => frame(page).locator('h1').textContent()).toBe('Welcome to nginx!');
		await expect
			.poll(() => page.locator('.web .foot').textContent())
			.toMatch(/^200\s*\d+ ms\s*Reloads keep .* 60 idle seconds\. New connection\s*Send visitors$/);
		await page.locator('.web form .button').click();
		await expect.poll(() => page.locator('.web .foot').textContent()).toContain('Same connection');
		await page.getByRole('button', { name: 'New connection' }).click();
		await expect.poll(() => page.locator('.web .foot').textContent()).toContain('Reloads keep');
		await visit(page, 'http://wrk2:8080');
		await expect
			.poll(() => page.locator('#explanation').textContent())
			.toMatch(/web\.[12] on \w+ answered your request to wrk2:8080/);
		await page.locator('[role=tab][data-name=ingress]').click();
		await expect.poll(() => page.locator('.focus .ingress').textContent()).toContain('browser');
		expect(await page.locator('.focus .ingress').ariaSnapshot()).toMatch(
			/group "mgr1":\n.*\n +- img "mgr1:\d+, published"/
		);
		const asked = () => page.locator('.focus .ingress .port:has(.chosen)').getAttribute('data-machine');
		await expect.poll(asked).toBe('wrk2');
		await page.getByLabel('Request or port to show').selectOption({ index: 1 });
		await expect.poll(asked).toBe('mgr1');
		await site.picture(page, 'web-page');
		for (const colorScheme of ['light', 'dark'] as const) {
			await page.emulateMedia({ colorScheme });
			expect(await axe(page), colorScheme).toEqual([]);
		}
	});

	it('opens by keyboard, sends visitors to a host name, and explains why a page failed to load', async () => {
		const page = await swarm(0);
		await page.locator('#terminal [role=tab][aria-selected=true]').focus();
		// Press Left twice: the focus wraps around to the editor's tab, and then reaches the browser's.
		await page.keyboard.press('ArrowLeft');
		await page.keyboard.press('ArrowLeft');
		await expect.poll(() => page.locator('[role=tab][data-pane=web]').getAttribute('aria-selected')).toBe('true');
		// The pane is loaded on demand.
		await page.waitForSelector('.web input');
		await tabTo(page, page.locator('.web input:focus'), 'Tab', 8);
		await page.keyboard.press('ControlOrMeta+a');
		await page.keyboard.type('/missing');
		await page.keyboard.press('Enter');
		await expect.poll(() => page.locator('.web .foot').textContent()).toContain('404');

		await visit(page, 'blog.test:8080');
		await expect.poll(() => frame(page).locator('h1').textContent()).toBe('Welcome to nginx!');
		await page.getByRole('button', { name: 'Send visitors' }).click();
		await expect.poll(() => page.locator('.web .foot').textContent()).toMatch(/[1-9]\d* requests succeeded/);
		await page.evaluate(() => window.swarmlab.run('docker service scale -d web=0'));
		await expect.poll(() => page.locator('.web .foot').textContent()).toMatch(/[1-9]\d* of \d+ requests failed/);
		expect(await axe(page)).toEqual([]);
		await page.getByRole('button', { name: 'Stop visitors' }).click();
		await expect.poll(() => page.locator('.web .foot').textContent()).not.toContain('failed');
		await visit(page, 'https://10.0.0.2/x');
		await expect.poll(() => page.locator('.web .failed').textContent()).toContain('mgr2 refused the connection');
		expect(await page.locator('.web input').inputValue()).toBe('https://mgr2/x');
		await visit(page, 'mgr1');
		await expect.poll(() => page.locator('.web .failed').textContent()).toMatch(/mgr1 refused the connection/);
		await chooseLanguage(page, 'zh-CN');
		await expect.poll(() => page.locator('.web .failed').textContent()).toContain('拒绝了连接');
		await site.picture(page, 'web-refused-zh');
	});

	it('submits a form over the simulated network only', async () => {
		const page = await site.open('#/sandbox');
		const reply = (body: string) => ({ status: 200, type: 'text/html', body });
		const recording = {
			version: 1,
			seed: 7,
			era: '28.2',
			lesson: '',
			inputs: [],
			end: 0,
			cluster: {
				machines: [{ name: 'mgr1', role: 'manager', host: 1 }],
				formed: true,
				network: '10.0.0.',
				images: [
					{
						name: 'example/poll',
						tags: ['v1'],
						sizeMb: 5,
						port: 80,
						startsMs: 100,
						log: [],
						access: '',
						stops: 0,
						replies: {
							'/': reply(
								'<h1>Poll</h1><form method="post" action="/vote"><button name="v" value="a">A</button></form>'
							),
							'/vote': reply('<h1>Thank you</h1><a href="/">back</a>')
						}
					}
				]
			}
		};
		await page.setInputFiles('input[type=file]', {
			name: 'poll.json',
			mimeType: 'application/json',
			buffer: Buffer.from(JSON.stringify(recording))
		});
		await page.waitForSelector('.xterm-rows');
		await page.evaluate(() =>
			window.swarmlab.run('docker service create -q --name poll -p 8080:80 example/poll:v1', { node: 'mgr1' })
		);
		await page.locator('[role=tab][data-pane=web]').click();
		await page.locator('.web form .button').click();
		// The pane sets the page's language when it starts to handle its links and forms.
		const loaded = frame(page).locator('html[lang]');
		await loaded.getByRole('button', { name: 'A' }).click();
		await expect.poll(() => frame(page).locator('h1').textContent()).toBe('Thank you');
		await expect.poll(() => page.locator('.web input').inputValue()).toBe('mgr1:8080/vote');
		await loaded.getByRole('link', { name: 'back' }).click();
		await expect.poll(() => frame(page).locator('h1').textContent()).toBe('Poll');
	});

	it("takes the focus from a lesson's link on a phone and on a laptop, so that Enter opens the address", async () => {
		const page = await site.open('#/lesson/first-swarm/service', { viewport: { width: 390, height: 664 } });
		await page.locator('#lesson .command', { hasText: 'service create' }).waitFor();
		await page.evaluate(async () => {
			window.swarmlab.speed(20);
			await window.swarmlab.run('docker service create --name web -p 8080:80 nginx', { node: 'mgr1' });
			window.swarmlab.speed(1);
		});
		// On a phone, the advice to open the Browser wraps, so that none of it is cut off.
		const advice = page.locator('.folded-note', { hasText: 'localhost' });
		expect(await advice.evaluate((it) => [it.scrollWidth - it.clientWidth, it.scrollHeight - it.clientHeight])).toEqual(
			[0, 0]
		);

		await page.locator('[data-browse]').first().press('Enter');
		await page.waitForSelector('.web form .button:focus');
		await page.keyboard.press('Enter');
		await expect.poll(() => frame(page).locator('h1').textContent()).toBe('Welcome to nginx!');
		expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
		await site.picture(page, 'web-phone');
		await page.keyboard.press('Alt+l');
		await page.waitForSelector('#lesson:focus');

		await page.setViewportSize({ width: 1440, height: 900 });
		await page.waitForSelector('[data-front]', { state: 'detached' });
		await page.locator('[data-browse]').first().press('Enter');
		await page.waitForSelector('.web form input:focus');
	});
});
