import type { Locator } from 'playwright';
import { keysOf } from '../../../src/core/shell/terminal/keys.ts';
import { picture } from '../support/site.ts';
import { showPane } from '../support/touch.ts';
import { pauseClock, WAIT_TIMEOUT_MS, waitForAnimations } from '../support/waits.ts';
import { Learner } from './learner.ts';

/** How long a check may take after an earlier one has failed, in ms. The test then only runs on to list the other faults. */
const AFTER_FAILURE_MS = 2000;

/** A learner on a phone, who checks after each command that its result and the next action are visible without scrolling. */
export class PhoneLearner extends Learner {
	/** Descriptions of the results and actions that weren't visible. */
	readonly unseen: string[] = [];
	results = 0;
	private patienceMs = WAIT_TIMEOUT_MS;

	override async toLesson(): Promise<void> {
		await showPane(this.page, 'lesson');
	}

	protected override async setPlaying(playing: boolean, speed = 100): Promise<void> {
		if (!playing) return pauseClock(this.page);
		await this.page.evaluate((factor) => (window.swarmlab.speed(factor), window.swarmlab.play()), speed);
		await this.page.waitForSelector('[data-playing=true]', { state: 'attached' });
	}

	override async predict(number: number): Promise<void> {
		await this.page
			.locator('#lesson .ask [data-answers] button')
			.nth(number - 1)
			.click();
	}

	override async use(fault: Locator): Promise<void> {
		const text = (await fault.locator('code.typed').textContent())!;
		await fault.click();
		await this.page.locator('#diagram .focus > *').first().waitFor();
		await this.lookFor(`what follows ${text}`);
	}

	override async reveal(button: Locator): Promise<void> {
		await button.click();
	}

	override async apply(card: Locator): Promise<void> {
		await card.click();
		await this.page.locator('.cm-editor').waitFor();
		await this.toLesson();
		await card.locator('.done').waitFor();
		await this.lookFor('what follows a change');
	}

	override async press(command: Locator, node: string, lines: readonly string[] = []): Promise<void> {
		const text = (await command.locator('code').textContent())!;
		await this.runs(node, lines, () => command.click());
		await this.lookFor(`the result of ${text}`, () => command.evaluate(seesCardResult, node));
		await this.lookFor(`what follows ${text}`);
	}

	override async command(node: string, line: string, lines: readonly string[] = []): Promise<void> {
		await showPane(this.page, 'terminal');
		await this.send(node, line);
		await this.runs(node, lines, () => this.send(node, '\r'));
		await this.lookFor(`the result of ${line}`, () => this.page.evaluate(seesResult));
		await this.toLesson();
		await this.lookFor(`what follows ${line}`);
	}

	private send(node: string, keys: string): Promise<void> {
		return this.page.evaluate(([text, name]) => window.swarmlab.type(text, { node: name }), [keys, node] as const);
	}

	private async runs(node: string, lines: readonly string[], enter: () => Promise<void>): Promise<void> {
		const before = await this.ended(node);
		await this.setPlaying(true, 1);
		await enter();
		for (const line of lines) {
			await this.wait(2000);
			await this.send(node, keysOf(line));
		}
		await this.until(() => this.expect.poll(() => this.ended(node)).toBeGreaterThan(before));
		this.results++;
	}

	/** Requires `sees` to pass twice in a row, so that an element that only scrolls past doesn't count. */
	private async lookFor(what: string, sees = () => this.page.evaluate(seesNextAction)): Promise<void> {
		let seen: true | string = '';
		for (const end = performance.now() + this.patienceMs; performance.now() < end;) {
			const before = seen;
			await waitForAnimations(this.page);
			seen = await sees();
			if (seen === true && before === true) return;
		}
		this.patienceMs = AFTER_FAILURE_MS;
		this.unseen.push(`${what}: ${seen}`);
		await picture(this.page, `lessons/unseen-${this.results}`);
	}
}

/**
 * Runs in the page. Returns true if the result below a card is in view, or else a description of the problem. If the command
 * has answered a prediction and both don't fit, the answer has to be in view instead.
 */
