// Tests that each way out of the page gets the cleaned session. `test/core/cleaning` tests the cleaning itself.
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Locator, Page } from 'playwright';
import { expect, it } from 'vitest';
import { readLink } from '../../../src/app/work/links/link.ts';
import { classTexts } from '../../../src/languages/en/class.ts';
import { cleaning } from '../../../src/languages/en/cleaning.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { share } from '../../../src/languages/en/share.ts';
import { openClassPage, openLesson, openRoom, press, says, signIn, visit } from '../class/room.ts';
import {
	axe,
	enterTerminal,
	prompted,
	screen,
	shows,
	startSandbox,
	textOf,
	typeLine,
	useSite
} from '../support/site.ts';
import { fromMenu } from '../support/workspace.ts';

const site = useSite().withoutMotion();
const PASSWORDS = /First111|Second222|Third333|Undone444|sk_live_55/;

/** Joins the keystrokes in a link, a recording or a class's file, so that a typed password can be found. */
const asTyped = (text: string): string =>
	text + [...text.replaceAll('\\"', '"').matchAll(/(?:\d,|"data":)"(.)"/g)].map(([, key]) => key).join('');

async function typePasswords(page: Page): Promise<void> {
	await enterTerminal(page, 'mgr1');
	await prompted(page, 'mgr1');
	await typeLine(page, 'docker login -u ada');
	await shows(page, 'mgr1', 'Password:');
	await page.keyboard.type('First111\n');
	await prompted(page, 'mgr1');
	await typeLine(page, 'echo reading; read -s PW');
	await shows(page, 'mgr1', /^reading$/m);
	await page.keyboard.type('Second222\n');
	await prompted(page, 'mgr1');
}

async function saved(page: Page, button: Locator): Promise<string> {
	const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
	return textOf(download);
}

it('Share replaces passwords in all that it makes, lets you choose, and asks about one that the session needs', async () => {
	const page = await site.open('#/sandbox', { permissions: ['clipboard-read', 'clipboard-write'] });
	await startSandbox(page, 1, 0);
	await typePasswords(page);
	await typeLine(page, 'export TOKEN=Undone444');
	await prompted(page, 'mgr1');
	await typeLine(page, 'undo');
	await expect.poll(() => screen(page, 'mgr1')).not.toContain('Undone444');
	await page.evaluate(async () => {
		await window.swarmlab.run('printf Third333 | docker secret create s1 -');
		const dataTransfer = new DataTransfer();
		dataTransfer.items.add(new File(['PORT=8080\nSTRIPE=sk_live_55\n'], '.env'));
		document.querySelector('[data-terminal]')!.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
	});
	await page.locator('.cm-line', { hasText: 'STRIPE' }).waitFor();
	const menu = page.getByRole('dialog', { name: en.top.share });
	const row = (name: string): Locator => menu.getByRole('button', { name });
	const copied = async (button: string, done: string): Promise<string> => {
		await row(button).click();
		await menu.getByText(done).waitFor();
		return page.evaluate(() => navigator.clipboard.readText());
	};
	const payloadOf = async (text: string): Promise<string> =>
		asTyped(await readLink(/(?:session\/|state=")(.*)/.exec(text)![1]!));

	await press(page, en.top.share);
	const link = await copied(share.copy, 'Link copied');
	expect(await payloadOf(link)).toMatch(/TOKEN=x+\d/);
	expect(await payloadOf(link)).not.toMatch(PASSWORDS);
	expect(await payloadOf(await copied(share.copyEmbed.copy, share.copyEmbed.copied))).not.toMatch(PASSWORDS);
	await row(share.saveAs.saveAs).click();
	for (const form of ['sh', 'md', 'cast'] as const) {
		const text = await saved(page, row(share.saveAs[form]));
		expect(text).toContain('docker secret create');
		expect(text).not.toMatch(PASSWORDS);
	}
	await menu.getByText(cleaning.replaced(5, 5)).click();
	await menu.getByRole('checkbox', { name: 'Third333' }).check();
	await menu.getByText(cleaning.replaced(4, 5)).waitFor();
	expect((await payloadOf(await copied(share.copy, 'Link copied'))).match(new RegExp(PASSWORDS, 'g'))).toEqual([
		'Third333'
	]);
	await site.picture(page, 'passwords/list');
	await page.keyboard.press('Escape');

	await enterTerminal(page, 'mgr1');
	await typeLine(page, '[[ $PW == S* ]]');
	await prompted(page, 'mgr1');
	await page.evaluate(() => navigator.clipboard.writeText(''));
	await press(page, en.top.share);
	await row(share.copy).click();
	await says(page, ':focus', 'Second222');
	expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('');
	expect(await axe(page)).toEqual([]);
	await site.picture(page, 'passwords/needed');
	await row(cleaning.needed.keep(1)).click();
	expect(await payloadOf(await copied(share.copy, 'Link copied'))).toContain('Second222');
	await page.keyboard.press('Escape');

	const [backup] = await Promise.all([page.waitForEvent('download'), fromMenu(page, en.top.save)]);
	expect(asTyped(await textOf(backup))).toContain('First111');

	const reader = await site.open(new URL(link).hash);
	await shows(reader, 'mgr1', 'read -s PW');
	await prompted(reader, 'mgr1');
	await press(reader, en.top.share);
	await reader.getByText(cleaning.none).waitFor();
	expect(await reader.locator('.page > .note').count()).toBe(0);
});

it("a request for help and a hand-in leave no password on the teacher's disk, unless the learner agrees", async () => {
	const { homework, live, handIn } = classTexts;
	const room = await openRoom(site, 'lessons/first-swarm');
	const folder = dirname(room.file);
	const disk = (): string =>
		readdirSync(folder, { recursive: true, withFileTypes: true })
			.flatMap((one) => (one.isFile() ? asTyped(readFileSync(join(one.parentPath, one.name), 'utf8')) : []))
			.join();
	const teacher = await openClassPage(room);
	await press(teacher, homework.title);
	await teacher.getByRole('checkbox', { name: 'Your first swarm' }).click();
	await press(teacher, homework.set);
	await expect.poll(async () => (await fetch(`${room.server.base}news`)).text()).toContain('due=');
	await teacher.close();

	const page = await signIn(await visit(await room.computer(), room.server.link), 'Ana Lima');
	await page.locator('#assignment').waitFor();
	await openLesson(page, 'first-swarm');
	await typePasswords(page);
	await press(page, en.step.stuck.title);
	await page.getByRole('menuitem', { name: live.ask.button }).click();
	await press(page, live.ask.confirm.yes);
	await says(page, '#live', live.ask.state.waiting);
	expect(disk()).toContain('read -s PW');
	expect(disk()).not.toMatch(PASSWORDS);

	await enterTerminal(page, 'mgr1');
	await typeLine(page, '[[ $PW == S* ]] && docker swarm init');
	await says(page, '#goals', en.goals.stepDone);
	await page.evaluate(() => (location.hash = '#/contents'));
	await press(page, handIn.save);
	await says(page, 'dialog[open]', 'Second222');
	await site.picture(page, 'passwords/hand-in');
	await press(page, cleaning.cancel);
	expect(disk()).not.toContain('swarm init');
	await press(page, handIn.save);
	await press(page, cleaning.needed.keep(1));
	await expect.poll(disk).toContain('swarm init');
	expect([...new Set(disk().match(new RegExp(PASSWORDS, 'g')))]).toEqual(['Second222']);
});
