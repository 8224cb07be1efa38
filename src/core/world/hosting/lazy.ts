import { LazyModule } from '../../sim/lazy.ts';
import type * as Code from './hosted-net.ts';

export const hostingModule = new LazyModule<typeof Code>('the networks of rented servers');
