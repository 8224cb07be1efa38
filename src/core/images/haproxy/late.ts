import { Late } from '../../sim/late.ts';
import type * as Code from './haproxy-programs.ts';

export const haproxyCode = new Late<typeof Code>('HAProxy');
