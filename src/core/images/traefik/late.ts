import { Late } from '../../sim/late.ts';
import type * as Code from './traefik-programs.ts';

export const traefikCode = new Late<typeof Code>('Traefik');
