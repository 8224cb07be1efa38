import { LazyModule } from '../../sim/lazy.ts';
import type * as Code from './builder.ts';

export const builder = new LazyModule<typeof Code>('the builder');
