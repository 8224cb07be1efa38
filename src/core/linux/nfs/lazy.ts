import { Late } from '../../sim/late.ts';
import type * as Code from './nfs-programs.ts';

export const nfsCode = new Late<typeof Code>("NFS's programs");
