import type { FromWorker } from '../worker/protocol.ts';
import { startWorker } from './client.ts';
import { callOf, passOn, type Source, type SourceListener } from './source.ts';

/** A world that runs now, in a worker of its own. */
export function createLiveSource(): Source {
	const listeners = new Set<SourceListener>();
	/**
	 * Worlds and branches that were asked for and haven't begun: until then, all that comes is of the one before. A branch
	 * needs that, because it goes on from there.
	 */
	const awaited: ('world' | (() => void))[] = [];
	const hear = (message: FromWorker): void => {
		if (message.type === 'started') {
			const begun = awaited.shift();
			if (begun !== 'world') begun?.();
		} else if (!awaited.includes('world')) tell(message);
	};
	const tell = (message: Exclude<FromWorker, { type: 'started' }>): void => {
		for (const listener of listeners) {
			if (message.type === 'output') listener.output(message.machine, message.text);
			else if (message.type === 'frame')
				listener.frame(message.status, message.events, message.lesson, message.printed ?? []);
			else if (message.type === 'recorded') listener.recorded(message.first, message.inputs);
			else listener.stopped(message.stopped);
		}
	};
	const client = startWorker(hear, (message) =>
		tell({ type: 'stopped', stopped: { at: 0, message, recording: undefined } })
	);
	return {
		listen(listener) {
			listeners.add(listener);
			return () => listeners.delete(listener);
		},
		call: callOf(async (name, given) => {
			if (name === 'start') awaited.push('world');
			const begun = name === 'branch' ? new Promise<void>((resolve) => awaited.push(resolve)) : undefined;
			const answer = await passOn(client, name, given);
			await begun;
			return answer;
		}),
		send: (message) => client.send(message),
		close: () => client.close()
	};
}
