import { expose, type Endpoint } from 'comlink';
import { withRetry } from '../../ui/loading/retry.ts';
import { Driver } from './driver.ts';
import type { Figures } from './figures.ts';
import { scheduleTimeout } from './host.ts';
import { loadWorldFactory } from './world-factory.ts';
import { FIRST_COMMAND, loadModules } from './lazy.ts';
import type { Ping, ToWorker, WorkerApi } from './protocol.ts';
import { shareSimulations } from './shared-worker.ts';
import { Sender, type UseShortcut } from './channel.ts';

export function begin(isShared: boolean): void {
	// Preload the modules that every simulation needs. Errors are ignored, because a command that needs a module retries
	// the load.
	loadModules(FIRST_COMMAND).catch(() => {});
	if (isShared) shareSimulations(simulate);
	else simulate();
}

/**
 * Creates a driver and exposes the worker's API to a page.
 * @param endpoint the port that calls arrive on, by default the worker's global scope
 * @returns a function that closes the message channels, for use in a shared worker
 */
function simulate(endpoint?: Endpoint, after = scheduleTimeout): () => void {
	let sender: Sender | undefined;
	let stream: MessagePort | undefined;
	let figures: Figures | undefined;
	const driver = new Driver(loadWorldFactory, {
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
				else if (data.type === 'shortcut') sender?.setBroadcast(data.isOpen);
				else driver.receive(data);
			};
		},
		call: (name, args) => Reflect.apply(driver[name], driver, args) as unknown,
		async figures(name, args) {
			const code = await withRetry(() => import('./figures.ts'));
			figures ??= new code.Figures();
			return Reflect.apply(figures[name], figures, args) as unknown;
		},
		async use(name, args) {
			const { runTool } = await withRetry(() => import('./tools/tools.ts'));
			return runTool(name, args);
		}
	};
	expose(api, endpoint);
	return () => {
		sender?.setBroadcast(false);
		stream?.close();
	};
}
