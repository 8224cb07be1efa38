import { Late } from '../../sim/late.ts';
import type { createDaemonApi } from './api.ts';

/** What answers a daemon's requests. A machine can boot without it. */
export const daemonApi = new Late<{ createDaemonApi: typeof createDaemonApi }>("Docker's API");
