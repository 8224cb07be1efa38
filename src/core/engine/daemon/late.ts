import { LazyModule } from '../../sim/lazy.ts';
import type * as code from '../container-code.ts';
import type { createDaemonApi } from './api.ts';

/** What answers a daemon's requests. A machine can boot without it. */
export const daemonApi = new LazyModule<{ createDaemonApi: typeof createDaemonApi }>("Docker's API");

/**
 * All that pulls images and runs containers. A swarm can form without it. Tasks, and the routes that aren't about the swarm, wait for
 * it, so it's there wherever there's a container.
 */
export const containerCode = new LazyModule<typeof code>("Docker's containers");
