// Tests a lesson's command cards: the first click types the command, and the second runs it. Enter runs it at once.
import { describe, expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { enterTerminal, isFocused, prompted, screen, shows, typeLine, useSite } from '../support/site.ts';
import { listenTo, lookOutFor } from '../support/waits.ts';

const site = useSite().withoutMotion();

describe('a command card', () => {
	it("is typed into its machine's terminal on the first click, and runs on the second", async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/info');
		await enterTerminal(page, 'pi6');
		const command = page.locator('.command .body').filter({ hasText: 'docker swarm join pi6:2377' });
		await command.click();
		await shows(page, 'pi1', /root@pi1 \$ docker swarm join pi6:2377$/);
		expect(await page.locator('[role=tab][data-machine=pi1]').getAttribute('aria-selected')).toBe('true');
		expect(await screen(page, 'pi6')).not.toContain('join');
		expect(await command.textContent()).toContain(en.command.again);
		await command.click();
		await shows(page, 'pi1', 'This node joined a Swarm as a worker.');
		await expect.poll(() => command.getAttribute('aria-label')).toMatch(/\. done$/);
		// Clicking the command has focused pi1's terminal, so typing goes there.
		await typeLine(page, 'hostname');
		await shows(page, 'pi1', /hostname\npi1\n/);
	});

	it("appears in full in a terminal that's first opened after its step was skipped", async () => {
		const page = await site.open('#/lesson/first-swarm/join');
		await prompted(page, 'mgr1');
		await page.locator('#lesson .stuck').click();
		await page.getByRole('menuitem', { name: en.step.nextAnyway }).click();
		await expect.poll(() => page.locator('#lesson h1').textContent()).not.toBe('Add two machines');
		const { stdout } = await page.evaluate(() => window.swarmlab.run('docker swarm join-token -q worker'));
		await page.locator('[role=tab][data-machine=wrk1]').click();
		const shown = async (): Promise<string> => (await screen(page, 'wrk1')).replaceAll('\n', '');
		await expect.poll(shown).toContain(`docker swarm join --token ${stdout.trim()} 192.168.1.1:2377This node joined`);
	});

	it("waits for a busy terminal unless the learner takes it over, and offers to quit the program that's reading", async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/version');
		const command = page.locator('.command .body').first();
		await enterTerminal(page, 'pi6');
		await typeLine(page, 'ping pi1');
		await shows(page, 'pi6', '64 bytes');
		await command.click();
		await page.locator('#lesson').getByText(en.command.queued.trim()).waitFor();
		await page.keyboard.press('Control+C');
		await prompted(page, 'pi6');
		await typeLine(page, 'hostname');
		await shows(page, 'pi6', /\$ hostname\npi6\nroot@pi6 \$$/);

		await typeLine(page, 'cat');
		await expect.poll(() => command.textContent()).toContain(en.command.held('cat'));
		await command.click();
		await page
			.locator('#lesson')
			.getByRole('button', { name: en.command.quit('cat') })
			.click();
		await shows(page, 'pi6', /cat\n+\^C[^]*docker version$/);
	});

	it('replaces any text at the prompt, and focuses the terminal so that Enter runs it', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/version');
		await enterTerminal(page, 'pi6');
		await page.keyboard.insertText('rm -rf half a line');
		await shows(page, 'pi6', /half a line$/);
		await page.locator('.command .body').first().click();
		await shows(page, 'pi6', /^root@pi6 \$ docker version$/);
		await page.keyboard.press('Enter');
		await shows(page, 'pi6', 'linux/arm');
	});

	it('shows that its command failed, without causing a page error', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/info');
		const command = page.locator('.command .body').filter({ hasText: 'docker node ls' });
		// This card only appears once the earlier command has run.
		expect(await command.count()).toBe(0);
		await page.evaluate(() => window.swarmlab.run('docker swarm join pi6:2377', { node: 'pi1' }));
		await page.getByRole('button', { name: 'Skip', exact: true }).click();
		await command.click();
		await command.click();
		await expect.poll(() => command.textContent()).toContain('failed, as expected');
		expect(await command.locator('.exit').count()).toBe(0);
		await shows(page, 'pi1', /Error response from daemon: .*manager/);
		// An unexpected failure shows its exit code.
		await page.evaluate(() => window.swarmlab.fault('stop pi1'));
		await page.evaluate(() => window.swarmlab.run('docker info', { node: 'pi1' }));
		await expect.poll(() => page.locator('.command .exit').allTextContents()).toEqual(['exit 1']);
	});

	it('runs a whole loop at once with Enter, and keeps the focus', async () => {
		const page = await site.open('#/lesson/pi-swarm-mode/five');
		const command = page.locator('.command .body').filter({ hasText: 'for i in' });
		await command.press('Enter');
		await expect.poll(async () => (await screen(page, 'pi6')).match(/^I'm [0-9a-f]{12}$/gm) ?? []).toHaveLength(5);
		expect(await isFocused(command)).toBe(true);
		await expect.poll(() => page.locator('.goals li').first().textContent()).toContain('reached');
	});
});

