// Tests classes: the teacher's page, the class link, and several learners on one computer.
import { readFileSync } from 'node:fs';
import { csvParseRows } from 'd3';
import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { signedFile } from '../../../src/classroom/progress/checksum.ts';
import { readPlan, writePlan } from '../../../src/classroom/class-plan.ts';
import { readProgressFile } from '../../../src/classroom/progress/progress-file.ts';
import { classTexts as t } from '../../../src/languages/en/class.ts';
import { learnerTexts } from '../../../src/languages/en/page/learner.ts';
import { stepLinkTexts as links } from '../../../src/languages/en/page/step-link.ts';
import { classTexts as chinese } from '../../../src/languages/zh-CN/class.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import type { Progress } from '../../../src/classroom/progress/progress.ts';
import { byTier } from '../../support/tiers.ts';
import { axe, textOf, useSite } from '../support/site.ts';
import { confirmLearner } from '../support/visit.ts';
import { waitForAnimations, waitForSession } from '../support/waits.ts';
import { fromMenu } from '../support/workspace.ts';

const site = useSite().withoutMotion();

interface GivenFile {
	name: string;
	bytes: Buffer;
}

/** A version 0.1.0 progress file with all lessons completed. The other learners' progress is a subset of it. */
const COMPLETE = readProgressFile(readFileSync('test/stored/0.1.0/progress/whole-course.json', 'utf8'))!;
const LESSONS = ['quick-start-swarm', 'access-mesh', 'access-updates'];

/** Builds the progress of a learner who has done the first `steps` steps, and viewed the solution of every seventh. */
function begun(steps: number, at: number): Record<string, Progress> {
	const lessons: Record<string, Progress> = {};
	let left = steps;
	for (const id of LESSONS) {
		const { done } = COMPLETE[id]!;
		const reached = done.slice(0, left);
		lessons[id] = {
			step: done[left] ?? COMPLETE[id]!.step,
			done: reached,
			assisted: reached.filter((_, i) => (steps + i) % 7 === 0),
			answers: {},
			reached: Object.fromEntries(reached.map((step, i) => [step, at - (reached.length - i) * 60_000])),
			tries: { [done[left] ?? '']: 3 }
		};
		left -= reached.length;
		if (left <= 0) break;
	}
	return lessons;
}

const NOW = Date.now();
const nameOf = (i: number): string => (i === 7 ? '=1+1' : i === 8 ? '李娜' : `Learner ${String(i).padStart(3, '0')}`);

