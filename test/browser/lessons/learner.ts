import type { Locator, Page } from 'playwright';
import type { ExpectStatic } from 'vitest';
import { screen, tabTo } from '../support/site.ts';

const DIAGRAM_KEYS = {
	replicas: '1',
	raft: '2',
	ingress: '3',
	networks: '5',
	app: '6',
	rollout: '7',
	classic: '1',
	schedule: '2',
	discovery: '3'
} as const;
export type DiagramKey = keyof typeof DIAGRAM_KEYS;

/** A goal as the lesson pane shows it. */
interface GoalSeen {
	text: string;
	reached: boolean;
}

/** A diagram's text alternative: its summary sentence and its table rows. */
export interface TextAlternative {
	sentence: string;
	rows: string[][];
	/** The whole text on one line, for matching against patterns. */
	text: string;
}

/** Drives the page by keyboard only, in either language. */
export class Learner {
	private answers = 0;

	constructor(
		readonly page: Page,
		/** The `expect` from the test's context, which concurrent tests have to use. */
		protected readonly expect: ExpectStatic
	) {}

	/** Focuses the lesson pane with Alt+L. */
	async toLesson(): Promise<void> {
		await this.outOfTerminal();
		await this.page.keyboard.press('Alt+l');
		await this.page.waitForFunction(() => document.activeElement?.id === 'lesson');
	}

	async outOfTerminal(): Promise<void> {
		if (await this.page.evaluate(() => document.activeElement?.closest('.cm-editor') != null))
			for (const key of ['Escape', 'Tab']) await this.page.keyboard.press(key);
		if (!(await this.page.evaluate(() => document.activeElement?.closest('.xterm') != null))) return;
		for (const key of ['Escape', 'Escape', 'Shift+Tab']) await this.page.keyboard.press(key);
	}

	/** Opens and focuses the time bar with Alt+M. */
	private async toTimeBar(): Promise<void> {
		await this.outOfTerminal();
		await this.page.keyboard.press('Alt+m');
		await this.page.waitForFunction(() => document.activeElement?.id === 'time');
	}

	/** Plays or pauses the simulation with Alt+P. */
	protected async setPlaying(playing: boolean): Promise<void> {
		if ((await this.page.locator('#time').count()) === 0) await this.toTimeBar();
		if ((await this.page.locator('#time').getAttribute('data-playing')) === String(playing)) return;
		await this.toLesson();
		await this.page.keyboard.press('Alt+p');
		await this.page.waitForSelector(`#time[data-playing=${playing}]`);
	}

	/** Plays the simulation until `what` resolves, and then pauses it. */
	async until(what: () => Promise<unknown>): Promise<void> {
		await this.setPlaying(true);
		await what();
		await this.setPlaying(false);
	}

	pause(): Promise<void> {
		return this.setPlaying(false);
	}

	resume(): Promise<void> {
		return this.setPlaying(true);
	}

	/** Focuses a machine's terminal by pressing Alt+T and then the machine's number. */
	async toTerminal(node: string): Promise<void> {
		await this.outOfTerminal();
		const digit = await this.page.evaluate(async (wanted) => {
			const { machines } = (await window.swarmlab.recording()).cluster;
			return 1 + machines.findIndex(({ name }) => name === wanted);
		}, node);
		await this.page.keyboard.press('Alt+t');
		await this.page.keyboard.press(String(digit));
		await this.page.waitForFunction(() => document.activeElement?.closest('.xterm') != null);
	}

	/** Runs a command in a machine's terminal, types `lines` as its input, and waits for it to exit. */
	async command(node: string, line: string, lines: readonly string[] = []): Promise<void> {
		await this.toTerminal(node);
		await this.page.keyboard.insertText(line);
		await this.expect
			.poll(() => screen(this.page, node), { interval: 20 })
			.not.toMatch(new RegExp(`root@${node} \\$$`));
		await this.runsLine(node, lines, async (_, answer) => {
			await this.toTerminal(node);
			const control = /^\^(.)$/.exec(answer)?.[1];
			if (control !== undefined) await this.page.keyboard.press(`Control+${control}`);
			else await this.page.keyboard.insertText(answer);
			// telnet is line-buffered, so even its escape character needs Enter.
			if (control === undefined || control === ']') await this.page.keyboard.press('Enter');
		});
	}

