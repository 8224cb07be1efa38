import { LazyModule } from '../sim/lazy.ts';
import type * as Software from './software.ts';

/** Loaded only if the cluster uses standalone Swarm or a discovery service. */
export const classicSoftware = new LazyModule<typeof Software>('the standalone Swarm');
