// Tests the blog post posts/runnable.md, whose code blocks get Run buttons from a single <swarm-lab post> tag.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Frame, Locator } from 'playwright';
import { filesIn } from '../../../src/site/file-list.ts';
import { swarmlab } from './build.ts';
import { frameIn, screenOf, until, type Check, type Visit } from './visit.ts';

/** For each button, what a machine's terminal shows afterwards. The later blocks print the files that were saved. */
const BUTTONS: { shows?: [machine: string, text: RegExp]; fails?: true }[] = [
	{ shows: ['alpha', /Swarm initialized/] },
	{ shows: ['gamma', /joined a swarm/] },
	{ shows: ['beta', /Error response/], fails: true },
	{ shows: ['alpha', /alpha is Ready\s+beta is Ready\s+gamma is Ready/] },
	{},
	{},
	{},
	{ shows: ['gamma', /<h1>Fish & chips<\/h1>\n\n {2}<p>\$5 each<\/p>/] },
	{},
	{ shows: ['alpha', /OPEN FROM NOON\s+CLOSED ON MONDAYS/] }
];

const bars = ({ page }: Visit): Locator => page.locator('swarm-lab-run');
const panel = ({ page }: Visit): Locator => page.locator('swarm-lab-dock');
const expectButtons = (visit: Visit): Promise<void> => until(() => bars(visit).count(), BUTTONS.length);

/** Returns the n-th button bar from the top. Playwright's own order puts the bars in shadow roots last. */
async function barAt(visit: Visit, index: number): Promise<Locator> {
	const tops = await bars(visit)
		.locator('button.run')
		.evaluateAll((buttons) => buttons.map((button) => button.getBoundingClientRect().top));
	return bars(visit).nth(tops.indexOf(tops.toSorted((a, b) => a - b)[index]!));
}

async function clickButtons(visit: Visit, count = BUTTONS.length, first = 0): Promise<Frame> {
	await expectButtons(visit);
	for (const [index, { shows, fails }] of [...BUTTONS.entries()].slice(first, count)) {
		const bar = await barAt(visit, index);
		await bar.locator('button.run').click();
		await until(() => bar.getAttribute('data-state'), fails ? /done|failed/ : 'done');
		const frame = await frameIn(panel(visit));
		if (shows) await until(() => screenOf(frame, shows[0]), shows[1]);
	}
	return frameIn(panel(visit));
}

/** Checks that the reader can leave the post, return, and go on with the same cluster. */
async function navigate(visit: Visit): Promise<void> {
	await visit.open('about');
	await visit.follow('runnable');
	await clickButtons(visit, 1);
	await visit.follow('about');
	await until(() => bars(visit).or(panel(visit).locator('iframe')).count(), 0);
	await visit.backTo('runnable');
	await clickButtons(visit, 2, 1);
}

async function play(visit: Visit): Promise<void> {
	await visit.open('runnable');
	await clickButtons(visit);
	assert.doesNotMatch(await visit.content.innerText(), /Mondays|data-swarmlab/, 'a hint is visible');
}

async function expectNoJump(visit: Visit): Promise<void> {
	const { promise: released, resolve: release } = Promise.withResolvers<void>();
	await visit.page.route('**/embed.js', (route) => released.then(() => route.continue()));
	const places = (): Promise<number[]> =>
		visit.content.evaluate(async (root) => {
			await document.fonts.ready;
			const texts = [...root.querySelectorAll<HTMLElement>('h2, p, pre')].filter(({ innerText }) => innerText.trim());
			return texts.map((text) => text.getBoundingClientRect()).flatMap(({ x, y }) => [x, y].map(Math.round));
		});
	await visit.open('runnable');
	await visit.page.waitForFunction(() => performance.getEntriesByName('first-contentful-paint').length > 0);
	const before = await places();
	release();
	await expectButtons(visit);
	assert.notEqual(before.length, 0);
	assert.deepEqual(await places(), before);
	assert.deepEqual(
		visit.requested.filter((url) => /\/swarmlab\/(?:assets|embed-live)/.test(url)),
		[]
	);
}