	/** Activates a command, fault or file edit card in the lesson. */
	async use(button: Locator): Promise<void> {
		await this.toLesson();
		await tabTo(this.page, button);
		await this.page.keyboard.press('Enter');
	}

	/** Presses "Show the command" or "Show the change". */
	async reveal(button: Locator): Promise<void> {
		await this.use(button);
	}

	/** Activates a file edit card, and waits until the edit is applied. */
	async apply(card: Locator): Promise<void> {
		await this.use(card);
		await this.until(() => card.locator('.done').waitFor());
	}

	/** Activates a command card, and then the cards for its input lines. */
	async press(command: Locator, node: string, lines: readonly string[] = []): Promise<void> {
		await this.toLesson();
		await tabTo(this.page, command);
		await this.runsLine(node, lines, (n) => this.use(command.locator('xpath=..').locator('.line').nth(n)));
	}

	/** Presses Enter to run a command, enters its input lines, and waits for it to exit. */
	private async runsLine(
		node: string,
		lines: readonly string[],
		answer: (n: number, line: string) => Promise<void>
	): Promise<void> {
		const before = await this.ended(node);
		await this.page.keyboard.press('Enter');
		for (const [n, line] of lines.entries()) {
			// Give the program two virtual seconds to start and print its prompt.
			await this.wait(2000);
			await answer(n, line);
		}
		await this.until(() => this.expect.poll(() => this.ended(node)).toBeGreaterThan(before));
	}

	/** Counts the commands that have finished on a machine. */
	protected ended(node: string): Promise<number> {
		return this.page.evaluate(async (name) => {
			const { commands } = (await window.swarmlab.snapshot()) as { commands: { machine: string }[] };
			return commands.filter(({ machine }) => machine === name).length;
		}, node);
	}

	/** Answers a question by its number key. */
	async predict(number: number): Promise<void> {
		await this.toLesson();
		const kept = await this.page.locator('#lesson .kept').count();
		await tabTo(this.page, this.page.locator('#lesson .ask [data-answers] button').first());
		await this.page.keyboard.press(String(number));
		await this.expect.poll(() => this.page.locator('#lesson .kept').count()).toBe(kept + 1);
	}

	/** Runs the step's experiment to completion. */
	async measure(): Promise<void> {
		const experiment = this.page.locator('#lesson figure', { has: this.page.locator('.run button') });
		await this.waitFor(experiment);
		await this.toLesson();
		await tabTo(this.page, experiment.locator('.run button'));
		await this.page.keyboard.press('Enter');
		await experiment.locator('.run[data-state=done]').waitFor();
	}

	/** Answers all open predictions, alternating between the first and the second choice. */
	async predictAll(): Promise<void> {
		while ((await this.page.locator('#lesson .ask').count()) > 0) await this.predict(1 + (this.answers++ % 2));
	}

	/** Plays the simulation and answers questions until a part of the step appears. */
	async waitFor(part: Locator): Promise<void> {
		await this.predictAll();
		while ((await part.count()) === 0) {
			await this.until(() => part.or(this.page.locator('#lesson .ask')).first().waitFor());
			await this.predictAll();
		}
	}

	next(): Promise<void> {
		return this.leaveWith(this.page.locator('#lesson footer .next.primary'));
	}

	takeSideTrip(title: string): Promise<void> {
		return this.leaveWith(this.page.locator('#lesson').getByRole('button', { name: title }));
	}

	private async leaveWith(button: Locator): Promise<void> {
		await this.waitFor(button);
		await this.toLesson();
		await tabTo(this.page, button);
		await this.page.keyboard.press('Enter');
		// The focus moves from the button to the new step's heading.
		await this.page.waitForFunction(() => document.activeElement?.tagName === 'H1');
	}

