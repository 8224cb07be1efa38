// Visits every step in three sizes and both languages. Diagram labels must not be clipped or overlap, the goals must be in
// view, and the terminal must have enough rows. Each step is then played on a phone, where each command's result and the next
// action must be in view. The diagram is checked again after the step.
// Except in a full run, each step is only visited twice: on a laptop in one language, and on a phone in the other.
import type { Page } from 'playwright';
import { afterAll, describe, it, type TestContext } from 'vitest';
import { checksOf, type DiagramName, type Lesson, type Step } from '../../../src/core/lesson/lesson-types.ts';
import type { Language } from '../../../src/core/locale/languages.ts';
import { labelsIn } from '../support/readable.ts';
import { beside, serveSite } from '../support/site.ts';
import { showPane } from '../support/touch.ts';
import { waitForLayout, waitForPanes } from '../support/waits.ts';
import { chooseDiagram, chooseLanguage } from '../support/workspace.ts';
import { byTier, SAMPLES } from '../../support/tiers.ts';
import { isChosen } from '../../course/chosen.ts';
import { guidedLessons } from '../../course/guided.ts';
import { PhoneLearner } from './phone-learner.ts';
import { addressOf, solve } from './solve.ts';
import { courseLesson } from '../../course/course.ts';

const site = serveSite();

interface Screen {
	width: number;
	height: number;
	/** The minimum number of terminal rows. */
	rows: number;
}

/** The row of chips has the height of two more terminal rows. */
const PHONE: Screen = { width: 390, height: 844, rows: 15 };
/** The terminal rows that a phone gives up in a step about the timeline, until the keyboard opens. */
const TIMELINE_ROWS = 6;
const LAPTOP: Screen = { width: 1366, height: 768, rows: 14 };
const SCREENS: readonly Screen[] = [PHONE, LAPTOP, { width: 1440, height: 900, rows: 18 }];

const { files } = guidedLessons();
const english = files.filter(({ language }) => language === 'en');
const chosen = english.filter(({ id }) => isChosen(id, SAMPLES.read)).map(({ id }) => id);
const inLanguages = files.filter(({ id }) => chosen.includes(id)).map(courseLesson);
const lessons = inLanguages.filter(({ language }) => language === 'en');
const counts = { lessons: 0, steps: 0, visits: 0, labels: 0, goals: 0, questions: 0, results: 0, faults: 0 };
const fewestRows = new Map<Screen, number>();

describe.concurrent('every step can be read in every size', () => {
	for (const lesson of lessons) it(lesson.id, { timeout: 900_000 }, (context) => visit(lesson, context));
});

afterAll(() => {
	const counted = Object.entries(counts).map(([what, count]) => `${count} ${what}`);
	const rows = [...fewestRows].map(([{ width, height }, fewest]) => `${fewest} at ${width} × ${height}`);
	console.log(`every step: ${counted.join(', ')}; fewest rows: ${rows.join(', ')}`);
	const others = english.filter(({ id }) => !chosen.includes(id));
	if (others.length > 0) console.log(`not visited this time: ${others.map(({ id }) => id).join(', ')}`);
});

async function visit(lesson: Lesson, context: TestContext): Promise<void> {
	const page = await beside(site, context, addressOf(lesson), { viewport: PHONE, reducedMotion: 'reduce' });
	const devtools = await page.context().newCDPSession(page);
	const faults: string[] = [];
	const learner = new PhoneLearner(page, context.expect);
	const before = counts.labels;
	let language: Language = 'en';
	let diagramBefore: DiagramName | undefined;

	async function lookAt(step: Step, screen: Screen): Promise<void> {
		await devtools.send('Emulation.setTouchEmulationEnabled', { enabled: screen === PHONE });
		await page.setViewportSize(screen);
		await page.waitForSelector('[data-front]', { state: screen === PHONE ? 'attached' : 'detached' });
		await waitForLayout(page);
		const diagrams = new Set([diagramBefore, step.view ?? lesson.view[0]].filter((name) => name !== undefined));
		for (const fault of await faultsOf(page, step, screen, [...diagrams]))
			faults.push(`${step.id}, ${screen.width} px, ${language}: ${fault}`);
		counts.visits++;
	}

	for (const [index, step] of lesson.steps.entries()) {
		await goTo(page, lesson, index);
		for (const fault of await skipQuestions(page)) faults.push(`${step.id}, ${language}: ${fault}`);
		// Go through the sizes forwards and then backwards, to minimize resizes and language changes.
		for (const screen of byTier<readonly Screen[]>([LAPTOP], SCREENS)) await lookAt(step, screen);
		language = language === 'en' ? 'zh-CN' : 'en';
		await chooseLanguage(page, language);
		await page.waitForSelector(`#lesson article[lang=${language}]`);
		for (const screen of byTier([PHONE], SCREENS.toReversed())) await lookAt(step, screen);
		await solve(learner, lesson, step);
		// Leaving a project's step before its tests have passed counts as skipping it, which can restart the machines.
		if (lesson.project && step !== lesson.steps.at(-1))
			await learner.waitFor(page.locator('#lesson footer .next[aria-disabled=false]'));
		await site.picture(page, `lessons/${lesson.id}-phone-${index + 1}`);
		for (const fault of learner.unseen.splice(0)) faults.push(`${step.id}, played in ${language}: ${fault}`);
		diagramBefore = step.view ?? lesson.view[0];
		counts.steps++;
	}
	counts.lessons++;
	counts.results += learner.results;
	counts.faults += faults.length;
	context.expect(faults).toEqual([]);
	context.expect(counts.labels).toBeGreaterThan(before);
	context.expect(learner.results).toBeGreaterThan(0);
}

