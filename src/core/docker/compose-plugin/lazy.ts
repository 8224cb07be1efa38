import { LazyModule } from '../../sim/lazy.ts';
import type * as Code from './compose.ts';

export const composePlugin = new LazyModule<typeof Code>('Docker Compose');
