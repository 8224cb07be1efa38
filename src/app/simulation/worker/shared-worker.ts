/**
 * Runs the simulations of several embedded labs in one SharedWorker (see embed/share-worker.ts). They can share it
 * because each driver yields every few milliseconds, and `core` shares no state between worlds.
 */
import { scheduleTimeout, type Host } from './host.ts';

/** Starts a simulation for a lab, and returns a function that closes its message channels. */
type Simulate = (endpoint: MessagePort, after: Host['after']) => () => void;

/** Lab → worker. */
export type ToShared =
	/**
	 * Registers a lab, and transfers the port for its calls. The lab holds the Web Lock named `lock` for as long as it
	 * exists.
	 */
	{ type: 'lab'; lock: string } | { type: 'end' };

/** Worker → lab. */
export type FromShared =
	| { type: 'ready' }
	/** This lab's simulation threw an exception. Other labs aren't affected. */
	| { type: 'failed'; message: string };

/** How often to check for labs that disappeared without sending 'end', for example because their page crashed. */
const SWEEP_MS = 30_000;

/** The cleanup function of each lab's simulation, keyed by the lab's lock name. */
const labs = new Map<string, () => void>();

function end(lock: string): void {
	labs.get(lock)?.();
	labs.delete(lock);
}

async function sweep(): Promise<void> {
	// Only check the labs that are connected now. The query below may miss a newer lab's lock, and we'd end that lab.
	const locks = [...labs.keys()];
	if (locks.length === 0) return;
	// Poll the locks, because waiting on them would exclude the page from the back/forward cache.
	const { held = [] } = await navigator.locks.query();
	const alive = new Set(held.map(({ name }) => name));
	for (const lock of locks) if (!alive.has(lock)) end(lock);
}

export function shareSimulations(simulate: Simulate): void {
	setInterval(() => void sweep(), SWEEP_MS);
	addEventListener('connect', (event) => {
		const [port] = (event as MessageEvent).ports;
		if (port) acceptConnection(port, simulate);
	});
}

function acceptConnection(port: MessagePort, simulate: Simulate): void {
	const post = (message: FromShared): void => port.postMessage(message);
	const fail = (error: unknown): void => post({ type: 'failed', message: String(error) });
	let own = '';
	port.onmessage = ({ data, ports: [endpoint] }: MessageEvent<ToShared>) => {
		if (data.type === 'end') end(own);
		else if (endpoint) {
			own = data.lock;
			labs.set(own, begin(simulate, endpoint, fail));
		}
	};
	post({ type: 'ready' });
}

/** Starts a simulation, and returns a function that stops it and cancels all its timers. */
function begin(simulate: Simulate, endpoint: MessagePort, fail: (error: unknown) => void): () => void {
	const timers = new Set<() => void>();
	let isOver = false;
	const close = simulate(endpoint, (ms, run) => {
		if (isOver) return () => {};
		const cancel = scheduleTimeout(ms, () => {
			timers.delete(cancel);
			try {
				run();
			} catch (error) {
				fail(error);
			}
		});
		timers.add(cancel);
		return () => {
			timers.delete(cancel);
			cancel();
		};
	});
	return () => {
		isOver = true;
		for (const cancel of timers) cancel();
		close();
		endpoint.close();
	};
}
