import { LazyModule } from '../../sim/lazy.ts';
import type * as code from '../container-code.ts';
import type { createDaemonApi } from './api.ts';

/** The lazy module that handles API requests. A machine can boot before it's loaded. */
export const daemonApi = new LazyModule<{ createDaemonApi: typeof createDaemonApi }>("Docker's API");

/**
 * The lazy module that pulls images and runs containers. Tasks and non-swarm API routes load it first, so it's always
 * available once a container exists.
 */
export const containerModule = new LazyModule<typeof code>("Docker's containers");