	async look(name: DiagramKey): Promise<void> {
		await this.outOfTerminal();
		await this.page.keyboard.press(`Alt+${DIAGRAM_KEYS[name]}`);
		await this.page.waitForSelector(`[role=tab][data-name=${name}][aria-selected=true]`);
	}

	/** Reads the diagrams' text versions, and then restores the diagram that was shown. */
	async textAlternatives<Name extends DiagramKey>(names: readonly Name[]): Promise<Record<Name, TextAlternative>> {
		const { page } = this;
		await this.outOfTerminal();
		const before = await page.locator('[role=tab][data-name][aria-selected=true]').getAttribute('data-name');
		await page.keyboard.press('Alt+x');
		await page.waitForSelector('.focus .text-view');
		const alternatives = {} as Record<Name, TextAlternative>;
		for (const name of names) {
			await this.look(name);
			alternatives[name] = await page.locator('.focus .text-view').evaluate(async (alternative) => {
				// A long table gets its rows over several frames.
				for (let same = 0, last = -1; same < 2;) {
					await new Promise((next) => requestAnimationFrame(() => setTimeout(next)));
					const now = alternative.querySelectorAll('tbody tr').length;
					same = now === last ? same + 1 : 0;
					last = now;
				}
				const plain = (text: string): string => text.replace(/\s+/g, ' ').trim();
				return {
					sentence: plain(alternative.querySelector('.sentence')?.textContent ?? ''),
					rows: [...alternative.querySelectorAll('tbody tr')].map((row) =>
						[...row.children].map((cell) => plain(cell.textContent))
					),
					text: plain((alternative as HTMLElement).innerText)
				};
			});
		}
		await page.keyboard.press('Alt+x');
		await page.waitForSelector('.focus .text-view', { state: 'detached' });
		await this.look(before as DiagramKey);
		return alternatives;
	}

	/** Returns an attribute of each matching mark in the main diagram. */
	marks(selector: string, attribute: string): Promise<string[]> {
		return this.page
			.locator(`.focus ${selector}`)
			.evaluateAll((marks, name) => marks.map((mark) => mark.getAttribute(name) ?? ''), attribute);
	}

	/** Returns the running tasks in the Replicas diagram, as a map from task ID to machine. */
	async running(): Promise<Map<string, string>> {
		await this.look('replicas');
		// A diagram is only drawn some frames after its tab was selected.
		await this.page.waitForSelector('.focus [data-mark^="node "]');
		return new Map(
			await this.page
				.locator('.focus [data-task][data-state=running]')
				.evaluateAll((boxes) =>
					boxes.map((box) => [box.getAttribute('data-task')!, box.getAttribute('data-machine')!] as [string, string])
				)
		);
	}

	/** Sets the simulation's speed slider to `notch`, from 0 (slowest) to 8 (fastest). */
	async hurry(notch: number, name: string): Promise<void> {
		await this.toTimeBar();
		await tabTo(this.page, this.page.locator('#time .speed'));
		await this.page.keyboard.press('Enter');
		await this.page.keyboard.press('Home');
		for (let i = 0; i < notch; i++) await this.page.keyboard.press('ArrowRight');
		await this.page.keyboard.press('Escape');
		await this.expect.poll(() => this.page.locator('#time .speed').textContent()).toContain(name);
	}

	goals(): Promise<GoalSeen[]> {
		return this.page.locator('.goals li:has(> .goal)').evaluateAll((goals) =>
			goals.map((goal) => ({
				text: goal.textContent.replace(/\s+/g, ' ').trim(),
				reached: goal.hasAttribute('data-reached')
			}))
		);
	}

	async now(): Promise<number> {
		return this.page.evaluate(() => window.swarmlab.now);
	}

	/** Lets virtual time pass. */
	async wait(ms: number): Promise<void> {
		const end = (await this.now()) + ms;
		await this.until(() => this.page.waitForFunction((at) => window.swarmlab.now >= at, end));
	}
}
