// Tests the blog post posts/embeds.md, which has a lesson, two figures, four run buttons and a fire drill.
import assert from 'node:assert/strict';
import type { Frame } from 'playwright';
import { markdownOf } from './posts.ts';
import { frameIn, screenOf, until, type Check, type Visit } from './visit.ts';

async function start({ page }: Visit, attribute: string, index = 0): Promise<Frame> {
	const lab = page.locator(`swarm-lab[${attribute}]`).nth(index);
	await lab.scrollIntoViewIfNeeded();
	if (attribute !== 'figure') await lab.locator('button').click();
	await lab.locator('iframe').scrollIntoViewIfNeeded();
	return frameIn(lab);
}

async function lesson(visit: Visit): Promise<Frame> {
	const frame = await start(visit, 'lesson');
	await frame.locator('#lesson').waitFor({ state: 'attached' });
	await until(() => frame.evaluate(async () => (await window.swarmlab.run('docker node ls')).stdout), /Leader/);
	return frame;
}

async function essayFigure(visit: Visit): Promise<Frame> {
	const frame = await start(visit, 'figure');
	await until(() => frame.locator('[data-figure=awake]').textContent(), /mgr1/);
	return frame;
}

async function ownFigure(visit: Visit): Promise<void> {
	const frame = await start(visit, 'figure', 1);
	await frame.getByText('Running: 4').first().waitFor();
	await frame.getByRole('slider').press('End');
	await frame.getByText('Running: 9').first().waitFor();
}

/** The output that each Run button adds to the terminal. Each block depends on the previous one. */
const OUTPUTS = [/web\s+replicated/, /web scaled to 4/, /web\.4/, /service rm web\s+web\n[^]*service ls\s+ID/];

async function runButtons(visit: Visit, count = OUTPUTS.length): Promise<void> {
	for (const [index, output] of OUTPUTS.slice(0, count).entries()) {
		const frame = await start(visit, 'sync', index);
		await until(() => screenOf(frame, 'mgr1'), output);
		assert.doesNotMatch(await screenOf(frame, 'mgr1'), /not found|Error/);
	}
}

async function drill(visit: Visit): Promise<void> {
	const frame = await start(visit, 'drill');
	await until(() => frame.locator('main[data-state=done]').textContent(), /A tested patch for web/);
}

/** Checks that the post's headings and labs are in source order. A failed hydration drops or moves them. */
async function expectOrder({ content }: Visit): Promise<void> {
	const written = markdownOf('embeds').match(/^##|^<swarm-lab/gm)!;
	await until(
		() => content.evaluate((root) => [...root.querySelectorAll('h2, swarm-lab')].map(({ localName }) => localName)),
		written.map((start) => (start === '##' ? 'h2' : 'swarm-lab'))
	);
}

const firstButton = (visit: Visit): Promise<void> => runButtons(visit, 1);
const AFTER_NAVIGATION = [expectOrder, lesson, ownFigure, firstButton];

const steps =
	(...all: ((visit: Visit) => Promise<unknown>)[]): Check['run'] =>
	async (visit) => {
		for (const step of all) await step(visit);
	};
const open = (visit: Visit): Promise<void> => visit.open('embeds');

export const EMBED_CHECKS: readonly Check[] = [
	{ id: 'lesson', title: 'a lesson', run: steps(open, lesson, expectOrder) },
	{ id: 'figure', title: "the essay's figure", run: steps(open, essayFigure) },
	{ id: 'own-figure', title: "the author's figure", run: steps(open, ownFigure) },
	{ id: 'run', title: 'four run buttons on one cluster', run: steps(open, runButtons) },
	{ id: 'drill', title: "the drill's button", run: steps(open, drill) },
	{
		id: 'dark',
		title: 'dark switch, and back',
		needs: 'darkSwitch',
		run: steps(open, async (visit) => visit.expectThemeIn([await lesson(visit), await essayFigure(visit)]))
	},
	{
		id: 'back',
		title: 'away and back',
		run: steps(
			open,
			firstButton,
			(visit) => visit.follow('about'),
			(visit) => visit.backTo('embeds'),
			...AFTER_NAVIGATION
		)
	},
	{
		id: 'enter',
		title: 'entered client-side',
		needs: 'routerReady',
		run: steps(
			(visit) => visit.open('about'),
			(visit) => visit.follow('embeds'),
			...AFTER_NAVIGATION
		)
	},
	{
		id: 'phone',
		title: '390 px, no sideways scrolling',
		run: steps(
			({ page }) => page.setViewportSize({ width: 390, height: 800 }),
			open,
			lesson,
			essayFigure,
			ownFigure,
			firstButton,
			drill,
			(visit) => visit.expectNoSidewaysScrolling()
		)
	}
];
