import { expose, type Endpoint } from 'comlink';
import { measure } from '../../core/lesson/experiment/measure.ts';
import { exportSession } from '../../core/lesson/export/export-session.ts';
import { recordedLesson } from '../../core/lesson/record.ts';
import { World } from '../../core/world/world.ts';
import { Driver } from './driver.ts';
import { EXPERIMENTING, LOADER } from './files/catalog.ts';
import type { Loader } from './files/loader.ts';
import { ReadAhead } from './files/read-ahead.ts';
import type { Host } from './host.ts';
import { makersOf } from './makers.ts';
import type { ToWorker, WorkerApi } from './protocol.ts';
import { Sender, type UseShortcut } from './shortcut.ts';

/** The driver's timers. */
export const later: Host['after'] = (ms, run) => {
	const timer = setTimeout(run, ms);
	return () => clearTimeout(timer);
};

/** Calls that may set something off in the simulation. */
const COMMANDS: ReadonlySet<string> = new Set<keyof WorkerApi>(['run', 'browse', 'fault']);

/**
 * All that the worker does for a page: a driver, real time, and the ways to the page.
 * @param endpoint where the page calls it; by default, the worker is the page's own
 * @returns closes the other ways to the page, in a worker that others still need
 */
export function simulate(endpoint?: Endpoint, after = later): () => void {
	let sender: Sender | undefined;
	let stream: MessagePort | undefined;
	// Only the built worker has one.
	const loader = Reflect.get(globalThis, LOADER) as Loader | undefined;
	const ahead = new ReadAhead(loader);

	const driver = new Driver((start) => ahead.begin(start).then(() => makersOf(start)), {
		// Virtual time doesn't make up for the wait.
		clock: () => performance.now() - (loader?.blockedMs ?? 0),
		after,
		post: (message) => sender?.post(message),
		loadFailure: () => loader?.failure
	});

	function receive(message: ToWorker | UseShortcut): void {
		if (message.type === 'shortcut') sender?.use(message.isOpen);
		else if (message.type === 'ack') driver.receive(message);
		else ahead.inTurn(() => driver.receive(message), message.type === 'input' && /[\r\n\t]/.test(message.text));
	}

	const api: WorkerApi = {
		connect(port, shortcut) {
			stream = port;
			sender = new Sender(port, shortcut);
			port.onmessage = ({ data }: MessageEvent<ToWorker | UseShortcut>) => receive(data);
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
			await loader?.loadAhead(loader.catalog.needs[EXPERIMENTING]!.flat());
			return measure(id, parameter, run);
		},
		recordedLesson: (recording, language) => recordedLesson(recording, new World(recording), language),
		exported: (recording, form, titles) => exportSession(recording, (beginning) => new World(beginning), form, titles),
		hash: () => driver.hash(),
		moment: () => driver.moment()
	};

	const calls = Object.entries(api as unknown as Record<string, (...args: unknown[]) => unknown>).map(
		([name, call]) => [
			name,
			(...args: unknown[]) =>
				new Promise((resolve) =>
					ahead.inTurn(() => resolve(new Promise((result) => result(call(...args)))), COMMANDS.has(name))
				)
		]
	);
	expose(Object.fromEntries(calls), endpoint);
	return () => {
		sender?.use(false);
		stream?.close();
	};
}