/** Returns true if the first runnable code block is in view and not covered. */
const isBlockInView = ({ content }: Visit): Promise<boolean> =>
	content
		.locator('pre', { hasText: 'swarm init' })
		.last()
		.evaluate((pre) => {
			const { left, top, bottom } = pre.getBoundingClientRect();
			return [top + 20, bottom - 20].every((y) => pre.contains(document.elementFromPoint(left + 50, y)));
		});

/** Checks that the generator has neither changed Swarmlab's files, nor built pages from them. It may skip dotfiles. */
function expectSameFiles({ blog }: Visit): void {
	const copy = join(blog.folder, 'swarmlab');
	const namesIn = (folder: string): string[] => filesIn(folder).filter((name) => !name.startsWith('.'));
	assert.deepEqual(namesIn(copy), namesIn(blog.lab));
	for (const name of namesIn(copy))
		assert.ok(readFileSync(join(copy, name)).equals(readFileSync(join(blog.lab, name))), `${name} has changed`);
}

export const POST_CHECKS: readonly Check[] = [
	{ id: 'files', title: "Swarmlab's files are copied unchanged", run: expectSameFiles },
	{ id: 'post-files', title: 'so are the files from `--posts`', variant: 'attribute', run: expectSameFiles },
	{ id: 'tag', title: 'the tag, with line numbers and all hints', run: play },
	{ id: 'attribute', title: "the script's attribute, with all hints", variant: 'attribute', run: play },
	{ id: 'tag-back', title: 'the tag: enter, away and back', run: navigate },
	{ id: 'attribute-back', title: 'the attribute: enter, away and back', variant: 'attribute', run: navigate },
	{ id: 'still', title: 'no jump and no simulation before a click', run: expectNoJump },
	{
		id: 'hydration',
		title: "Swarmlab loads before the theme's scripts",
		needs: 'routerReady',
		async run(visit) {
			await visit.page.clock.install();
			// Hold back the theme's scripts until Swarmlab has tried to place its buttons, which may only appear after hydration.
			const loaded = visit.page.waitForResponse('**/embed-post.js').then(async () => {
				await visit.page.evaluate(`customElements.get('swarm-lab').post.then(() => {})`);
				await visit.page.clock.runFor(1500);
			});
			await visit.page.route(
				({ pathname }) => /^\/assets\/.*\.js$/.test(pathname),
				(route) => loaded.then(() => route.fallback())
			);
			await Promise.all([loaded, visit.open('runnable')]);
			await clickButtons(visit, 2);
		}
	},
	{
		id: 'copy',
		title: "the theme's copy button",
		needs: 'copyButton',
		async run(visit) {
			await visit.open('runnable');
			await expectButtons(visit);
			await visit.content.locator('pre', { hasText: 'docker node ls' }).first().hover();
			await visit.content.locator(visit.blog.generator.copyButton!).nth(3).click();
			await until(() => visit.page.evaluate(() => navigator.clipboard.readText()), /^docker node ls\n?$/);
		}
	},
	{
		id: 'panel-dark',
		title: 'the panel: dark switch, and back',
		needs: 'darkSwitch',
		async run(visit) {
			await visit.open('runnable');
			await visit.expectThemeIn([await clickButtons(visit, 1)]);
			assert.equal(await (await barAt(visit, 0)).getAttribute('data-state'), 'done');
		}
	},
	{
		id: 'panel-sizes',
		title: 'the block stays in view at 1440, 1024 and 390 px',
		async run(visit) {
			for (const width of [1440, 1024, 390]) {
				await visit.page.setViewportSize({ width, height: 800 });
				await visit.open('runnable');
				await clickButtons(visit, 1);
				await until(() => isBlockInView(visit), true);
				await visit.expectNoSidewaysScrolling();
			}
		}
	},
	{
		id: 'check',
		title: '`post check` on the built page',
		run: ({ blog }) =>
			assert.match(swarmlab('post', 'check', join(blog.folder, 'runnable/index.html')), /swarm init[^]*tr a-z/)
	}
];
