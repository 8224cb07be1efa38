import { LazyModule } from '../../../sim/late.ts';
import type * as code from './control-services.ts';

/** The code that validates and changes services. It's loaded lazily, because forming a swarm doesn't need it. */
export const serviceControl = new LazyModule<typeof code>("the swarm's services");
