import { transfer, wrap } from 'comlink';
import type { Figures } from '../worker/figures.ts';
import type { Call, Caller, FromWorker, Ping, ToWorker, WorkerApi } from '../worker/protocol.ts';
import { Receiver, type UseShortcut } from '../worker/channel.ts';
import type { MaybeShared } from './source.ts';
import { takeWorker } from './spare.ts';
import type { Tools } from '../worker/tools/tools.ts';

/** The page's connection to one worker. */
export interface WorkerClient {
	readonly call: Call;
	readonly use: Caller<Tools>;
	readonly figures: Caller<Figures>;
	readonly worker: MaybeShared;
	send(message: ToWorker | Ping): void;
	close(): void;
}

export function startWorker(
	onMessage: (message: FromWorker) => void,
	onFailure: (message: string) => void
): WorkerClient {
	const worker = takeWorker(onFailure);
	const api = wrap<WorkerApi>(worker);
	const { port1, port2 } = new MessageChannel();
	const name = `swarmlab ${crypto.getRandomValues(new Uint32Array(4)).join('-')}`;
	const receiver = new Receiver(port1, name, onMessage);
	const useShortcut = (isOpen: boolean): void => {
		receiver.setBroadcast(isOpen);
		port1.postMessage({ type: 'shortcut', isOpen } satisfies UseShortcut);
	};
	const leave = (): void => useShortcut(false);
	const comeBack = ({ persisted }: PageTransitionEvent): void => {
		if (persisted) useShortcut(true);
	};
	addEventListener('pagehide', leave);
	addEventListener('pageshow', comeBack);
	void api.connect(transfer(port2, [port2]), name);
	return {
		call: (name, ...args) => api.call(name, args) as never,
		use: (name, ...args) => api.use(name, args) as never,
		figures: (name, ...args) => api.figures(name, args) as never,
		worker: worker as MaybeShared,
		send: (message) => port1.postMessage(message),
		close() {
			removeEventListener('pagehide', leave);
			removeEventListener('pageshow', comeBack);
			receiver.setBroadcast(false);
			port1.close();
			worker.terminate();
		}
	};
}

/** How long a tool's worker waits for another tool, in ms. One that follows at once finds the simulation compiled. */
const LINGER_MS = 100;

interface ToolWorker {
	client: WorkerClient;
	failure: Promise<never>;
}

const idle = new Set<ToolWorker>();

function startToolWorker(): ToolWorker {
	let fail: (error: Error) => void;
	const failure = new Promise<never>((_, reject) => (fail = reject));
	const onFailure = (message: string): void => fail(new Error(message));
	return { client: startWorker(() => {}, onFailure), failure };
}

/** Runs a function from worker/tools/tools.ts in a temporary worker. */
export const useTool: Caller<Tools> = (name, ...args) =>
	new Promise((resolve, reject) => {
		const [worker = startToolWorker()] = idle;
		idle.delete(worker);
		const result = worker.client.use(name, ...args);
		// The worker is idle before the caller hears of the result, because the caller may use the next tool at once.
		Promise.race([result, worker.failure]).then(
			() => {
				// A copy, so that this timer can't close the worker during a later wait.
				const waiting = { ...worker };
				idle.add(waiting);
				setTimeout(() => idle.delete(waiting) && worker.client.close(), LINGER_MS);
				void result.then(resolve);
			},
			(error: Error) => {
				worker.client.close();
				reject(error);
			}
		);
	});
