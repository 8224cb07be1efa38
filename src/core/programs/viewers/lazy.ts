import { LazyModule } from '../../sim/lazy.ts';
import type * as Code from './viewers.ts';

export const viewersModule = new LazyModule<typeof Code>('ps, top and less');
