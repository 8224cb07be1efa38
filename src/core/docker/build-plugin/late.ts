import { Late } from '../../sim/late.ts';
import type * as Code from './build-command.ts';

export const buildPlugin = new Late<typeof Code>('docker build');
