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

/**
 * Runs the functions of worker/tools/tools.ts in a worker that ends when it's no longer in use. Starting a worker and
 * warming up its code take longer than most tools, so hold it between calls that follow each other.
 */
export class ToolWorker {
	private started: { client: WorkerClient; failed: Promise<never> } | undefined;
	private holds = 0;

	readonly use: Caller<Tools> = (name, ...args) => this.run((client) => client.use(name, ...args)) as never;

	/** Keeps the worker until the returned function is called. */
	hold(): () => void {
		this.holds++;
		return () => {
			if (--this.holds === 0) this.stop();
		};
	}

	private async run(call: (client: WorkerClient) => Promise<unknown>): Promise<unknown> {
		const release = this.hold();
		try {
			const { client, failed } = (this.started ??= this.start());
			return await Promise.race([call(client), failed]);
		} finally {
			release();
		}
	}

	private start(): NonNullable<ToolWorker['started']> {
		let fail: (error: Error) => void;
		const failed = new Promise<never>((_, reject) => (fail = reject));
		const client = startWorker(
			() => {},
			(message) => {
				this.stop();
				fail(new Error(message));
			}
		);
		return { client, failed };
	}

	private stop(): void {
		this.started?.client.close();
		this.started = undefined;
	}
}

/** Runs one tool in a worker of its own. */
export const useTool: Caller<Tools> = (name, ...args) => new ToolWorker().use(name, ...args);
