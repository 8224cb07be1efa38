// Plays the puzzle lessons on a small phone in Chinese, with real taps and swipes and without a keyboard, and prints what
// each puzzle takes. `.ci/run` only plays the longest puzzle. LESSON=id,id or a full run plays whole lessons.
import type { Locator, Page } from 'playwright';
import { expect, it } from 'vitest';
import { solutionOf, type Action, type Step } from '../../../src/core/lesson/lesson-types.ts';
import type { Snapshot } from '../../../src/core/lesson/snapshot/snapshot.ts';
import { terminal as texts } from '../../../src/languages/zh-CN/page/terminal.ts';
import { isChosen } from '../../course/chosen.ts';
import { COURSE, courseLesson } from '../../course/course.ts';
import { cardFor, inChips, MAX_TAPS, TAPPED_LESSONS } from '../../course/taps.ts';
import { useSite } from '../support/site.ts';
import { dragFinger, PHONE, type Point } from '../support/touch.ts';
import { waitVirtual } from '../support/waits.ts';

const site = useSite().withoutMotion();
const t = texts.terminal;
const SMALL_PHONE = { ...PHONE, viewport: { width: 390, height: 664 }, locale: 'zh-CN' };
const LONGEST = { lesson: 'swarm-mesh', step: 'share' };
/** Chromium counts two taps in one place as a double tap if they're less than this apart. */
const DOUBLE_TAP_MS = 500;

class Finger {
	taps = 0;
	swipes = 0;
	private tappedAt = 0;

	constructor(private readonly page: Page) {}

	async solve(step: Step): Promise<void> {
		for (const action of solutionOf(step)) {
			await this.answer();
			if (action.type === 'wait') await this.wait(action);
			else if (cardFor(step, action) >= 0) await this.pressCard(cardFor(step, action), action);
			else if (action.type === 'command') await this.build(action.node, action.text);
			else if (action.type === 'fault') await this.build(await this.someMachine(), `fault ${action.text}`);
		}
		await this.waitFor(this.page.locator('#lesson footer .next.primary'));
	}

	/** Swipes the target into view, and taps it. */
	async tap(target: Locator): Promise<void> {
		for (let swipe; (swipe = await target.evaluate(swipeTowards)); this.swipes++) {
			const { x, y, by, isSideways } = swipe;
			const after = (share: number): Point => (isSideways ? { x: x + by * share, y } : { x, y: y + by * share });
			await dragFinger(this.page, after(0), after(0.5), after(1));
		}
		await target.tap();
		this.tappedAt = performance.now();
		this.taps++;
	}

	private async show(pane: 'lesson' | 'terminal'): Promise<void> {
		if ((await this.page.locator(`[data-front=${pane}]`).count()) === 0)
			await this.tap(this.page.locator('button.switch'));
	}

	private async answer(): Promise<void> {
		const question = this.page.locator('#lesson .ask');
		while ((await question.count()) > 0) {
			await this.show('lesson');
			const text = await question.first().textContent();
			await this.tap(question.locator('[data-answers] button').first());
			await expect.poll(() => question.allTextContents()).not.toContain(text);
		}
	}

	private async hurry(until: () => Promise<unknown>): Promise<void> {
		await this.page.evaluate(() => window.swarmlab.speed(30));
		await until();
		await this.page.evaluate(() => window.swarmlab.speed(1));
	}

	private async waitFor(part: Locator): Promise<void> {
		const either = part.or(this.page.locator('#lesson .ask')).first();
		do {
			await this.hurry(() => either.waitFor({ state: 'attached' }));
			await this.answer();
		} while ((await part.count()) === 0);
	}

	private wait({ ms }: { ms: number }): Promise<void> {
		return this.hurry(() => waitVirtual(this.page, Math.min(ms, 60_000)));
	}

	private snapshot(): Promise<Snapshot> {
		return this.page.evaluate(() => window.swarmlab.snapshot()) as Promise<Snapshot>;
	}

	private async someMachine(): Promise<string> {
		return Object.entries((await this.snapshot()).machines).find(([, { up }]) => up)![0];
	}

	private async run(button: Locator): Promise<void> {
		const ended = async (): Promise<number> => (await this.snapshot()).commands.length;
		const before = await ended();
		await this.tap(button);
		await this.hurry(() => expect.poll(ended).toBeGreaterThan(before));
	}

	private async pressCard(index: number, { type }: Action): Promise<void> {
		const card = this.page.locator('#lesson article :is(.command > .body, button:has(> .chip))').nth(index);
		await this.waitFor(card);
		await this.show('lesson');
		if ((await card.getAttribute('aria-expanded')) === 'false') await this.tap(card);
		if (type !== 'fault') return this.run(card);
		// The card can appear where an answer has just been tapped, and it ignores the second half of a double tap.
		await expect.poll(() => performance.now() - this.tappedAt).toBeGreaterThan(DOUBLE_TAP_MS);
		await this.tap(card);
	}

