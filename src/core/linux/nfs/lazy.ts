import { LazyModule } from '../../sim/lazy.ts';
import type * as Code from './nfs-programs.ts';

export const nfsCode = new LazyModule<typeof Code>("NFS's programs");
