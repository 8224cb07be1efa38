import { LazyModule } from '../../sim/late.ts';
import type * as Code from './jq.ts';

export const jqModule = new LazyModule<typeof Code>('jq');
