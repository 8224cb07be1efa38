import { Late } from '../../sim/late.ts';
import type * as Code from './viewers.ts';

export const viewersModule = new Late<typeof Code>('ps, top and less');
