// Tests terminal input: interrupts, pasting, completion, history and wide characters.
import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { enterTerminal, prompted, screen, shows, typeLine, useSite } from '../support/site.ts';
import { PHONE, showPane, TABLET } from '../support/touch.ts';
import { pauseClock, waitForLayout, waitVirtual } from '../support/waits.ts';

const site = useSite().withoutMotion();

async function atPrompt(): Promise<Page> {
	const page = await site.open('#/lesson/pi-swarm-mode/before');
	await enterTerminal(page, 'pi6');
	await prompted(page, 'pi6');
	return page;
}

/** Presses Ctrl-C and waits for the next prompt. How long that takes is measured by `npm run bench`. */
async function interrupt(page: Page): Promise<void> {
	await page.keyboard.press('Control+c');
	await expect.poll(() => screen(page, 'pi6')).toMatch(/root@pi6 \$$/);
}

function paste(page: Page, text: string): Promise<void> {
	return page.evaluate((pasted) => {
		const clipboardData = new DataTransfer();
		clipboardData.setData('text/plain', pasted);
		document.activeElement!.dispatchEvent(
			new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true })
		);
	}, text);
}

/** Returns the cursor's distance from the left edge of its row, in pixels. */
function cursorAt(page: Page): Promise<number> {
	return page.evaluate(() => {
		const cursor = document.querySelector('.xterm-cursor')!;
		return cursor.getBoundingClientRect().left - cursor.parentElement!.getBoundingClientRect().left;
	});
}

it('Ctrl-C discards a half-typed line, and interrupts a busy loop and a flood of output', async () => {
	const page = await atPrompt();
	await page.keyboard.type('docker swarm in');
	await page.keyboard.press('Control+c');
	await typeLine(page, 'echo $?');
	await shows(page, 'pi6', /docker swarm in\^C\nroot@pi6 \$ echo \$\?\n130\n/);

	await typeLine(page, 'echo loo""ping; while true; do :; done');
	await shows(page, 'pi6', /^looping$/m);
	await waitVirtual(page, 300);
	await interrupt(page);

	for (const speed of [1, 100]) {
		await page.evaluate((factor) => window.swarmlab.speed(factor), speed);
		await typeLine(page, `yes ${speed}x`);
		await shows(page, 'pi6', `${speed}x\n`.repeat(3));
		await waitVirtual(page, 1000);
		await interrupt(page);
	}
	await page.evaluate(() => window.swarmlab.speed(1));
	await typeLine(page, 'clear; echo alive');
	await shows(page, 'pi6', /^alive$/m);
});

it('a hidden terminal keeps its content, and its tab says when there is new output', async () => {
	const page = await atPrompt();
	// The output must not arrive before the other terminal is open.
	await pauseClock(page);
	await typeLine(page, 'sleep 1; echo six');
	await enterTerminal(page, 'pi1');
	await page.evaluate(() => window.swarmlab.play());
	await typeLine(page, 'echo one');
	await expect.poll(() => screen(page, 'pi1')).toBe('root@pi1 $ echo one\none\nroot@pi1 $');
	const tab = page.locator('[role=tab][data-machine=pi6]');
	await expect.poll(() => tab.getAttribute('aria-label')).toBe('pi6, new output');
	await expect.poll(() => screen(page, 'pi6')).toBe('root@pi6 $ sleep 1; echo six\nsix\nroot@pi6 $');
	await tab.click();
	await expect.poll(() => tab.getAttribute('aria-label')).toBe('pi6');
});

