import { Late } from '../../sim/late.ts';
import type * as Code from './registry-programs.ts';

export const registryCode = new Late<typeof Code>('the registry');
