import { Late } from '../../sim/late.ts';
import type * as Code from './outside.ts';

export const outsideCode = new Late<typeof Code>('the browser and the visitors');
