import { Late } from '../../sim/late.ts';
import type * as Code from './voting-programs.ts';

export const votingCode = new Late<typeof Code>('the voting app');
