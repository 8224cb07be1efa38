import { vi } from 'vitest';
import { WAIT_TIMEOUT_MS } from '../support/waits.ts';
import type { Visitor } from './visitor.ts';

/** Sends commands of the WebDriver standard to a browser: https://www.w3.org/TR/webdriver2/ */
export interface Connection {
	/** @returns the command's value. @throws if the browser refuses the command */
	send(command: Command, parameters?: Record<string, unknown>): Promise<unknown>;
	close(): Promise<void>;
}

export type Command =
	| 'SetTimeouts'
	| 'Navigate'
	| 'Refresh'
	| 'ExecuteAsyncScript'
	| 'FindElement'
	| 'ElementClick'
	| 'SwitchToFrame'
	| 'PerformActions'
	| 'TakeScreenshot';

/** The property that holds an element's ID in WebDriver messages. */
const ELEMENT = 'element-6066-11e4-a52e-4f735466cecf';
const ENTER = '\ue007';
/** WebDriver's errors for an element that's covered, hidden or replaced. It hasn't clicked anything then. */
const NOT_CLICKABLE = /^(element click intercepted|element not interactable|stale element reference)/;

export class WebDriver implements Visitor {
	constructor(private readonly connection: Connection) {}

	async open(url: string): Promise<void> {
		// By default, a script only gets 30 s.
		await this.connection.send('SetTimeouts', { script: WAIT_TIMEOUT_MS });
		await this.connection.send('Navigate', { url });
	}

	async reload(): Promise<void> {
		await this.connection.send('Refresh');
	}

	async ask<A extends unknown[], R>(question: (...args: A) => R, ...args: A): Promise<Awaited<R>> {
		const script = `
			const done = arguments[arguments.length - 1];
			new Promise((answer) => answer((${String(question)})(...Array.from(arguments).slice(0, -1))))
				.then((value) => done({ value }), (error) => done({ error: String(error) }));`;
		const answer = (await this.connection.send('ExecuteAsyncScript', { script, args })) as {
			value: Awaited<R>;
			error?: string;
		};
		if (answer.error !== undefined) throw new Error(answer.error);
		return answer.value;
	}

	async click(selector: string, frame?: string): Promise<void> {
		if (frame !== undefined) await this.connection.send('SwitchToFrame', { id: await this.find(frame) });
		try {
			await vi.waitUntil(() => this.clickIfPossible(selector), { timeout: WAIT_TIMEOUT_MS });
		} finally {
			if (frame !== undefined) await this.connection.send('SwitchToFrame', { id: null });
		}
	}

	async type(text: string): Promise<void> {
		const actions = [...text.replaceAll('\n', ENTER)].flatMap((value) => [
			{ type: 'keyDown', value },
			{ type: 'keyUp', value }
		]);
		await this.connection.send('PerformActions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
	}

	async picture(): Promise<Buffer> {
		// WebKitGTK takes the screenshot on its next paint, so force one with an animation.
		await this.ask(() => void document.body.animate({ opacity: [1, 0.99] }, { duration: 1000, iterations: Infinity }));
		return Buffer.from((await this.connection.send('TakeScreenshot')) as string, 'base64');
	}

	close(): Promise<void> {
		return this.connection.close();
	}

	/** Returns false if the element can't be clicked yet. Unlike Playwright, WebDriver doesn't wait for that. */
	private async clickIfPossible(selector: string): Promise<boolean> {
		try {
			await this.connection.send('ElementClick', { id: (await this.find(selector))[ELEMENT] });
			return true;
		} catch (error) {
			if (NOT_CLICKABLE.test((error as Error).message)) return false;
			throw error;
		}
	}

	/** Finds an element, retrying until it exists, because parts of the page load lazily. */
	private async find(value: string): Promise<{ [ELEMENT]: string }> {
		const look = (): Promise<unknown> => this.connection.send('FindElement', { using: 'css selector', value });
		return (await vi.waitFor(look, { timeout: WAIT_TIMEOUT_MS })) as { [ELEMENT]: string };
	}
}
