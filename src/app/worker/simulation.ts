import { expose, type Endpoint } from 'comlink';
import { World } from '../../core/world/world.ts';
import { Driver } from './driver.ts';
import type { Host } from './host.ts';
import { loadMakers } from './load-makers.ts';
import type { ToWorker, WorkerApi } from './protocol.ts';
import { Sender, type UseShortcut } from './shortcut.ts';

/** The driver's timers. */
export const later: Host['after'] = (ms, run) => {
	const timer = setTimeout(run, ms);
	return () => clearTimeout(timer);
};

/**
 * All that the worker does for a page: a driver, real time, and the ways to the page.
 * @param endpoint where the page calls it; by default, the worker is the page's own
 * @returns closes the other ways to the page, in a worker that others still need
 */
export function simulate(endpoint?: Endpoint, after = later): () => void {
	let sender: Sender | undefined;
	let stream: MessagePort | undefined;

	const driver = new Driver(loadMakers, {
		clock: () => performance.now(),
		after,
		post: (message) => sender?.post(message)
	});

	const api: WorkerApi = {
		connect(port, shortcut) {
			stream = port;
			sender = new Sender(port, shortcut);
			port.onmessage = ({ data }: MessageEvent<ToWorker | UseShortcut>) => {
				if (data.type === 'shortcut') sender?.use(data.isOpen);
				else driver.receive(data);
			};
		},
		start: (start) => driver.start(start),
		play: () => driver.play(),
		pause: () => driver.pause(),
		setSpeed: (speed) => driver.setSpeed(speed),
		stepEvent: () => driver.stepEvent(),
		run: (machine, command) => driver.run(machine, command),
		browse: (request) => driver.browse(request),
		fault: (text) => driver.fault(text),
		enterStep: (index) => driver.enterStep(index),
		look: (look) => driver.look(look),
		branch: (at, staying) => driver.branch(at, staying),
		beside: (recording, at) => driver.beside(recording, at),
		lastAct: () => driver.lastAct(),
		recording: () => driver.recording(),
		snapshot: () => driver.snapshot(),
		async measure(id, parameter, run) {
			const experiment = await import('../../core/lesson/experiment/measure.ts');
			return experiment.measure(id, parameter, run);
		},
		async recordedLesson(recording, language) {
			const lessons = await import('../../core/lesson/record.ts');
			return lessons.recordedLesson(recording, new World(recording), language);
		},
		async exported(recording, form, titles) {
			const exports = await import('../../core/lesson/export/export-session.ts');
			return exports.exportSession(recording, (beginning) => new World(beginning), form, titles);
		},
		hash: () => driver.hash(),
		moment: () => driver.moment()
	};

	expose(api, endpoint);
	return () => {
		sender?.use(false);
		stream?.close();
	};
}
