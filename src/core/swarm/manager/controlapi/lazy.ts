import { LazyModule } from '../../../sim/lazy.ts';
import type * as code from './control-services.ts';

/** The code that validates and changes services. It's loaded lazily, because forming a swarm doesn't need it. */
export const serviceControl = new LazyModule<typeof code>("the swarm's services");
