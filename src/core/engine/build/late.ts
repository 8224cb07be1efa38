import { Late } from '../../sim/late.ts';
import type * as Code from './builder.ts';

export const builder = new Late<typeof Code>('the builder');
