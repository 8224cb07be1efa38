// Tests starting and stopping a lesson's experiments by keyboard. Their results must match the same experiments in Node.
import type { Page } from 'playwright';
import { describe, expect, it } from 'vitest';
import { experiment as experimentWords } from '../../../src/languages/en/experiment.ts';
import {
	runsOfExperiment,
	type ExperimentId,
	type Measurement
} from '../../../src/core/lesson/experiment/experiment.ts';
import { measure } from '../../../src/core/lesson/experiment/measure.ts';
import { summarise } from '../../../src/core/lesson/experiment/summary.ts';
import '../../../src/common/eager-world.ts';
import { findLessons, readLesson } from '../../../src/site/find-lessons.ts';
import { Learner } from '../lessons/learner.ts';
import { isFocused, tabTo, useSite } from '../support/site.ts';
import { skipStep } from '../support/workspace.ts';

const site = useSite().withoutMotion();
const { files, course } = findLessons(['lessons']);
const lesson = readLesson(
	files.find(({ id, language }) => id === 'deep-dive-managers' && language === 'en')!,
	course
);

const figures = (page: Page) => page.locator('#lesson figure', { has: page.locator('.run') });
const figure = (page: Page) => figures(page).last();

/** Returns the rows of the results table, and the number of simulations behind them. */
async function table(page: Page): Promise<{ rows: string[][]; worlds: number }> {
	const rows = await figure(page)
		.locator('tbody tr')
		.evaluateAll((all) => all.map((row) => [...row.children].map((cell) => cell.textContent.trim())));
	return { rows, worlds: rows.reduce((sum, row) => sum + Number(row.at(-1)), 0) };
}

/** Computes in Node the expected table for the first `worlds` simulations. */
function expected(id: ExperimentId, parameter: number, worlds: number): string[][] {
	const readings = runsOfExperiment(id, parameter)
		.slice(0, worlds)
		.map((run): Measurement => measure(id, parameter, run));
	const number = (value: number): string => String(Math.round(value * 10) / 10);
	const { places } = summarise(id, parameter, readings);
	return places.map(({ spreads, worlds: own }) => [
		...spreads.map(({ median, least, most }) =>
			least === most ? number(median) : `${number(median)} (${number(least)} to ${number(most)})`
		),
		String(own)
	]);
}

/** Expands the results table by keyboard. */
async function openTable(page: Page): Promise<void> {
	await tabTo(page, figure(page).locator('summary'));
	await page.keyboard.press('Enter');
	await expect.poll(() => figure(page).locator('table').isVisible()).toBe(true);
}

async function told(page: Page): Promise<string> {
	return (await figure(page).locator('.told').textContent()) ?? '';
}

/** Returns the address of the step with this experiment. */
function stepWith(experiment: ExperimentId): string {
	const step = lesson.steps.find(({ blocks }) =>
		blocks.some((block) => block.type === 'experiment' && block.measure === experiment)
	);
	return `#/lesson/${lesson.id}/${step!.id}`;
}

/** Advances through the step until its experiment is visible, and then focuses the lesson pane. */
async function reach(page: Page): Promise<void> {
	const learner = new Learner(page, expect);
	const heading = page.locator('#lesson h1');
	const title = await heading.textContent();
	const { blocks, gates = [] } = lesson.steps.find((step) => step.title === title)!;
	await page.locator('#lesson .ask').waitFor();
	await learner.predictAll();
	if (gates.some(({ from }) => from <= blocks.findIndex(({ type }) => type === 'experiment'))) {
		// Skip the step and go back, because a skipped step reveals all of its content.
		await skipStep(page);
		await page.keyboard.press('Alt+[');
		await expect.poll(() => heading.textContent()).toBe(title);
	}
	const { length } = blocks.filter(({ type }) => type === 'experiment');
	if (length > 1) {
		// The first experiment answers the question, which reveals the second.
		await figure(page).locator('.run button').click();
		await expect.poll(() => figures(page).count()).toBe(length);
	}
	// Wait for the figure, because its plotting code is loaded on demand.
	await figure(page).waitFor();
	await learner.toLesson();
}

/** Opens the step with this experiment. */
async function turnTo(page: Page, experiment: ExperimentId): Promise<void> {
	const hash = stepWith(experiment);
	await page.evaluate((to) => (location.hash = to), hash);
	const title = lesson.steps.find(({ id }) => hash.endsWith(`/${id}`))!.title;
	await expect.poll(() => page.locator('#lesson h1').textContent()).toBe(title);
	await reach(page);
}

/** Starts the experiment by keyboard, and waits for it to finish. */
async function measureAll(page: Page, id: ExperimentId, parameter: number): Promise<string[][]> {
	await tabTo(page, figure(page).locator('.run button'));
	await page.keyboard.press('Enter');
	const all = runsOfExperiment(id, parameter).length;
	await expect.poll(() => told(page)).toBe(experimentWords.done(all));
	const { rows, worlds } = await table(page);
	expect(worlds).toBe(all);
	expect(rows.map((row) => row.slice(1))).toEqual(expected(id, parameter, all));
	return rows;
}

/** Keeps all but the next `count` simulations from the worker, so that an experiment can't finish before it's stopped. */
async function hangAfter(page: Page, count: number): Promise<void> {
	await page.evaluate((left) => {
		const post = Reflect.get(Worker.prototype, 'postMessage');
		Worker.prototype.postMessage = function (this: Worker, ...parts: unknown[]) {
			if (!JSON.stringify(parts[0]).includes('"measure"') || left-- > 0) Reflect.apply(post, this, parts);
		};
	}, count);
}

describe('the experiments of the lesson on managers', () => {
	it('run by keyboard, show the same results as in Node, and can be stopped', async () => {
		const page = await site.open(stepWith('split'));
		await reach(page);
		// Choose three managers with an arrow key. This experiment measures which side of a partition accepts changes.
		await tabTo(page, figure(page).locator('[role=radio][aria-checked=true]'));
		await page.keyboard.press('ArrowLeft');
		expect(await figure(page).locator('[role=radio][aria-checked=true]').textContent()).toBe('3');
		const split = await measureAll(page, 'split', 3);
		await openTable(page);
		expect(split.map(([place]) => place)).toEqual(['1 | 2', '2 | 1']);
		expect(await figure(page).locator('circle.mark').count()).toBe(split.length + 1);
		expect(await figure(page).locator('.plot > svg').getAttribute('aria-label')).toContain(experimentWords.done(10));
		await site.picture(page, 'experiment');

		await turnTo(page, 'elections');
		await expect.poll(() => figure(page).locator('[role=radio]').first().textContent()).toBe('3');
		const button = figure(page).locator('.run button');
		await tabTo(page, button);
		await hangAfter(page, 3);
		await page.keyboard.press('Enter');
		await expect.poll(async () => (await table(page)).worlds).toBe(3);
		expect(await isFocused(button)).toBe(true);
		const workers = page.workers().length;
		await page.keyboard.press('Enter');
		await expect.poll(() => told(page)).toMatch(/stopped after \d+ of 40 /);
		const { rows, worlds } = await table(page);
		expect(worlds).toBeLessThan(40);
		const known = expected('elections', 3, worlds);
		known.forEach((cells, i) => {
			const measured = rows[i]!.slice(1);
			if (cells.length > 1) expect(measured, rows[i]![0]).toEqual(cells);
			else expect(measured, rows[i]![0]).toEqual(['–', '0']);
		});
		// No more results can arrive once the experiment's worker has ended.
		await expect.poll(() => page.workers().length).toBeLessThan(workers);
		expect((await table(page)).worlds).toBe(worlds);
	});
});