/** Returns the progress file of learner `i`. The version and the way it was saved vary by learner. */
function fileOf(i: number, steps = i % 12, savedAt = NOW - i * 1000): GivenFile {
	const lessons = begun(steps, savedAt);
	const name = nameOf(i);
	const id = i.toString(16).padStart(6, '0');
	const old = i % 5 === 0 && i !== 0;
	const signed = signedFile(lessons, {
		learner: { id, name },
		class: 'Networks, Friday group',
		saved: new Date(savedAt).toISOString()
	});
	const version = i % 10 === 0 ? 1 : 2;
	const text = old
		? JSON.stringify({
				swarmlab: 'progress',
				version,
				lessons: Object.fromEntries(
					Object.entries(lessons).map(([lesson, { step, done, assisted, answers }]) => [
						lesson,
						{ step, done, assisted, answers }
					])
				)
			})
		: signed;
	const ways = [
		Buffer.from(text),
		Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`),
		Buffer.from(`\ufeff${text}`, 'utf16le'),
		Buffer.from(JSON.stringify(JSON.parse(text)))
	];
	return { name: old ? `${name}.json` : 'swarmlab-progress.json', bytes: ways[i % ways.length]! };
}

/** Drops files onto the page. */
async function drop(page: Page, files: readonly GivenFile[]): Promise<void> {
	await page.locator('main').evaluate(
		(main, given) => {
			const data = new DataTransfer();
			for (const { name, bytes } of given)
				data.items.add(new File([Uint8Array.from(atob(bytes), (letter) => letter.charCodeAt(0))], name));
			main.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true }));
		},
		files.map(({ name, bytes }) => ({ name, bytes: bytes.toString('base64') }))
	);
}

const rows = (page: Page) => page.locator('tbody tr');

describe('the class page', () => {
	it("reads 200 progress files, and shows each learner's progress and any warnings", async () => {
		const page = await site.open('#/class');
		const requests: string[] = [];
		page.on('request', (request) => requests.push(`${request.method()} ${request.postData() ?? ''}`));
		const files = Array.from({ length: 200 }, (_, i) => fileOf(i));
		const edited = fileOf(1);
		edited.bytes = Buffer.from(edited.bytes.toString().replace('"assisted": [', '"assisted": ["none"'));
		const editedText = fileOf(12).bytes.toString();
		files[12]!.bytes = Buffer.from(editedText.replace('Learner 012', 'Learner 12b'));
		const broken: GivenFile[] = [
			{ name: 'half.json', bytes: files[4]!.bytes.subarray(0, 300) },
			{ name: 'photo.png', bytes: Buffer.from([0x89, 0x50, 0x4e, 0x47, 0xff, 0x00]) },
			{ name: 'recording.json', bytes: Buffer.from('{"version":1,"seed":7}') }
		];
		// Learner 3 has also sent an older file, which must not add a row.
		const older = fileOf(3, 1, NOW - 86_400_000);
		await drop(page, [broken[0]!, ...files, older, ...broken.slice(1)]);
		await expect.poll(() => rows(page).count()).toBe(200);
		expect(await page.locator('main header p').textContent()).toBe(t.count(200));
		expect(await page.locator('main h1').textContent()).toBe('Networks, Friday group');

		const row = (name: string) => rows(page).filter({ has: page.getByText(name, { exact: true }) });
		expect(await row('Learner 003').count()).toBe(1);
		expect(await row('Learner 003').locator('small').textContent()).toMatch(/, step \d+$/);
		expect(await row('Learner 12b').textContent()).toContain(t.table.edited);
		expect(await rows(page).filter({ hasText: t.table.edited }).count()).toBe(1);
		expect(await row('Learner 005').textContent()).toContain(t.table.none);
		expect(await rows(page).filter({ hasText: t.marks.verdicts.unverified }).count()).toBe(199);
		expect(await page.locator('#held-up').textContent()).toMatch(/, step \d+: \d+ are still there/);
		expect(await page.locator('#helped').textContent()).toMatch(/Learner \d+ \(\d\).* and \d+ others/);

		const aside = await page.locator('details').innerText();
		expect(aside).toContain(t.aside.title(4));
		for (const [name, why] of [
			['half.json', t.aside.json],
			['photo.png', t.aside.encoding],
			['recording.json', t.aside.other]
		] as const)
			expect(aside).toContain(`${name} ${why}`);
		expect(aside).toContain('Another file from Learner 003 counts instead');
		await site.picture(page, 'class-200');
		expect(requests.filter((request) => request !== 'GET ')).toEqual([]);
	});

	it('accepts codes and zip files, and keeps the table while the teacher views a step', async () => {
		const { zipSync, strToU8 } = await import('fflate');
		const page = await site.open('#/class');
		const zip = zipSync({
			'Class/Amara Okafor_4711_assignsubmission_file/swarmlab-progress.json': new Uint8Array(fileOf(5).bytes),
			'Class/Ben.json': new Uint8Array(fileOf(20).bytes),
			'Class/.DS_Store': strToU8('x'),
			'Class/notes.txt': strToU8('Nothing')
		});
		await page
			.locator('main input[type=file]')
			.first()
			.setInputFiles({ name: 'all.zip', mimeType: 'application/zip', buffer: Buffer.from(zip) });
		await expect.poll(() => rows(page).locator('.name').allTextContents()).toEqual(['Amara Okafor', 'Ben']);
		expect(await page.locator('details').innerText()).toContain(`Class/notes.txt ${t.aside.json}`);

		const learner = await site.open('#/contents');
		await learner.evaluate(
			([lesson, progress]) => localStorage.setItem(`swarmlab.progress.${lesson}`, progress!),
			[LESSONS[0]!, JSON.stringify(begun(5, NOW)[LESSONS[0]!])]
		);
		await learner.reload();
		await learner.getByRole('button', { name: learnerTexts.code }).click();
		const code = await learner.locator('dialog textarea').first().inputValue();
		expect(code).toMatch(/^swarmlab-2\w{20,90}$/);
		await page.locator('main textarea').fill(`Cleo, 10:31\n${code.slice(0, 30)}\n${code.slice(30)}\nThanks`);
		await page.getByRole('button', { name: t.pasteAdd }).click();
		await expect.poll(() => rows(page).count()).toBe(3);
		// Progress codes can be pasted anywhere on the page.
		await page.getByRole('button', { name: t.clear }).click();
		await page.evaluate((text) => {
			const data = new DataTransfer();
			data.setData('text/plain', text);
			document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, bubbles: true }));
		}, code);
		await expect.poll(() => rows(page).count()).toBe(1);

		await page.evaluate(() => (location.hash = '#/contents'));
		await page.waitForSelector('.course a.title');
		await page.evaluate(() => (location.hash = '#/class'));
		await expect.poll(() => rows(page).count()).toBe(1);

		// The same code brings the progress to another browser.
		const other = await site.open('#/contents');
		await other.getByRole('button', { name: learnerTexts.code }).click();
		await other.locator('dialog textarea').fill(code);
		await other.getByRole('button', { name: t.code.load }).click();
		await expect.poll(() => other.locator('dialog [role=status]').textContent()).toBe(t.code.loaded(1));
		await other.keyboard.press('Escape');
		const done = other.locator(`.cells a[href^="#/lesson/${LESSONS[0]}/"][aria-label$=", done"]`);
		await expect.poll(() => done.count()).toBe(3);
	});
});

describe('a class link', () => {
	it('carries the lessons, order, language, text size and class name, and asks learners for their name once', async () => {
		const page = await site.open('#/class');
		await page.getByLabel(t.plan.name).fill('Networks & more');

		// A chapter's box chooses all of its lessons, and the page adds up their minutes.
		const chapter = page.getByRole('group', { name: 'Ship your app' });
		await chapter.getByRole('checkbox').first().click();
		const [size, ...minutes] = await chapter.locator('small').allTextContents();
		const total = minutes.reduce((sum, text) => sum + parseInt(text), 0);
		expect(size).toBe(en.home.size(minutes.length, total));
		await page.getByText(t.plan.chosen(size!)).waitFor();
		expect(await page.locator('fieldset ol li').count()).toBe(minutes.length);
		expect(await axe(page)).toEqual([]);
		await chapter.getByRole('checkbox').first().click();
		await expect.poll(() => page.locator('fieldset ol li').count()).toBe(0);

		const boxes = page.locator('fieldset ul input');
		const titles = await page.locator('fieldset ul label').allTextContents();
		await boxes.nth(4).click();
		await boxes.nth(1).click();
		await page.locator('fieldset ol li').nth(1).locator('button').first().click();
		await page.getByRole('radio', { name: '简体中文' }).click();
		await page.getByRole('radio', { name: '125%' }).click();
		const link = await page.getByRole('textbox', { name: t.plan.link }).inputValue();
		const plan = readPlan(link.replace(/.*#\/class\//, ''));
		expect(plan).toMatchObject({ name: 'Networks & more', language: 'zh-CN', size: 125 });
		expect(plan!.lessons).toHaveLength(2);
		expect(await page.locator('fieldset ol label').allTextContents()).toEqual([`1. ${titles[1]}`, `2. ${titles[4]}`]);

		const learner = await site.open(link.replace(/.*(?=#)/, ''));
		await learner.getByLabel(t.join.name).fill('Ana');
		await learner.getByRole('button', { name: t.join.start }).click();
		await expect.poll(() => learner.locator('html').getAttribute('lang')).toBe('zh-CN');
		await expect.poll(() => learner.locator('html').evaluate((root) => root.style.fontSize)).toBe('125%');
		const lessons = learner.locator('.course a.title');
		await expect
			.poll(() => lessons.evaluateAll((links) => links.map((one) => one.getAttribute('href'))))
			.toEqual(plan!.lessons.map((id) => `#/lesson/${id}`));
		expect(await learner.locator('.who').textContent()).toContain('Ana');
		await learner.reload();
		await expect.poll(() => lessons.count()).toBe(2);
		await lessons.first().click();
		await learner.waitForSelector('#lesson h1');
	});

	it("says if it's cut short, or names a lesson that the site lacks", async () => {
		const link = writePlan({ name: 'Ops', lessons: ['first-swarm', 'access-mesh'], size: 100 });
		const page = await site.open('#/class/na');
		await page.getByText(t.join.broken).waitFor();
		for (const [plan, text] of [
			['name=Ops&lessons=first-swarm.access-m', t.join.cut],
			[link.replace(/\.access.*/, ''), t.join.broken],
			['name=Ops&lessons=gone.first-swarm', t.join.unknown(['gone'])]
		] as const) {
			await page.goto(`${site.origin}/#/class/${plan}`);
			await page.getByText(text).waitFor();
		}
	});
});

