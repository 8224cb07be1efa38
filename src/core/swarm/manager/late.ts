import { Late } from '../../sim/late.ts';
import type * as code from './control-services.ts';

/** Checks and changes services. A swarm can form without it. */
export const serviceControl = new Late<typeof code>("the swarm's services");
