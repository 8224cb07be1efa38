import { LazyModule } from '../../sim/lazy.ts';
import type * as Code from './jq.ts';

export const jqModule = new LazyModule<typeof Code>('jq');