it('two learners on one computer have their own progress, answers and machines', async () => {
	const page = await site.open('#/class/name=Networks&lessons=first-swarm');
	await page.getByLabel(t.join.name).fill('Ana');
	await page.getByRole('button', { name: t.join.start }).click();
	await page.locator('.course a.title').click();
	await waitForSession(page);
	await page.evaluate(() => window.swarmlab.type('docker swarm init\r', { node: 'mgr1' }));
	await page.getByRole('button', { name: /^Next: / }).click();
	await expect.poll(() => page.locator('#lesson h1').textContent()).toBe('Add two machines');
	const running = () => page.evaluate(() => window.swarmlab.run('docker node ls -q | wc -l', { node: 'mgr1' }));
	await expect.poll(running).toMatchObject({ stdout: '1\n' });

	await page.evaluate(() => (location.hash = '#/contents'));
	await page.getByRole('link', { name: learnerTexts.newLearner }).click();
	await page.getByLabel(t.join.name).fill('Ben');
	await page.getByRole('button', { name: t.join.start }).click();
	await expect.poll(() => page.locator('.who').textContent()).toContain('Ben');
	await expect.poll(() => page.locator('.cells a[aria-label$=", done"]').count()).toBe(0);
	await page.locator('.course a.title').click();
	await waitForSession(page);
	expect(await running()).toMatchObject({ stdout: '0\n' });
	await expect.poll(() => page.locator('#lesson h1').textContent()).not.toBe('Add two machines');

	await page.evaluate(() => (location.hash = '#/contents'));
	await page.getByRole('link', { name: learnerTexts.switch }).click();
	await page.getByRole('button', { name: t.join.goOn('Ana') }).click();
	await expect.poll(() => page.locator('.who').textContent()).toContain('Ana');
	await expect.poll(() => page.locator('.cells a[aria-label$=", done"]').count()).toBe(1);
	await page.getByRole('button', { name: en.contents.resume }).first().click();
	await waitForSession(page);
	await expect.poll(() => page.locator('#lesson h1').textContent()).toBe('Add two machines');
	await expect.poll(running).toMatchObject({ stdout: '1\n' });
});

