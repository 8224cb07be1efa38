import { Late } from '../../sim/late.ts';
import type * as Code from './compose.ts';

export const composePlugin = new Late<typeof Code>('Docker Compose');
