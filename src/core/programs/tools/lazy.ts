import { LazyModule } from '../../sim/lazy.ts';
import type * as Code from './more-tools.ts';

export const toolsModule = new LazyModule<typeof Code>('more programs');
