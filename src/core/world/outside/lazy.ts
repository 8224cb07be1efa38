import { LazyModule } from '../../sim/lazy.ts';
import type * as Code from './outside.ts';

export const outsideModule = new LazyModule<typeof Code>('the browser and the visitors');
