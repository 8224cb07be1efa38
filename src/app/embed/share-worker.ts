import type { MaybeShared } from '../simulation/worker-client/source.ts';
import type { FromShared, ToShared } from '../simulation/worker/shared-worker.ts';

/** How long to wait for the shared worker's `ready` message, in real ms. */
const HANDSHAKE_TIMEOUT_MS = 10_000;

/** A message port to one simulation, extended so that the page can use it like a dedicated `Worker`. */
interface WorkerProxy extends MessagePort, MaybeShared {
	onerror: ((event: { message: string }) => void) | null;
	terminate(): void;
}

/**
 * Signalled by a DOM event instead of a variable, because the frame's first script bundles its own copy of this module.
 */
const STOP_SHARING = 'swarmlab:stop-sharing';

/** Makes this frame use dedicated workers from now on, so that its long tasks don't block the other labs. */
export function stopSharing(): void {
	window.dispatchEvent(new Event(STOP_SHARING));
}

/**
 * Replaces `window.Worker`, so that all labs on the host page run in one SharedWorker. Falls back to a dedicated worker
 * if the shared worker is unavailable or has failed.
 * @param page an ID that distinguishes the host page from other open pages
 */
export function shareWorker(page: string): void {
	const NativeWorker = window.Worker;
	let isLost = false;
	window.addEventListener(STOP_SHARING, () => (isLost = true));

	function begin(url: string | URL, options: WorkerOptions = {}): WorkerProxy {
		// The channel buffers messages until it's connected to the shared or a dedicated worker.
		const { port1, port2 } = new MessageChannel();
		const lab: WorkerProxy = Object.assign(port1, { onerror: null, terminate: () => {} });

		const useDedicatedWorker = (): void => {
			const own = new NativeWorker(url, options);
			own.onerror = (event) => lab.onerror?.(event);
			own.onmessage = ({ data, ports }) => port2.postMessage(data, [...ports]);
			port2.onmessage = ({ data, ports }) => own.postMessage(data, [...ports]);
			lab.terminate = () => own.terminate();
		};
		if (isLost) {
			useDedicatedWorker();
			return lab;
		}

		let shared: SharedWorker;
		try {
			shared = new SharedWorker(url, { ...options, name: `${options.name} ${page}` });
		} catch {
			// SharedWorker is unsupported, or blocked in cross-site frames.
			useDedicatedWorker();
			return lab;
		}
		const controlPort = shared.port;
		const post = (message: ToShared, ports: Transferable[] = []): void => controlPort.postMessage(message, ports);
		let isOver = false;
		let release = (): void => {};
		const leave = (): void => {
			isOver = true;
			clearTimeout(timer);
			post({ type: 'end' });
			controlPort.close();
			release();
		};
		const abandon = (): void => {
			if (isOver) return;
			leave();
			isLost = true;
			// Only fall back if the port hasn't been transferred yet. After that, the caller of `giveUp` starts a new worker.
			if (!lab.giveUp) useDedicatedWorker();
		};
		const enter = (): void => {
			const lock = `swarmlab ${crypto.randomUUID()}`;
			navigator.locks
				.request(lock, () => {
					if (isOver) return;
					lab.giveUp = abandon;
					post({ type: 'lab', lock }, [port2]);
					return new Promise<void>((resolve) => (release = resolve));
				})
				.catch(abandon);
		};
		const timer = setTimeout(abandon, HANDSHAKE_TIMEOUT_MS);
		shared.onerror = abandon;
		lab.terminate = leave;
		controlPort.onmessage = ({ data }: MessageEvent<FromShared>) => {
			if (data.type === 'failed') lab.onerror?.(data);
			else if (data.type === 'ready') {
				clearTimeout(timer);
				enter();
			}
		};
		window.addEventListener('pagehide', ({ persisted }) => {
			if (!persisted) leave();
		});
		return lab;
	}

	window.Worker = function (url: string | URL, options?: WorkerOptions) {
		return begin(url, options);
	} as unknown as typeof Worker;
}
