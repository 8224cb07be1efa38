import { Late } from '../../../sim/late.ts';
import type * as Code from './jq.ts';

export const jqCode = new Late<typeof Code>('jq');
