import { LazyModule } from '../../sim/lazy.ts';
import type * as Code from './build-command.ts';

export const buildPlugin = new LazyModule<typeof Code>('docker build');
