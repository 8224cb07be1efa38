import type { CallName, FromWorker, Stopped, ToWorker } from '../worker/protocol.ts';
import { startWorker } from './client.ts';
import { callOf, forwardCall, type Source, type SourceListener } from './source.ts';
import { HANG_TIMEOUT_S, Watchdog } from './watchdog.ts';

/** The results that calls resolve with after the worker has died. Calls that aren't listed here reject. */
const WITHOUT_WORKER: Partial<Record<CallName, unknown>> = {
	start: [],
	play: undefined,
	pause: undefined,
	setSpeed: undefined,
	setAttended: undefined,
	setSlowMotion: undefined,
	endBeat: undefined,
	stepEvent: undefined,
	enterStep: undefined
};

/**
 * Creates a source that runs the simulation in a worker. If the worker hangs or crashes, it's terminated, and the next
 * `start` creates a new one.
 */
export function createLiveSource(): Source {
	const listeners = new Set<SourceListener>();
	let timeoutS = HANG_TIMEOUT_S;
	const begin = (): WatchedWorker =>
		watchWorker(listeners, timeoutS, ({ cause }) => {
			// Double the timeout after each hang, in case the computer is just very slow.
			if (cause === 'hang') timeoutS *= 2;
		});
	let worker = begin();
	return {
		listen(listener) {
			listeners.add(listener);
			return () => listeners.delete(listener);
		},
		call: callOf((name, args) => {
			if (name === 'start' && worker.isLost()) {
				worker.close();
				worker = begin();
			}
			return worker.call(name, args);
		}),
		send: (message) => worker.send(message),
		close: () => worker.close()
	};
}

interface WatchedWorker {
	call(name: CallName, args: readonly unknown[]): Promise<unknown>;
	send(message: ToWorker): void;
	/** Returns true if the worker has been terminated or is stuck. */
	isLost(): boolean;
	close(): void;
}

function watchWorker(
	listeners: ReadonlySet<SourceListener>,
	timeoutS: number,
	onEnd: (stopped: Stopped) => void
): WatchedWorker {
	/**
	 * The `start` and `branch` calls that are waiting for their 'started' message. Earlier messages belong to the
	 * previous simulation, and are dropped for a `start` but delivered for a `branch`.
	 */
	const pendingStarts: ('world' | (() => void))[] = [];
	/** Callbacks that settle the pending calls if the worker dies. */
	const pendingCalls = new Set<() => void>();
	let hasResponded = false;
	let ended: Stopped | undefined;

	const client = startWorker(handleMessage, (message) => end(hasResponded ? 'error' : 'worker', message));
	const watchdog = new Watchdog(
		{
			ping: () => client.send({ type: 'ping' }),
			// Don't time out while the worker is still loading or the page is hidden, when browsers may throttle it.
			isExpected: () => (hasResponded || client.worker.giveUp !== undefined) && !document.hidden,
			onPulse: (pulse) => listeners.forEach((listener) => listener.pulse?.(pulse)),
			onHang() {
				if (client.worker.giveUp || pendingStarts.includes('world'))
					end('neighbour', 'Something else on this page had stopped the simulation. Try once more.');
				else end('hang', `The simulation hasn't responded for ${timeoutS} seconds.`);
			}
		},
		timeoutS
	);

	function handleMessage(message: FromWorker): void {
		hasResponded = true;
		watchdog.handleMessage(message);
		if (message.type === 'frame') watchdog.setResting(message.status.resting ?? false);
		if (message.type === 'started') {
			const begun = pendingStarts.shift();
			if (begun !== 'world') begun?.();
		} else if (!pendingStarts.includes('world')) emit(message);
	}

	function emit(message: FromWorker): void {
		for (const listener of listeners) {
			if (message.type === 'output') listener.output(message.machine, message.text);
			else if (message.type === 'frame')
				listener.frame(message.status, message.events, message.lesson, message.printed ?? []);
			else if (message.type === 'recorded') listener.recorded(message.first, message.inputs);
			else if (message.type === 'stopped') listener.stopped(message.stopped);
		}
	}

	function close(): void {
		if (watchdog.pulse === 'stuck') client.worker.giveUp?.();
		watchdog.stop();
		client.close();
	}

	function end(cause: Stopped['cause'], message: string): void {
		if (ended) return;
		ended = { at: 0, message, cause };
		close();
		onEnd(ended);
		for (const settle of pendingCalls) settle();
		emit({ type: 'stopped', stopped: ended });
	}

	async function callWorker(name: CallName, args: readonly unknown[]): Promise<unknown> {
		if (name === 'start') pendingStarts.push('world');
		const begun = name === 'branch' ? new Promise<void>((resolve) => pendingStarts.push(resolve)) : undefined;
		const response = await forwardCall(client, name, args);
		await begun;
		return response;
	}

	return {
		call: (name, args) =>
			new Promise((resolve, reject) => {
				const settle = (): void =>
					name in WITHOUT_WORKER ? resolve(WITHOUT_WORKER[name]) : reject(new Error(ended?.message));
				if (ended) return settle();
				pendingCalls.add(settle);
				callWorker(name, args)
					.then(resolve, reject)
					.finally(() => pendingCalls.delete(settle));
			}),
		send: (message) => client.send(message),
		isLost: () => ended !== undefined || watchdog.pulse === 'stuck',
		close
	};
}