function seesCardResult(card: Element, node: string): true | string {
	const output = card.parentElement!.querySelector('.result .output');
	const lines = window.swarmlab.screen(node).split('\n').slice(0, -1);
	const isError = (line: string): boolean => /^(\S+: )?Error\b/.test(line);
	if (!output) {
		const [last, end] = [lines.join(''), card.querySelector('code')!.textContent].map((text) =>
			text.replace(/\s/g, '')
		);
		// bash's notice that a background job has ended isn't the command's output.
		const shown = last!.replace(/\[\d+\][+-]?(Terminated|Done|Exit)[^$]*$/, '');
		return (
			shown.endsWith(end!.slice(-3)) || card.parentElement!.querySelector('.lines') !== null || 'there is no result'
		);
	}
	const own = lines.slice(lines.findLastIndex((line) => /^root@\S+ \$ /.test(line)) + 1);
	if (own.slice(-4).some(isError) && !output.textContent.includes('Error')) return 'the error is left out';
	const [box, view] = [output.getBoundingClientRect(), card.closest('.scroll')!.getBoundingClientRect()];
	const isInView = ({ top, bottom }: DOMRect): boolean => top >= view.top && bottom <= view.bottom;
	if (!isInView(box)) {
		const answer = [...document.querySelectorAll('#lesson [data-fresh] .kept')].at(-1)?.getBoundingClientRect();
		const margins = 50;
		const isCrowdedOut = answer && box.bottom - answer.top > view.height - margins && isInView(answer);
		return isCrowdedOut || 'the output is out of view';
	}
	const hidden = [...output.querySelectorAll('th')].find(
		(th) => /^(NODE|AVAILABILITY|REPLICAS)$/.test(th.textContent) && th.getBoundingClientRect().right > view.right
	);
	return hidden && hidden.closest('div')!.scrollLeft === 0 ? `${hidden.textContent} is out of view` : true;
}

/** Runs in the page. Returns true if the terminal shows the command's result, or else a description of the problem. */
function seesResult(): true | string {
	const lines = window.swarmlab.screen().split('\n').slice(0, -1);
	const output = lines.slice(lines.findLastIndex((line) => /^root@\S+ \$ /.test(line)) + 1).map((line) => line.trim());
	const error = output.slice(-4).findLast((line) => /^(\S+: )?Error\b/.test(line));
	const rows = document.querySelector<HTMLElement>('.xterm-rows');
	if (!rows) return 'the terminal is closed';
	const shown = [...rows.children].map((row) => row.textContent.replaceAll('\u00a0', ' ').trim());
	if (error && !shown.includes(error)) return 'the error is out of view';
	// Long output may be scrolled to its start or to the lines that the lesson quotes, but never back to an earlier command.
	const isAtEnd = !document.querySelector('[data-way=down]');
	if (!isAtEnd && shown.slice(1).some((line) => /^root@\S+ \$ \S/.test(line))) return 'an earlier command is in view';
	if (isAtEnd && !output.every((line) => shown.includes(line))) return 'the output is out of view';
	const hidden = document.querySelector<HTMLElement>('[data-way=right]')?.title ?? '';
	const column = /\b(NODE|AVAILABILITY|REPLICAS)\b/.exec(hidden)?.[0];
	const isTurned = document.querySelector('[data-way=left]');
	return column && !isTurned && output.some((line) => line.includes(column)) ? `${column} is out of view` : true;
}

/**
 * Runs in the page. Returns true if the next action is in view or named in the bar below the text. While the goal's note
 * gives other advice, that bar only has to say that there's more. If there's no next action, the goals must say what's left to do.
 */
function seesNextAction(): true | string {
	const isInView = (element: Element | null): boolean => {
		if (!element) return false;
		const { left, top, bottom, width } = element.getBoundingClientRect();
		return [top + 12, (top + bottom) / 2, bottom - 12].some((y) =>
			element.contains(document.elementFromPoint(left + width / 2, y))
		);
	};
	const next = document.querySelector(
		'#lesson :is(.ask, .block[data-next], [data-ahead] :is([data-question], [data-next]))'
	);
	if (!next)
		return isInView(document.querySelector('#lesson footer :is(.goal-line, .next)')) || 'the goals are out of view';
	const named = document.querySelector('[data-below=next], [data-below=question]');
	const advice = document.querySelector('#lesson :is(.folded-note, #goals:not([hidden]))');
	const hasAdvice = isInView(advice) && isInView(document.querySelector('[data-below]'));
	return isInView(next) || isInView(named) || hasAdvice || `out of view: ${next.textContent.slice(0, 60)}`;
}
