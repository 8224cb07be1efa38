import { Late } from '../../sim/late.ts';
import type * as Code from './jq.ts';

export const jqModule = new Late<typeof Code>('jq');
