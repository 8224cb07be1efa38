import { Late } from '../../sim/late.ts';
import type * as Code from './more-tools.ts';

export const toolsModule = new Late<typeof Code>('more programs');
