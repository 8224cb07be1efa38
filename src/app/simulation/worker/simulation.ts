import { expose, type Endpoint } from 'comlink';
import { retried } from '../../ui/loading/retried.ts';
import { Driver } from './driver.ts';
import type { Figures } from './figures.ts';
import { later } from './host.ts';
import { makersOf } from './makers.ts';
import { FIRST_COMMAND, loadParts } from './parts.ts';
import type { Ping, ToWorker, WorkerApi } from './protocol.ts';
import { shareSimulations } from './shared.ts';
import { Sender, type UseShortcut } from './shortcut.ts';

export function begin(isShared: boolean): void {
	// Preload the modules that every simulation needs. Errors are ignored, because a command that needs a module retries
	// the load.
	loadParts(FIRST_COMMAND).catch(() => {});
	if (isShared) shareSimulations(simulate);
	else simulate();
}

/**
 * Creates a driver and exposes the worker's API to a page.
 * @param endpoint the port that calls arrive on, by default the worker's global scope
 * @returns a function that closes the message channels, for use in a shared worker
 */
function simulate(endpoint?: Endpoint, after = later): () => void {
	let sender: Sender | undefined;
	let stream: MessagePort | undefined;
	let figures: Figures | undefined;
	const driver = new Driver(makersOf, {
		clock: () => performance.now(),
		after,
		post: (message) => sender?.post(message),
		isSmallDevice:
			/Mobi|Android/.test(navigator.userAgent) || ((navigator as { deviceMemory?: number }).deviceMemory ?? 8) < 4
	});

	const api: WorkerApi = {
		connect(port, shortcut) {
			stream = port;
			sender = new Sender(port, shortcut);
			port.onmessage = ({ data }: MessageEvent<ToWorker | UseShortcut | Ping>) => {
				if (data.type === 'ping') sender?.post({ type: 'pong' });
				else if (data.type === 'shortcut') sender?.use(data.isOpen);
				else driver.receive(data);
			};
		},
		call: (name, given) => Reflect.apply(driver[name], driver, given) as unknown,
		async figures(name, given) {
			const code = await retried(() => import('./figures.ts'));
			figures ??= new code.Figures();
			return Reflect.apply(figures[name], figures, given) as unknown;
		},
		async use(name, given) {
			const { runTool } = await retried(() => import('./tools.ts'));
			return runTool(name, given);
		}
	};
	expose(api, endpoint);
	return () => {
		sender?.use(false);
		stream?.close();
	};
}
