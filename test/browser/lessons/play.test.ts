// Plays each lesson to its end in the built page, by keyboard. After each step, the goals must be reached, and the diagrams
// must match Docker's state and the text's claims. Lessons alternate between the languages, and one is played in both.
// lesson.test.ts covers the Pi lesson in English.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it, type TestContext } from 'vitest';
import { load as loadYaml } from 'js-yaml';
import { checksOf, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { beside, serveSite } from '../support/site.ts';
import { openSteps } from '../support/steps.ts';
import { SAMPLES } from '../../support/tiers.ts';
import { isChosen } from '../../course/chosen.ts';
import { Learner } from './learner.ts';
import { addressOf, solve } from './solve.ts';
import { expectDiagramClaims, inLanguage, type Claims } from './diagram-claims.ts';
import { guidedLessons } from '../../course/guided.ts';
import { courseLesson } from '../../course/course.ts';

const site = serveSite();
const { files } = guidedLessons();
const ids = [...new Set(files.map(({ id }) => id))];
/** The IDs of the lessons to play in this run. */
const chosen = ids.filter((id) => isChosen(id, SAMPLES.played));
const only = chosen.length === ids.length ? undefined : chosen;
/** Set LANGUAGE=zh-CN to play the lessons in that language. */
const language = process.env['LANGUAGE'];
const IN_BOTH = 'deep-dive-scale';
const IN_CHINESE = new Set([
	'pi-swarm-mode',
	'deep-dive-build',
	'deep-dive-lock',
	'deep-dive-services',
	'deep-dive-updates',
	'access-mesh',
	'classic-swarm-later'
]);

const playable: Lesson[] = files
	.filter((file) => {
		if (language !== undefined) return file.language === language;
		return file.id === IN_BOTH || (file.language === 'zh-CN') === IN_CHINESE.has(file.id);
	})
	.map(courseLesson);
const plays = playable.filter(({ id }) => chosen.includes(id));
const { words, lessons: claims } = loadYaml(readFileSync(join(import.meta.dirname, 'claims.yaml'), 'utf8')) as Claims;
const counts = {
	lessons: 0,
	steps: 0,
	pressed: 0,
	typed: 0,
	faults: 0,
	experiments: 0,
	goals: 0,
	answers: 0,
	lines: 0
};

describe.concurrent('every lesson can be played to its end by keyboard', () => {
	for (const lesson of plays) {
		it(`${lesson.id} (${lesson.language})`, { timeout: 600_000 }, (context) => play(lesson, context));
	}
});

describe('the list of played lessons', () => {
	it('is complete, and the claims only refer to existing steps', () => {
		expect(new Set(playable.map(({ id }) => id))).toEqual(new Set(ids));
		const steps = new Map(playable.map(({ id, steps }) => [id, steps.map((step) => step.id)]));
		const lost = Object.entries(claims).flatMap(([lesson, of]) =>
			Object.keys(of)
				.filter((step) => !steps.get(lesson)?.includes(step))
				.map((step) => `${lesson}#${step}`)
		);
		expect(lost).toEqual([]);
	});
});

afterAll(() => {
	console.log(
		`played: ${Object.entries(counts)
			.map(([what, count]) => `${count} ${what}`)
			.join(', ')}; without claims of their own: ${ids.filter((id) => !claims[id]).join(', ') || 'none'}`
	);
	if (only) console.log(`not played in the page this time: ${ids.filter((id) => !only.includes(id)).join(', ')}`);
});

async function play(lesson: Lesson, context: TestContext): Promise<void> {
	const { expect } = context;
	const page = await beside(site, context, addressOf(lesson), { locale: lesson.language });
	const learner = new Learner(page, expect);
	await learner.hurry(8, '100×');
	await learner.pause();
	let said = 0;
	for (const [index, step] of lesson.steps.entries()) {
		await expect.poll(() => page.locator('#lesson h1').textContent()).toBe(step.title);
		if (step.view)
			expect(await page.locator('[role=tab][data-name][aria-selected=true]').getAttribute('data-name')).toBe(step.view);
		const checks = checksOf(step);
		const reached = async (): Promise<boolean[]> => (await learner.goals()).map((goal) => goal.reached);
		const questions = step.blocks.filter((block) => block.type === 'predict');
		const done = await solve(learner, lesson, step);
		if (step.blocks.some(({ type }) => type === 'experiment')) {
			await learner.measure();
			counts.experiments++;
		}
		const all = checks.map(() => true);
		await learner.predictAll();
		if ((await reached()).filter(Boolean).length < checks.length) {
			await learner.until(() => expect.poll(reached, { message: step.id }).toEqual(all));
		}
		expect(await reached()).toEqual(all);
		// Some predictions take virtual time to resolve, such as one that nothing will happen.
		await learner.predictAll();
		const told = (): Promise<number> => page.locator('#lesson .kept .outcome').count();
		if ((await told()) < questions.length) {
			await learner.until(() => expect.poll(told, { message: `${step.id}: answers are told` }).toBe(questions.length));
		}
		const claimed = inLanguage(claims[lesson.id]?.[step.id] ?? {}, words, lesson.language);
		const lines = await expectDiagramClaims(learner, claimed, `${lesson.id}#${step.id}`, expect);

		await learner.toLesson();
		const number = String(index + 1).padStart(2, '0');
		await site.picture(page, `lessons/${lesson.id}-${lesson.language}-${number}-${step.id}`);
		const following = lesson.steps[index + 1];
		if (following?.isSideTrip && !step.isSideTrip) await learner.takeSideTrip(following.title);
		else if (following) await learner.next();
		counts.steps++;
		counts.pressed += done.pressed;
		counts.typed += done.typed;
		counts.faults += done.faults;
		counts.goals += checks.length;
		counts.answers += questions.length;
		counts.lines += lines;
		said += lines;
	}
	counts.lessons++;
	expect(said, 'the diagrams have something to say').toBeGreaterThan(0);
	expect(await (await openSteps(page)).locator('svg.done').count()).toBe(lesson.steps.length - 1);
	await page.locator('header .title').click();
	const finished = page.locator('header .row.lesson:has(small:has-text("·")) strong');
	await expect.poll(() => finished.allTextContents(), { message: 'ticked in the menu' }).toEqual([lesson.title]);
}
