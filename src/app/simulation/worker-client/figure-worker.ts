// The worker that all figures on a page share. No timers run while it's idle.
import type { Figures } from '../worker/figures.ts';
import type { Caller } from '../worker/protocol.ts';
import { startWorker, type WorkerClient } from './client.ts';
import { PATIENCE_S, Watchdog } from './watchdog.ts';

let client: WorkerClient | undefined;
let hasSpoken = false;
let watchdog: Watchdog | undefined;
/** The reject callbacks of all pending calls. */
const waiting = new Set<(error: Error) => void>();

/** Terminates the worker and rejects all pending calls. The next call starts a new worker. */
function giveUp(message: string): void {
	client?.worker.giveUp?.();
	client?.close();
	client = undefined;
	hasSpoken = false;
	for (const reject of waiting) reject(new Error(message));
}

/** Calls the figure worker. If the worker can't be created, this rejects instead of throwing. */
export const askFigures: Caller<Figures> = (name, ...given) => new Promise((resolve) => resolve(ask(name, ...given)));

const ask: Caller<Figures> = (name, ...given) => {
	const { figures } = (client ??= startWorker((message) => {
		hasSpoken = true;
		watchdog?.hear(message);
	}, giveUp));
	watchdog ??= new Watchdog({
		ping: () => client?.send({ type: 'ping' }),
		// Don't time out while the worker is still loading or the page is hidden, when browsers may throttle it.
		isExpected: () => hasSpoken && !document.hidden,
		onPulse: () => {},
		onHang: () => giveUp(`The simulation hasn't responded for ${PATIENCE_S} seconds.`)
	});
	if (!hasSpoken) client.send({ type: 'ping' });
	let fail: (error: Error) => void;
	const failure = new Promise<never>((_, reject) => waiting.add((fail = reject)));
	return Promise.race([figures(name, ...given), failure]).finally(() => {
		waiting.delete(fail);
		if (waiting.size > 0) return;
		watchdog?.stop();
		watchdog = undefined;
	});
};
