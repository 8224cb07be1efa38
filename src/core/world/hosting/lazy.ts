import { LazyModule } from '../../sim/late.ts';
import type * as Code from './hosted-net.ts';

export const hostingCode = new LazyModule<typeof Code>('the networks of rented servers');
