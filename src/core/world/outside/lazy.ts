import { LazyModule } from '../../sim/late.ts';
import type * as Code from './outside.ts';

export const outsideCode = new LazyModule<typeof Code>('the browser and the visitors');
