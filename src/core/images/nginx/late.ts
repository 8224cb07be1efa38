import { Late } from '../../sim/late.ts';
import type * as Code from './nginx-programs.ts';

export const nginxCode = new Late<typeof Code>('nginx');
