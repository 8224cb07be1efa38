// The worker that all figures on a page share. No timers run while it's idle.
import type { Figures } from '../worker/figures.ts';
import type { Caller } from '../worker/protocol.ts';
import { startWorker, type WorkerClient } from './client.ts';
import { HANG_TIMEOUT_S, Watchdog } from './watchdog.ts';

let client: WorkerClient | undefined;
let hasResponded = false;
let watchdog: Watchdog | undefined;
/** The reject callbacks of all pending calls. */
const pending = new Set<(error: Error) => void>();

let runs = 0;
/** Returns the ID by which the worker knows a new run of a figure. */
export const nextRunId = (): number => ++runs;

/** Terminates the worker and rejects all pending calls. The next call starts a new worker. */
function abort(message: string): void {
	client?.worker.giveUp?.();
	client?.close();
	client = undefined;
	hasResponded = false;
	for (const reject of pending) reject(new Error(message));
}

/** Calls the figure worker. If the worker can't be created, this rejects instead of throwing. */
export const callFigures: Caller<Figures> = (name, ...args) =>
	new Promise((resolve) => resolve(callWorker(name, ...args)));

const callWorker: Caller<Figures> = (name, ...args) => {
	const { figures } = (client ??= startWorker((message) => {
		hasResponded = true;
		watchdog?.handleMessage(message);
	}, abort));
	watchdog ??= new Watchdog({
		ping: () => client?.send({ type: 'ping' }),
		// Don't time out while the worker is still loading or the page is hidden, when browsers may throttle it.
		isExpected: () => hasResponded && !document.hidden,
		onPulse: () => {},
		onHang: () => abort(`The simulation hasn't responded for ${HANG_TIMEOUT_S} seconds.`)
	});
	if (!hasResponded) client.send({ type: 'ping' });
	let fail: (error: Error) => void;
	const failure = new Promise<never>((_, reject) => pending.add((fail = reject)));
	return Promise.race([figures(name, ...args), failure]).finally(() => {
		pending.delete(fail);
		if (pending.size > 0) return;
		watchdog?.stop();
		watchdog = undefined;
	});
};
