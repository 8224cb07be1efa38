import type { Page } from 'playwright';
import type { Driver } from '../../../src/app/simulation/worker/driver.ts';

// Helpers for testing that something does not happen in the simulation's worker, which Playwright's fake clock doesn't reach.

/**
 * Moves the workers' real-time clock forward by `ms`, and lets the simulation catch up at normal speed.
 * @returns the worker's virtual time afterwards, in ms
 */
export async function advanceWorkerClock(page: Page, ms: number): Promise<number> {
	for (const worker of page.workers())
		await worker.evaluate((offset) => {
			const now = performance.now.bind(performance);
			performance.now = () => now() + offset;
		}, ms);
	return page.evaluate(async () => {
		// Setting the speed makes the worker read its clock.
		window.swarmlab.speed(1);
		return (await window.swarmlab.recording()).end;
	});
}

interface WorkerCalls {
	count(): Promise<number>;
	/** Waits until there has been a call, and every call has returned or thrown. */
	settled(): Promise<void>;
}

/** Tracks the page's calls to one of the worker's methods, until the page is reloaded. */
export async function trackWorkerCalls(page: Page, method: keyof Driver): Promise<WorkerCalls> {
	const calls = await page.evaluateHandle((name) => {
		interface ComlinkMessage {
			id?: string;
			argumentList?: { value: unknown }[];
		}
		const counts = { sent: 0, settled: 0 };
		const post = Reflect.get(Worker.prototype, 'postMessage');
		Worker.prototype.postMessage = function (this: Worker, message: ComlinkMessage, ...rest: unknown[]) {
			if (message.argumentList?.[0]?.value === name) {
				counts.sent++;
				this.addEventListener('message', ({ data }: MessageEvent<ComlinkMessage>) => {
					if (data.id === message.id) counts.settled++;
				});
			}
			Reflect.apply(post, this, [message, ...rest]);
		};
		return counts;
	}, method);
	return {
		count: () => calls.evaluate(({ sent }) => sent),
		async settled() {
			await page.waitForFunction(({ sent, settled }) => sent > 0 && settled === sent, calls);
		}
	};
}
