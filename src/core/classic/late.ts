import { Late } from '../sim/late.ts';
import type * as Software from './software.ts';

/** Only worlds that have the standalone Swarm or a discovery service need it. */
export const classicSoftware = new Late<typeof Software>('the standalone Swarm');