	private async build(machine: string, command: string): Promise<void> {
		const { page } = this;
		await this.show('terminal');
		const tab = page.locator(`#terminal [role=tab][data-machine=${machine}]`);
		if ((await tab.getAttribute('aria-selected')) !== 'true') await this.tap(tab);
		const wanted = inChips(command);
		const field = page.locator('.line textarea');
		for (let line = ''; line.trim() !== wanted.trim();) {
			const chips = page.locator(`.chips[data-line="${line}"] button`);
			let label: string | undefined;
			const find = async (): Promise<string | undefined> =>
				(label = chipFor(await chips.allTextContents(), line, wanted));
			await expect.poll(find, { message: `a chip after "${line}"` }).toBeDefined();
			// Find the chip by its label, because the row changes with the cluster.
			await this.tap(chips.filter({ has: page.getByText(label!, { exact: true }) }).first());
			await expect.poll(() => field.inputValue()).not.toBe(line);
			line = await field.inputValue();
		}
		await site.picture(page, 'by-touch');
		expect(await page.locator('textarea:focus').count()).toBe(0);
		await this.run(page.locator('#terminal').getByRole('button', { name: t.send, exact: true }));
	}
}

/** Returns the longest label that continues `line` towards `wanted`. */
function chipFor(labels: readonly string[], line: string, wanted: string): string | undefined {
	if (wanted[line.length] === ' ') return labels.find((label) => label === t.space);
	const begun = /[^ =,:/]*$/.exec(line)![0];
	const rest = begun + wanted.slice(line.length);
	const isDigit = (label: string): boolean => label.length === begun.length + 1 && /\d$/.test(label);
	const fitting = labels.filter(
		(label) => rest.startsWith(label) && (rest[label.length] === ' ' || /[=,:/]$/.test(label) || isDigit(label))
	);
	return fitting.sort((a, b) => b.length - a.length)[0];
}

/** Runs in the page. Returns a swipe of at most the scrolling area's size, or undefined if the target is in view. */
function swipeTowards(target: Element): { x: number; y: number; by: number; isSideways?: true } | undefined {
	const area = target.closest('.chips, .scroll');
	if (!area) return undefined;
	const [box, view] = [target.getBoundingClientRect(), area.getBoundingClientRect()];
	const middle = box.top + box.height / 2;
	// The lesson's bar that says "more below" covers its last lines.
	const covered = area.matches('.scroll') && area.scrollTop + area.clientHeight < area.scrollHeight - 40 ? 30 : 0;
	if (box.left + box.width / 2 > view.right)
		return { x: view.right - 8, y: middle, by: 16 - view.width, isSideways: true };
	const [x, most] = [view.left + 8, view.height - covered];
	if (middle > view.bottom - covered - 4) return { x, y: view.bottom - covered - 4, by: -most };
	return middle < view.top + 4 ? { x, y: view.top + 4, by: Math.min(most, view.top - box.top + 40) } : undefined;
}

it('keeps the task and six lines of the terminal above the keyboard, also with a long command', async () => {
	const page = await site.open(`#/lesson/${LONGEST.lesson}`, SMALL_PHONE);
	await page.locator('button.switch').tap();
	const field = page.locator('.line textarea');
	await field.tap();
	await page.keyboard.insertText(
		'docker service create --name shop -p mode=host,published=80,target=80 --constraint node.r'
	);
	// Headless Chromium has no on-screen keyboard, so fake one that covers the lower 45%.
	const height = Math.round(664 * 0.55);
	await page.evaluate((seen) => {
		Object.defineProperty(visualViewport, 'height', { get: () => seen, configurable: true });
		visualViewport!.dispatchEvent(new Event('resize'));
	}, height);
	await page.getByRole('button', { name: 'node.role==', exact: true }).tap();
	await expect.poll(() => page.locator('.line textarea:focus').inputValue()).toMatch(/ node\.role==$/);
	for (const part of [page.locator('.goal-line'), field, page.locator('.xterm-screen')])
		await expect.poll(() => part.evaluate((one) => one.getBoundingClientRect().bottom)).toBeLessThanOrEqual(height);
	await site.picture(page, 'by-touch-keyboard');
	expect(await page.locator('.xterm-rows > div').count()).toBeGreaterThanOrEqual(6);
});

const whole = TAPPED_LESSONS.filter((id) => isChosen(id, []));

it.each(whole.length > 0 ? whole : [LONGEST.lesson])(
	'no puzzle of %s needs more than 40 taps',
	{ timeout: 600_000 },
	async (id) => {
		const lesson = courseLesson(COURSE.files.find((file) => file.id === id && file.language === 'zh-CN')!);
		const steps = lesson.steps.filter((step) => whole.length > 0 || step.id === LONGEST.step);
		const page = await site.open(`#/lesson/${id}/${steps[0]!.id}`, SMALL_PHONE);
		const counts: string[] = [];
		try {
			for (const step of steps) {
				await page.locator('#lesson h1', { hasText: step.title }).waitFor({ state: 'attached' });
				const finger = new Finger(page);
				await finger.solve(step);
				await finger.tap(page.locator('#lesson footer .next'));
				counts.push(`${step.id} ${finger.taps} (${finger.swipes})`);
				expect(finger.taps, step.id).toBeLessThanOrEqual(MAX_TAPS);
			}
		} finally {
			console.log(`${id}, taps (and swipes): ${counts.join(', ')}`);
		}
	}
);