describe('typing', () => {
	it('passes on every key, and completes commands, flags and names by Tab', async () => {
		const page = await atPrompt();
		const printable = String.fromCharCode(...Array.from({ length: 94 }, (_, i) => 33 + i)).replace("'", '');
		await page.keyboard.type(`echo '${printable}'`);
		// Esc doesn't swallow the Enter after it.
		await page.keyboard.press('Escape');
		await page.keyboard.press('Enter');
		await shows(page, 'pi6', `\n${printable}\nroot@pi6 $`);

		await page.keyboard.type('docker swarm ini');
		await page.keyboard.press('Tab');
		await shows(page, 'pi6', /docker swarm init$/);
		await page.keyboard.press('Enter');
		await shows(page, 'pi6', 'Swarm initialized');
		await prompted(page, 'pi6');
		await page.keyboard.type('docker service create --na');
		await page.keyboard.press('Tab');
		await shows(page, 'pi6', /docker service create --name$/);
		await page.keyboard.press('Control+u');
		await page.keyboard.type('docker service c');
		await page.keyboard.press('Tab');
		await shows(page, 'pi6', /docker service create$/);
		await page.keyboard.press('Control+u');
		await page.keyboard.type('docker node inspect p');
		await page.keyboard.press('Tab');
		await shows(page, 'pi6', /docker node inspect pi6$/);
	});

	it("positions the cursor among wide characters, and leaves an input method's Esc alone", async () => {
		const page = await atPrompt();
		const column = (wanted: number) =>
			expect.poll(async () => Math.round(((await cursorAt(page)) / cell) * 10) / 10).toBe(wanted);
		const prompt = 'root@pi6 $ '.length;
		// Wait for the prompt before measuring, because xterm.js only draws it in the next frame.
		await page.locator('.xterm-rows > div', { hasText: 'root@pi6 $', has: page.locator('.xterm-cursor') }).waitFor();
		const cell = (await cursorAt(page)) / prompt;
		expect(cell).toBeGreaterThan(4);
		await page.keyboard.type('echo ab');
		await column(prompt + 7);
		await page.keyboard.insertText('集群');
		await column(prompt + 11);
		await page.keyboard.press('ArrowLeft');
		await column(prompt + 9);
		await page.keyboard.press('Backspace');
		await column(prompt + 7);
		await page.keyboard.press('Enter');
		await shows(page, 'pi6', /^ab群$/m);
		// After leaving with Tab, the terminal misses the keyup. It must still accept text that arrives without a key event.
		for (const key of ['Escape', 'Escape', 'Shift+Tab']) await page.keyboard.press(key);
		await enterTerminal(page, 'pi6');
		await page.keyboard.insertText('echo 蜂群');
		await shows(page, 'pi6', /^root@pi6 \$ echo 蜂群$/m);

		// If the shell got the Esc, it would read the next letter as Alt+D.
		await page.evaluate(() => {
			for (const init of [{ isComposing: true }, { keyCode: 229 }])
				document.activeElement!.dispatchEvent(
					new KeyboardEvent('keydown', { key: 'Escape', bubbles: true, cancelable: true, ...init })
				);
		});
		await page.keyboard.type('dd');
		await shows(page, 'pi6', /echo 蜂群dd$/);
	});

	it('explains a full-width sign from an input method, and replaces it in the whole line', async () => {
		const page = await atPrompt();
		const note = page.locator('#terminal .punctuation');
		await page.keyboard.type('echo web');
		await page.keyboard.insertText('＝');
		await expect.poll(() => note.textContent()).toContain('needs = instead of the full-width ＝');
		await page.keyboard.press('Backspace');
		await note.waitFor({ state: 'detached' });
		await page.keyboard.insertText('＝');
		await page.keyboard.type('5');
		await shows(page, 'pi6', /web＝5$/);
		await page.keyboard.press('Enter');
		await prompted(page, 'pi6');
		await note.getByRole('button', { name: en.terminal.fixPunctuation }).click();
		await shows(page, 'pi6', /\$ echo web=5$/);

		// The list of shortcuts opens scrolled to the top, even if it doesn't fit.
		await page.setViewportSize({ width: 700, height: 500 });
		await page.locator('#lesson').press('Alt+?');
		await page.getByRole('dialog').getByText('Shift+← →').waitFor();
		const scrolling = await page
			.getByRole('dialog')
			.evaluate((it) => [it.scrollTop, it.scrollHeight > it.clientHeight]);
		expect(scrolling).toEqual([0, true]);
	});

	it('pastes several lines without running them, and offers to fix a pasted prompt or an invisible character', async () => {
		const page = await atPrompt();
		await paste(page, 'for i in 1 2 3\ndo\n  echo line $i\ndone');
		await shows(page, 'pi6', /for i in 1 2 3\n[^]*done$/);
		expect(await screen(page, 'pi6')).not.toContain('line 1');
		await page.keyboard.press('Enter');
		await shows(page, 'pi6', /line 1\nline 2\nline 3\nroot@pi6 \$$/);

		const note = page.locator('#terminal .punctuation');
		const fix = note.getByRole('button', { name: en.terminal.fixPunctuation });
		await paste(page, '$ echo one');
		await page.keyboard.press('Enter');
		await shows(page, 'pi6', /\$: command not found\nroot@pi6 \$$/);
		await expect.poll(() => note.textContent()).toContain(en.terminal.prompt('$'));
		await fix.click();
		await page.keyboard.press('Enter');
		await shows(page, 'pi6', /^one\nroot@pi6 \$$/m);
		for (const [i, pasted] of ['\ufeffecho 0', 'root@pi6 $ echo –n\nroot@pi6 $ echo 1'].entries()) {
			await paste(page, pasted);
			await shows(page, 'pi6', new RegExp(`${i}$`));
			await fix.click();
			await page.keyboard.press('Enter');
			await shows(page, 'pi6', new RegExp(`\\n${i}\\nroot@pi6 \\$$`));
		}
	});
});