describe('a learner who has misspelt an image', () => {
	it('is told why the command hangs, and can continue without losing work', async () => {
		const page = await site.open('#/lesson/first-swarm/service');
		const next = page.locator('#lesson footer .next');
		const goals = page.locator('#lesson .goals');
		const spoken = await listenTo(page, '#spoken');
		const news = async (): Promise<string> => (await spoken()).join('\n');
		const title = await page.locator('#lesson h1').textContent();
		const place = await next.boundingBox();
		await enterTerminal(page, 'mgr1');
		await typeLine(page, 'docker service create --name web ngnix');
		const note = page.locator('#terminal .hanging');
		await expect.poll(news).toContain('You chose that image with');
		// Only the lesson gives the reason.
		await expect.poll(() => note.textContent()).toContain('This command is waiting for web.');
		expect(await page.locator('#explanation').textContent()).not.toMatch(/ngnix|failed/);
		const hasRefused = await lookOutFor(page, '[role=status]', en.step.notOver);
		await next.click({ force: true });
		await hasRefused();
		await note.getByRole('button', { name: en.command.stop }).click();
		await shows(page, 'mgr1', /root@mgr1 \$$/);

		await page.locator('#lesson .stuck').click();
		await page.getByRole('menuitem', { name: en.step.again }).click();
		await page.getByRole('button', { name: en.step.kept.back }).click();
		await shows(page, 'mgr1', 'ngnix');
		await page.locator('#lesson .stuck').click();
		await page.getByRole('menuitem', { name: en.step.stuck.undo }).click();
		await expect.poll(() => screen(page, 'mgr1')).not.toContain('ngnix');
		// Wait for Undo to finish: it resets the clicked card, and does so after the terminal has changed.
		await page.getByRole('button', { name: /^Redo/ }).waitFor();

		const command = page.locator('.command .body').first();
		await command.click();
		await command.click();
		await page.locator('.skip-wait').waitFor();
		// At this speed, the test would time out unless the wait is skipped.
		await page.evaluate(() => window.swarmlab.speed(0.1));
		const skip = async (): Promise<string> => {
			await page.evaluate(() => document.querySelector<HTMLElement>('.skip-wait')?.click());
			return screen(page, 'mgr1');
		};
		await expect.poll(skip).toContain('converged');
		await page.evaluate(() => window.swarmlab.speed(1));
		await page.locator('[role=tab][data-pane=web]').click();
		await page.locator('.web form .button').click();
		await expect.poll(() => next.getAttribute('aria-disabled')).toBe('false');
		await expect.poll(() => goals.textContent()).toContain(en.goals.stepDone);
		await expect.poll(news).toContain(en.goals.stepDone);
		expect(await next.boundingBox()).toEqual(place);
		expect(await page.locator('#lesson h1').textContent()).toBe(title);
	});
});

describe('Next', () => {
	it('advances only one step on a double tap, even if the next step is already done', async () => {
		const page = await site.open('#/lesson/first-swarm/service');
		for (const step of [2, 1]) {
			await page.locator('#lesson .back').click();
			await page.getByText(en.step.of(step, 6)).waitFor();
		}
		const next = page.locator('#lesson footer .next');
		await next.click({ trial: true });
		await page.clock.install({ time: 0 });
		await page.clock.pauseAt(3_600_000);
		await next.dispatchEvent('click');
		await page.clock.runFor(250);
		await next.dispatchEvent('click');
		await page.clock.resume();
		await next.click({ trial: true });
		expect(await page.locator('#lesson .progress').textContent()).toContain(en.step.of(2, 6));
	});
});
