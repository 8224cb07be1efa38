// Tests the whole Raspberry Pi lesson by keyboard. Every goal must be reached, and every diagram and its text alternative
// must show what the lesson says.
import { describe, expect, it } from 'vitest';
import { checksOf, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { Learner, type DiagramKey } from '../lessons/learner.ts';
import { solve } from '../lessons/solve.ts';
import { axe, prompted, screen, tabTo, useSite } from '../support/site.ts';
import { stepLabels } from '../support/steps.ts';
import { COURSE, courseLesson } from '../../course/course.ts';

const site = useSite().withoutMotion();
const lesson: Lesson = courseLesson(
	COURSE.files.find(({ id, language }) => id === 'pi-swarm-mode' && language === 'en')!
);

/** A learner who remembers where the tasks were running. */
class PiLearner extends Learner {
	/** Task and machine of the first replica. */
	firstTask: [string, string] | undefined;
	beforeLeave = new Map<string, string>();

	/** Returns a diagram's text alternative. */
	async text(name: DiagramKey): Promise<string> {
		return (await this.textAlternatives([name]))[name].text;
	}

	/** Returns the output of the last command in a machine's terminal, or of an earlier one. */
	async answer(node: string, back = 1): Promise<string> {
		await prompted(this.page, node);
		const commands = (await screen(this.page, node)).split(/^root@\w+ \$ ?/m);
		return commands.at(-1 - back)!.replace(/^.*\n/, '');
	}
}

/** What the diagrams and terminals must show once a step's solution has been typed. */
const AFTER: Record<string, (learner: PiLearner) => Promise<void>> = {
	async init(learner) {
		await learner.look('raft');
		await expect.poll(() => learner.marks('[data-role=leader]', 'data-machine')).toEqual(['pi6']);
		expect(await learner.text('raft')).toMatch(/pi6 is the leader in term \d+/);
	},
	async info(learner) {
		await learner.look('replicas');
		await expect.poll(() => learner.marks('[data-mark^="node "]', 'data-machine')).toEqual(['pi6', 'pi1']);
		const alternative = await learner.text('replicas');
		expect(alternative).toMatch(/pi6 Ready, Leader 192\.168\.178\.24/);
		expect(alternative).toMatch(/pi1 Ready 192\.168\.178\.19/);
		// This step expects an error, in the wording of the lesson's Docker version. `docker info` has scrolled it away.
		await learner.command('pi1', 'docker node ls');
		expect(await learner.answer('pi1')).toMatch(/Error response from daemon: .*not.*manager/i);
	},
	async service(learner) {
		await learner.look('replicas');
		await expect.poll(async () => (await learner.running()).size).toBe(1);
		expect(await learner.text('replicas')).toMatch(/whoami\.1 pi[16] running running/i);
		learner.firstTask = (await learner.running()).entries().next().value!;
	},
	async 'any-node'(learner) {
		await learner.look('ingress');
		await expect.poll(() => learner.marks('[data-port]', 'data-port')).toEqual(['80', '80']);
		expect(await learner.text('ingress')).toMatch(/1 pi6:80 .*whoami\.1/);
		const [, runs] = learner.firstTask!;
		const other = runs === 'pi6' ? 'pi1' : 'pi6';
		// The diagram shows a request entering at the node without a task, and crossing the overlay network to the task.
		const alternative = await learner.text('ingress');
		expect(alternative).toMatch(new RegExp(`\\d ${other}:80 .*whoami\\.1`));
		await expect.poll(() => learner.marks('[data-task]', 'data-machine')).toEqual([runs]);
		expect(await learner.marks('[data-port]', 'data-machine')).toContain(other);
	},
	async five(learner) {
		await learner.look('replicas');
		await expect.poll(async () => (await learner.running()).size).toBe(5);
		const now = await learner.running();
		const [id, machine] = learner.firstTask!;
		expect(now.get(id), 'the old box stays where it is').toBe(machine);
		expect([2, 3]).toContain([...now.values()].filter((on) => on === 'pi6').length);
		expect(await learner.page.locator('.focus [data-service=whoami] [data-slot]').count()).toBeGreaterThanOrEqual(5);
		expect(await learner.text('replicas')).toMatch(/whoami.*5/);
		const said = (await learner.answer('pi6')).match(/^I'm [0-9a-f]{12}$/gm);
		expect(said).toHaveLength(5);
		expect(new Set(said).size).toBe(5);
		await learner.look('ingress');
		const rows = await learner.text('ingress');
		for (const slot of [1, 2, 3, 4, 5]) expect(rows).toContain(`whoami.${slot}`);
		learner.beforeLeave = now;
	},
	async after(learner) {
		// Both machines listed their containers two commands ago, before pi1 left.
		const listed = async (node: string): Promise<number> =>
			((await learner.answer(node, 2)).match(/\bwhoami\.\d\./g) ?? []).length;
		const boxes = (node: string): number =>
			[...learner.beforeLeave.values()].filter((machine) => machine === node).length;
		expect([await listed('pi6'), await listed('pi1')]).toEqual([boxes('pi6'), boxes('pi1')]);
		await learner.look('replicas');
		await expect.poll(async () => [...(await learner.running()).values()]).toEqual(Array(5).fill('pi6'));
		const now = await learner.running();
		const stayed = [...now.keys()].filter((id) => learner.beforeLeave.has(id));
		expect(stayed.length, 'the tasks on pi6 stay, and the rest are new').toBe(
			[...learner.beforeLeave.values()].filter((on) => on === 'pi6').length
		);
		for (const id of stayed) expect(learner.beforeLeave.get(id)).toBe('pi6');
		expect(await learner.text('replicas')).toMatch(/pi1 .*Down/);
		expect((await learner.answer('pi6')).match(/\bwhoami\.\d\./g)).toHaveLength(5);
	},
	async back(learner) {
		await learner.look('replicas');
		await expect.poll(async () => (await learner.running()).size).toBe(8);
		expect([...(await learner.running()).values()]).toContain('pi1');
		await learner.look('ingress');
		expect(await learner.text('ingress')).toMatch(/pi1:80/);
	}
};

/** Switches to Chinese and back while paused, and checks that the simulation's state doesn't change. */
async function switchLanguages(learner: PiLearner): Promise<void> {
	const { page } = learner;
	const state = async (): Promise<unknown> => ({
		hash: await page.evaluate(() => window.swarmlab.hash()),
		recording: await page.evaluate(() => window.swarmlab.recording()),
		screens: [await screen(page, 'pi6'), await screen(page, 'pi1')],
		step: await page.evaluate(() => location.hash),
		reached: await page
			.locator('.goals li')
			.evaluateAll((goals) => goals.map((one) => one.hasAttribute('data-reached'))),
		boxes: [...(await learner.running())]
	});
	const before = await state();
	for (const [language, lang, script] of [
		['中文', 'zh-CN', /\p{Script=Han}/u],
		['EN', 'en', /^[^\p{Script=Han}]+$/u]
	] as const) {
		// A step that only shows its diagram has the languages in the menu.
		await learner.toLesson();
		await tabTo(page, page.locator('header [data-menu]'), 'Shift+Tab');
		await page.keyboard.press('Enter');
		await page.getByRole('dialog').getByText(language, { exact: true }).press('Enter');
		await expect.poll(() => page.locator('html').getAttribute('lang'), { message: language }).toBe(lang);
		await expect.poll(() => page.locator('#lesson h1').textContent()).toMatch(script);
		await expect.poll(() => page.locator('.goals li').first().textContent()).toMatch(script);
		expect(await state(), language).toEqual(before);
		await site.picture(page, `lesson-language-${lang}`);
	}
}

describe('the Pi lesson, by keyboard alone', () => {
	it(
		`reaches every goal in all ${lesson.steps.length} steps, with diagrams that match the text`,
		{ timeout: 600_000 },
		async () => {
			const page = await site.open('#/lesson/pi-swarm-mode/before');
			const learner = new PiLearner(page, expect);
			let goals = 0;
			let commands = 0;
			let looks = 0;
			const serious: string[] = [];
			for (const [index, step] of lesson.steps.entries()) {
				await expect.poll(() => page.locator('#lesson h1').textContent()).toBe(step.title);
				const question = step.blocks.findIndex((block) => block.type === 'predict');
				// A question below a card only appears once that has run, and `solve` answers it.
				if (question >= 0 && !step.blocks.slice(0, question).some((block) => block.type === 'command')) {
					expect(await learner.goals(), `${step.id}: no goal gives the answer away`).toEqual([]);
					await learner.predict(1 + (index % 2));
				}
				const reached = async (): Promise<boolean[]> => (await learner.goals()).map((goal) => goal.reached);
				const before = await reached();
				expect(before, `${step.id}: nothing is reached before it was done`).not.toContain(true);
				expect(before.length > 0, `${step.id}: a goal is shown`).toBe(checksOf(step).length > 0);
				commands += (await solve(learner, lesson, step, 'typed')).typed;
				await learner.resume();
				await expect.poll(reached, { message: step.id }).toEqual(checksOf(step).map(() => true));
				goals += checksOf(step).length;
				if (question >= 0) await page.locator('.kept .outcome').waitFor({ state: 'attached' });
				await AFTER[step.id]?.(learner);
				// Pause, because a running simulation keeps redrawing the page, which slows down the checks below.
				await learner.pause();
				await learner.toLesson();
				await site.picture(page, `lesson-${String(index + 1).padStart(2, '0')}-${step.id}`);
				if (step.id === 'any-node') {
					for (const colorScheme of ['dark', 'light'] as const) {
						await page.emulateMedia({ colorScheme });
						serious.push(...(await axe(page)).map((what) => `${step.id} ${colorScheme}: ${what}`));
						looks++;
						if (colorScheme === 'dark')
							await site.picture(page, `lesson-${String(index + 1).padStart(2, '0')}-${step.id}-dark`);
					}
				}
				if (step.id === 'version') await learner.hurry(5, '5×');
				if (step.id === 'five') await switchLanguages(learner);
				if (index + 1 < lesson.steps.length) await learner.next();
			}
			const cells = await stepLabels(page);
			expect(cells.filter((name) => / done$/.test(name))).toHaveLength(lesson.steps.length - 1);
			console.log(
				`lesson: ${lesson.steps.length} steps, ${commands} commands typed, ${goals} goals reached, ${looks} looks of axe`
			);
			expect(serious).toEqual([]);
			expect(goals).toBeGreaterThan(14);
		}
	);
});
