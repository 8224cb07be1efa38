import type { FromShared, ToShared } from '../worker/shared.ts';

/** Real milliseconds for the shared worker's first word. */
const GREETING_MS = 10_000;
/** The same between two questions whether it still answers. */
const PULSE_MS = 3000;
/** After so many questions without an answer, the worker counts as lost. A computer that slept asks only once. */
const MOST_UNANSWERED = 3;
/** What the page hears when the worker is lost. */
export const LOST = 'The worker that the labs of this page share has stopped answering.';

/** What the page takes for a worker of its own: one end of a channel to its simulation. */
interface Lab extends MessagePort {
	onerror: ((event: { message: string }) => void) | null;
	terminate(): void;
}

/**
 * From now on, whoever starts a worker in this frame gets a part of the one that all labs of the page share (worker/shared.ts).
 * If that isn't possible, or the shared one has been lost, it's a worker of its own.
 * @param page tells this page from others that are open
 */
export function shareWorker(page: string): void {
	const Own = window.Worker;
	let isLost = false;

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
		let isIn = false;
		let isOver = false;
		let unanswered = 0;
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
			if (isIn) lab.onerror?.({ message: LOST });
			else goAlone();
		};
		const enter = (): void => {
			const lock = `swarmlab ${crypto.randomUUID()}`;
			navigator.locks
				.request(lock, () => {
					if (isOver) return;
					isIn = true;
					post({ type: 'lab', lock }, [port2]);
					return new Promise<void>((resolve) => (release = resolve));
				})
				.catch(lose);
		};
		const ask = (): void => {
			if (unanswered++ < MOST_UNANSWERED) post({ type: 'ping' });
			else lose();
		};
		let timer = setTimeout(lose, GREETING_MS);
		shared.onerror = lose;
		lab.terminate = leave;
		line.onmessage = ({ data }: MessageEvent<FromShared>) => {
			unanswered = 0;
			if (data.type === 'failed') lab.onerror?.(data);
			else if (data.type === 'ready') {
				clearTimeout(timer);
				timer = setInterval(ask, PULSE_MS);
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
