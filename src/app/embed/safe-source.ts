import { createLiveSource } from '../source/live.ts';
import { callOf, passOn, type Source, type SourceListener } from '../source/source.ts';
import { LOST } from './one-worker.ts';

/**
 * A cluster in the worker that the labs of a page share. If another lab brings that worker to a halt, this one goes on in a
 * worker of its own.
 * @param onLost starts the cluster again. It isn't called during a start, because that is retried anyway.
 */
export function createSafeSource(onLost: () => void): Source {
	const listeners = new Set<SourceListener>();
	let isStarting = false;
	let lost = createLoss();
	let inner = begin();

	function begin(): Source {
		const source = createLiveSource();
		source.listen({
			frame(...given) {
				for (const listener of listeners) listener.frame(...given);
			},
			recorded(...given) {
				for (const listener of listeners) listener.recorded(...given);
			},
			output(...given) {
				for (const listener of listeners) listener.output(...given);
			},
			stopped(stopped) {
				if (stopped.message === LOST) goOn();
				else for (const listener of listeners) listener.stopped(stopped);
			}
		});
		return source;
	}

	function goOn(): void {
		const { tell } = lost;
		inner.close();
		inner = begin();
		lost = createLoss();
		tell(new Error('Another lab on this page had stopped the simulation. It has started again, so try once more.'));
		if (!isStarting) onLost();
	}

	async function start(given: readonly unknown[]): Promise<unknown> {
		isStarting = true;
		for (;;) {
			const machines = await Promise.race([passOn(inner, 'start', given), lost.loss.catch(() => undefined)]);
			if (!machines) continue;
			isStarting = false;
			return machines;
		}
	}

	return {
		listen(listener) {
			listeners.add(listener);
			return () => listeners.delete(listener);
		},
		call: callOf((name, given) =>
			name === 'start' ? start(given) : Promise.race([passOn(inner, name, given), lost.loss])
		),
		send: (message) => inner.send(message),
		close: () => inner.close()
	};
}

/** Rejected when the worker is lost, for everybody who waits for its answer. */
function createLoss(): { loss: Promise<never>; tell: (error: Error) => void } {
	let tell = (_: Error): void => {};
	const loss = new Promise<never>((_, reject) => (tell = reject));
	loss.catch(() => {});
	return { loss, tell };
}