/** Opens a step, lets the page autoplay the rest of the previous one, and pauses. */
async function goTo(page: Page, lesson: Lesson, index: number): Promise<void> {
	const { id } = lesson.steps[index]!;
	if (index > 0) await page.evaluate((hash) => (location.hash = hash), `#/lesson/${lesson.id}/${id}`);
	const titles = inLanguages.filter((other) => other.id === lesson.id).map(({ steps }) => steps[index]!.title);
	await page.waitForFunction((all) => all.includes(document.querySelector('#lesson h1')?.textContent ?? ''), titles);
	await page.evaluate(() => window.swarmlab.pause());
}

/** Skips the predictions, which hide the goals. Returns the questions that don't fit in the lesson pane with their answers. */
async function skipQuestions(page: Page): Promise<string[]> {
	const faults: string[] = [];
	await settled(page);
	const open = page.locator('#lesson .ask');
	while ((await open.count()) > 0) {
		const tooHigh = await open.first().evaluate((question) => {
			const [ask, answers] = [question, question.querySelector('[data-answers]')!].map((part) =>
				part.getBoundingClientRect()
			);
			return answers!.bottom - ask!.top > question.closest('.scroll')!.clientHeight;
		});
		if (tooHigh) faults.push("a question doesn't fit with its answers");
		const kept = await page.locator('#lesson .kept').count();
		await open.first().locator('.pass button').click();
		await page.locator('#lesson .kept').nth(kept).waitFor({ state: 'attached' });
		counts.questions++;
	}
	return faults;
}

async function faultsOf(page: Page, step: Step, screen: Screen, diagrams: readonly DiagramName[]): Promise<string[]> {
	const faults: string[] = [];
	const show = async (area: 'lesson' | 'terminal' | 'diagram'): Promise<void> => {
		if (screen === PHONE) await showPane(page, area);
		await page.waitForSelector(`#${area}`, { state: 'attached' });
		await settled(page);
	};
	const readLabels = async (): Promise<void> => {
		const labels = await labelsIn(page);
		counts.labels += labels.count;
		faults.push(...labels.faults);
	};

	await show('diagram');
	for (const name of diagrams) {
		if (diagrams.length > 1) await chooseDiagram(page, name).then(() => settled(page));
		await readLabels();
	}

	if (screen === PHONE) await show('terminal');
	const rows = await page.locator('#terminal .xterm-rows:visible > div').count();
	fewestRows.set(screen, Math.min(rows, fewestRows.get(screen) ?? rows));
	const forTimeline = screen === PHONE && step.show?.includes('timeline') ? TIMELINE_ROWS : 0;
	if (rows < screen.rows - forTimeline) faults.push(`the terminal has ${rows} rows`);

	if (screen === PHONE) await show('lesson').then(readLabels);
	const goals = await goalsIn(page);
	counts.goals += goals.filter(({ isInView }) => isInView).length;
	if (checksOf(step).length > 0 && goals.length === 0) faults.push('there are no goals');
	for (const { text, isInView } of goals) if (!isInView) faults.push(`not in view: ${text}`);
	return faults;
}

/** Returns the displayed goals and to-do line, and whether each is in view. A phone only shows the next one. */
function goalsIn(page: Page): Promise<{ text: string; isInView: boolean }[]> {
	return page.locator('#lesson :is(.goals :is(li, .todo, .reached), .goal-line):visible').evaluateAll((goals) =>
		goals.map((goal) => {
			const { left, top, bottom, width } = goal.getBoundingClientRect();
			const isInView = [top + 2, bottom - 2].every((y) =>
				goal.contains(document.elementFromPoint(left + width / 2, y))
			);
			return { text: goal.textContent.trim(), isInView };
		})
	);
}

/** Waits until the diagram and the terminal have stayed the same for three frames. */
async function settled(page: Page): Promise<void> {
	await waitForPanes(page);
	await page.evaluate(async () => {
		const look = (): string =>
			[document.querySelector('#diagram')?.innerHTML, document.querySelectorAll('.xterm-rows > div').length].join();
		for (let same = 0, last = ''; same < 3;) {
			await new Promise((next) => requestAnimationFrame(() => setTimeout(next)));
			const now = look();
			same = now === last ? same + 1 : 0;
			last = now;
		}
	});
}
