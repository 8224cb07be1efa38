import type { Run } from '../../../core/drill/report.ts';
import type { AppViewModel } from '../../../core/view/app/app.ts';
import type { RolloutViewModel } from '../../../core/view/rollout/rollout.ts';
import { startWorker, type WorkerClient } from '../../simulation/worker-client/client.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';

export const PICTURE = new Lazy(() => import('./Picture.svelte'));

/** The worker that replays test runs for all of the report's diagrams. It's closed when no requests are pending. */
let shared: { client: WorkerClient; failed: Promise<never>; users: number } | undefined;

async function inWorker<View>(request: (client: WorkerClient) => Promise<View>): Promise<View> {
	if (!shared) {
		let fail: (message: string) => void;
		const failed = new Promise<never>((_, reject) => (fail = (message) => reject(new Error(message))));
		shared = { client: startWorker(() => {}, fail!), failed, users: 0 };
	}
	const own = shared;
	own.users++;
	try {
		return await Promise.race([request(own.client), own.failed]);
	} finally {
		if (--own.users === 0) {
			own.client.close();
			shared = undefined;
		}
	}
}

export const appOf = (deployment: Run, stackText: string): Promise<AppViewModel> =>
	inWorker((client) => client.use('appPicture', deployment, stackText));

export const rolloutOf = (run: Run, service: string, stackText: string): Promise<RolloutViewModel> =>
	inWorker((client) => client.use('rolloutPicture', run, service, stackText));
