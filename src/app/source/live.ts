import type { FromWorker } from '../worker/protocol.ts';
import { startWorker } from '../worker/client.ts';
import type { Source, SourceListener } from './source.ts';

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
	const { api } = client;
	return {
		listen(listener) {
			listeners.add(listener);
			return () => listeners.delete(listener);
		},
		start(start) {
			awaited.push('world');
			return api.start(start);
		},
		play: () => void api.play(),
		pause: () => void api.pause(),
		setSpeed: (speed) => void api.setSpeed(speed),
		stepEvent: () => void api.stepEvent(),
		input: (machine, text) => client.send({ type: 'input', machine, text }),
		resize: (machine, columns, rows) => client.send({ type: 'resize', machine, columns, rows }),
		acknowledge: (machine, length) => client.send({ type: 'ack', machine, length }),
		run: (machine, command) => api.run(machine, command),
		browse: (request) => api.browse(request),
		fault: (text) => api.fault(text),
		enterStep: (index) => void api.enterStep(index),
		look: (look) => api.look(look),
		async branch(at, staying) {
			const begun = new Promise<void>((resolve) => awaited.push(resolve));
			const [past] = await Promise.all([api.branch(at, staying), begun]);
			return past;
		},
		beside: (recording, at) => api.beside(recording, at),
		lastAct: () => api.lastAct(),
		recording: () => api.recording(),
		snapshot: () => api.snapshot(),
		hash: () => api.hash(),
		moment: () => api.moment(),
		close: () => client.close()
	};
}