it("a new visit asks who's there, and leaves the last learner's work alone", async () => {
	const link = '#/class/name=Networks&lessons=first-swarm';
	const page = await site.open(link);
	const [question, header] = [page.locator('#visit'), page.locator('header #learner')];
	const deny = () => page.getByRole('button', { name: learnerTexts.visit.no }).click();
	async function enter(name: string, number = ''): Promise<void> {
		await page.getByLabel(t.join.name).fill(name);
		await page.getByLabel(t.join.number).fill(number);
		await page.getByRole('button', { name: t.join.start }).click();
	}
	const workOfAna = () =>
		page.evaluate(() => Object.keys(localStorage).filter((key) => /^swarmlab\.(progress|world)\./.test(key)));
	await enter('Ana');
	await page.waitForURL(/contents/);
	await page.reload();
	await header.waitFor();
	expect(await question.count()).toBe(0);

	// A step's link goes into the address bar of Ana's tab. No key or reload gets past the question.
	const step = `${site.origin}/#/lesson/first-swarm/join`;
	await page.goto(step);
	await question.waitFor();
	await page.reload();
	await question.waitFor();
	for (const key of ['Enter', 'Escape', 'Escape']) await page.keyboard.press(key);
	await question.waitFor();
	expect(await axe(page)).toEqual([]);
	await page.goto('about:blank');
	await page.goto(step);
	await deny();
	await page.getByLabel(t.join.name).waitFor();
	expect(await page.locator('body').innerText()).not.toContain('Ana');
	await enter('Ben');
	await page.locator('#lesson h1', { hasText: 'Add two machines' }).waitFor();
	await waitForSession(page);
	expect(await header.textContent()).toBe('Ben');

	// A namesake from another class gets his own work, and changing back keeps Ana in her class.
	await page.goto(`${site.origin}/${link.replace('Networks', 'Ops')}`);
	await deny();
	await enter('Ben');
	await page.getByText(t.join.namesake).waitFor();
	await enter('Ben', '2');
	await page.getByText(learnerTexts.as('Ben', 'Ops')).waitFor();
	await header.click();
	await page.getByRole('button', { name: t.join.goOn('Ben'), exact: true }).waitFor();
	await page.getByRole('button', { name: t.join.goOn('Ana') }).click();
	await page.getByText(learnerTexts.as('Ana', 'Networks')).waitFor();
	expect(await workOfAna()).toEqual([]);

	const tab = await page.context().newPage();
	await tab.goto(`${site.origin}/#/class`);
	await tab.getByLabel(t.plan.name).waitFor();
	expect(await tab.locator('#visit, #learner').count()).toBe(0);
	await tab.goto(`${site.origin}/first-swarm.html`);
	await confirmLearner(tab, 'Ana');
	await tab.locator('#terminal .xterm-rows').waitFor();
});

