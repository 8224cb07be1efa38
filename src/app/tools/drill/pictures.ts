import type { Run } from '../../../core/drill/report.ts';
import type { AppViewModel } from '../../../core/view/app/app.ts';
import type { RolloutViewModel } from '../../../core/view/rollout/rollout.ts';
import { ToolWorker } from '../../simulation/worker-client/client.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';

export const PICTURE = new Lazy(() => import('./Picture.svelte'));

/** Replays the test runs for all of the report's diagrams. */
const worker = new ToolWorker();

export const appOf = (deployment: Run, stackText: string): Promise<AppViewModel> =>
	worker.use('appPicture', deployment, stackText);

export const rolloutOf = (run: Run, service: string, stackText: string): Promise<RolloutViewModel> =>
	worker.use('rolloutPicture', run, service, stackText);