it("a phone's input box offers completions and the learner's own commands as editable text, and undoes smart quotes", async () => {
	const page = await site.open('#/lesson/pi-swarm-mode/before', PHONE);
	await showPane(page, 'terminal');
	const field = page.locator('.line textarea');
	const press = (name: string) => page.locator('#terminal').getByRole('button', { name, exact: true }).tap();
	const holds = (text: string) => expect.poll(() => field.inputValue()).toBe(text);
	await prompted(page, 'pi6');
	await field.fill('whoa');
	await press('whoami');
	await holds('whoami ');
	await press(en.terminal.deleteWord);
	await holds('');
	await field.fill('whoa');
	await press(`1:= ${en.terminal.signs}`);
	await press('Tab');
	await holds('whoami ');
	await press(en.terminal.send);
	await shows(page, 'pi6', /^root\nroot@pi6 \$$/m);
	await field.fill('echo web＝5');
	await press(en.terminal.fixPunctuation);
	await holds('echo web=5');
	await press(en.terminal.send);
	await shows(page, 'pi6', /^web=5\nroot@pi6 \$$/m);

	await field.tap();
	await press(en.terminal.earlier);
	await holds('echo web=5');
	await press(en.terminal.earlier);
	await holds('whoami');
	await press(en.terminal.later);
	await holds('echo web=5');
	await field.fill('echo web=6');
	await press(en.terminal.send);
	await shows(page, 'pi6', /\$ echo web=6\nweb=6\nroot@pi6 \$$/);
	await holds('');

	await field.tap();
	await page.keyboard.insertText('docker ps —format “{{.Names}}”');
	await holds('docker ps --format "{{.Names}}"');
	for (const [name, value] of Object.entries({ autocapitalize: 'none', autocorrect: 'off', spellcheck: 'false' }))
		expect(await field.getAttribute(name), name).toBe(value);
});

it("a phone's card runs on one tap and shows its result, or opens its command for editing", async () => {
	const page = await site.open('#/lesson/first-swarm/join', PHONE);
	const cards = page.locator('#lesson .command');
	const card = cards.first().locator('> .body');
	await prompted(page, 'mgr1');
	await card.tap({ trial: true });
	await waitForLayout(page);
	const { y } = (await card.boundingBox())!;
	await card.tap();
	await cards.first().locator('.result').getByText('This node joined').waitFor();
	expect((await card.boundingBox())!.y).toBe(y);
	// A card only shrinks at an action that comes after its command has ended.
	await cards.first().and(page.locator('[data-done]')).waitFor();

	await cards.nth(1).getByRole('button', { name: en.command.edit }).tap();
	await expect.poll(() => page.locator('.line textarea:focus').inputValue()).toMatch(/SWMTKN-1-\S+ \S+:2377$/);
	await page.keyboard.insertText('; echo changed');
	await page.keyboard.press('Enter');
	await shows(page, 'wrk2', /This node joined.*\nchanged/);

	await showPane(page, 'lesson');
	// The first card has shrunk meanwhile. A tap opens it, and doesn't run it again.
	await cards.first().getByRole('button', { expanded: false }).tap();
	await cards.first().locator('.result').getByText('This node joined').waitFor();
	await cards.first().getByRole('button', { name: en.command.allOutput }).tap();
	await page.locator('[data-terminal=wrk1]').waitFor();
});

it("a tablet runs a card on one tap, has the phone's keys, and doesn't open its keyboard", async () => {
	const page = await site.open('#/lesson/first-swarm', TABLET);
	await prompted(page, 'mgr1');
	await page.locator('#lesson .command > .body').tap();
	await shows(page, 'mgr1', /join-token manager[^]*\$$/);
	await page.getByRole('button', { name: en.terminal.earlier }).tap();
	await shows(page, 'mgr1', /\$ docker swarm init$/);
	expect(await page.locator('textarea:focus').count()).toBe(0);
});
