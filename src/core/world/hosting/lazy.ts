import { Late } from '../../sim/late.ts';
import type * as Code from './hosted-net.ts';

export const hostingCode = new Late<typeof Code>('the networks of rented servers');
