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

/** Runs a function from worker/tools/tools.ts in a temporary worker. */
export const useTool: Caller<Tools> = (name, ...args) =>
	new Promise((resolve, reject) => {
		const worker = startWorker(
			() => {},
			(message) => reject(new Error(message))
		);
		worker
			.use(name, ...args)
			.then(resolve, reject)
			.finally(() => worker.close());
	});