describe('presenting', () => {
	it('makes everything larger with a button, and keeps solutions and teacher notes off the screen', async () => {
		const page = await site.open('#/lesson/access-mesh/close');
		const stuck = page.locator('#lesson .stuck');
		const solution = page.getByRole('menuitem', { name: en.step.stuck.solution });
		await stuck.click();
		await solution.click();
		await page.waitForSelector('.solution');
		await fromMenu(page, en.top.largeType);
		await expect.poll(() => page.locator('html').evaluate((root) => root.style.fontSize)).toBe('125%');
		expect(await page.locator('.solution').count()).toBe(0);
		await stuck.click();
		expect(await solution.isDisabled()).toBe(true);
		await page.keyboard.press('Escape');
		expect(page.url()).toContain('?deck#/lesson/access-mesh');
		await site.picture(page, 'presenting');

		await page.evaluate(() => (location.hash = '#/class'));
		await page.getByRole('button', { name: t.lead.title }).click();
		expect(await page.locator('.panel').textContent()).toContain(t.lead.hidden);
		expect(await page.locator('.panel .notes').count()).toBe(0);
		await fromMenu(page, en.top.largeType);
		await expect.poll(() => page.locator('.panel .notes').count()).toBe(1);
		expect(page.url()).not.toContain('deck');
	});

	it('brings everyone to a step with a link and a QR code', async () => {
		const page = await site.open('#/class');
		await page.getByRole('button', { name: t.lead.title }).click();
		await page.getByLabel(t.lead.lesson).selectOption('access-mesh');
		await page.locator('select').nth(1).selectOption('front');
		const link = await page.getByRole('textbox', { name: links.bring }).inputValue();
		expect(link).toBe(`${site.origin}/#/lesson/access-mesh/front`);
		await page.getByRole('button', { name: links.showQr }).click();
		const { encode } = await import('uqr');
		const size = encode(link, { ecc: 'L', border: 4 }).size;
		await expect
			.poll(() => page.getByRole('img', { name: links.qr }).getAttribute('viewBox'))
			.toBe(`0 0 ${size} ${size}`);
		await site.picture(page, 'class-step');
		const title = (await page.locator('select').nth(1).locator('option:checked').textContent())!.replace(/^\d+\. /, '');
		await page.goto(link);
		await expect.poll(() => page.locator('#lesson h1').textContent()).toBe(title);
		await page.getByRole('button', { name: en.top.share }).click();
		await page.getByRole('button', { name: links.bring }).click();
		expect(await page.getByRole('textbox', { name: links.bring }).inputValue()).toBe(link);
	});
});

it.each([
	{ locale: 'en-US', texts: t, colorScheme: 'light', width: 1440 },
	{ locale: 'zh-CN', texts: chinese, colorScheme: 'dark', width: 390 }
] as const)(
	'in $locale, the class pages fit, pass axe, and save a safe CSV',
	async ({ locale, texts, colorScheme, width }) => {
		const page = await site.open('#/class', { locale, colorScheme });
		await drop(
			page,
			[6, 7, 8].map((i) => fileOf(i))
		);
		await expect.poll(() => rows(page).count()).toBe(3);
		const [download] = await Promise.all([
			page.waitForEvent('download'),
			page.getByRole('button', { name: texts.saveCsv }).click()
		]);
		expect(download.suggestedFilename()).toBe(texts.csv.file);
		const [head, ...learners] = csvParseRows((await textOf(download)).replace(/^\ufeff/, ''));
		expect(head!.slice(0, 2)).toEqual([texts.table.learner, texts.csv.class]);
		expect(learners.map(([name]) => name).sort()).toEqual(["'=1+1", 'Learner 006', '李娜']);
		expect(new Set(learners.map((row) => row.length))).toEqual(new Set([head!.length]));
		// Her eight steps are from an earlier edition, and some of them have been merged since.
		expect(learners.find(([name]) => name === '李娜')![5]).toBe('5');

		for (const one of byTier([width], [1440, 1024, 390])) {
			await page.setViewportSize({ width: one, height: 900 });
			for (const hash of ['#/class', '#/class/name=Networks&lessons=first-swarm.access-mesh']) {
				await page.evaluate((to) => (location.hash = to), hash);
				await page.waitForSelector(hash === '#/class' ? 'main table' : 'main form');
				await waitForAnimations(page);
				await site.picture(page, `class-${hash.length > 8 ? 'join-' : ''}${locale}-${one}`);
				expect(await axe(page), `${hash} at ${one} px`).toEqual([]);
				expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true);
			}
		}
	}
);
