import type { MaybeShared } from '../simulation/worker-client/source.ts';
import type { FromShared, ToShared } from '../simulation/worker/shared-worker.ts';

/** Real milliseconds for the shared worker's first word. */
const GREETING_MS = 10_000;

/** What the page takes for a worker of its own: one end of a channel to its simulation. */
interface Lab extends MessagePort, MaybeShared {
	onerror: ((event: { message: string }) => void) | null;
	terminate(): void;
}

/** An event, because the frame's first script has a copy of this module. */
const STOP_SHARING = 'swarmlab:stop-sharing';

/** Workers that this frame starts from now on are its own. That's for long tasks, which would hold up the other labs. */
export function stopSharing(): void {
	window.dispatchEvent(new Event(STOP_SHARING));
}

/**
 * From now on, whoever starts a worker in this frame gets a part of the one that all labs of the page share (simulation/worker/shared-worker.ts).
 * If that isn't possible, or the shared one has been lost, it's a worker of its own.
 * @param page tells this page from others that are open
 */
export function shareWorker(page: string): void {
	const Own = window.Worker;
	let isLost = false;
	window.addEventListener(STOP_SHARING, () => (isLost = true));

	function begin(url: string | URL, options: WorkerOptions = {}): Lab {
		// It's answered by either worker, and keeps what's sent until then.
		const { port1, port2 } = new MessageChannel();
		const lab: Lab = Object.assign(port1, { onerror: null, terminate: () => {} });

		const goAlone = (): void => {
			const own = new Own(url, options);
			own.onerror = (event) => lab.onerror?.(event);
			own.onmessage = ({ data, ports }) => port2.postMessage(data, [...ports]);
			port2.onmessage = ({ data, ports }) => own.postMessage(data, [...ports]);
			lab.terminate = () => own.terminate();
		};
		if (isLost) {
			goAlone();
			return lab;
		}

		let shared: SharedWorker;
		try {
			shared = new SharedWorker(url, { ...options, name: `${options.name} ${page}` });
		} catch {
			// The browser doesn't have it, or forbids it to frames from other sites.
			goAlone();
			return lab;
		}
		const line = shared.port;
		const post = (message: ToShared, ports: Transferable[] = []): void => line.postMessage(message, ports);
		let isOver = false;
		let release = (): void => {};
		const leave = (): void => {
			isOver = true;
			clearTimeout(timer);
			post({ type: 'end' });
			line.close();
			release();
		};
		const lose = (): void => {
			if (isOver) return;
			leave();
			isLost = true;
			// Once it's in the shared worker, whoever gives that up starts another one.
			if (!lab.giveUp) goAlone();
		};
		const enter = (): void => {
			const lock = `swarmlab ${crypto.randomUUID()}`;
			navigator.locks
				.request(lock, () => {
					if (isOver) return;
					lab.giveUp = lose;
					post({ type: 'lab', lock }, [port2]);
					return new Promise<void>((resolve) => (release = resolve));
				})
				.catch(lose);
		};
		const timer = setTimeout(lose, GREETING_MS);
		shared.onerror = lose;
		lab.terminate = leave;
		line.onmessage = ({ data }: MessageEvent<FromShared>) => {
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
