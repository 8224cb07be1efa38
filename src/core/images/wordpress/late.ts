import { Late } from '../../sim/late.ts';
import type * as Code from './wordpress-programs.ts';

export const wordpressCode = new Late<typeof Code>('WordPress');
