import { LazyModule } from '../../sim/lazy.ts';
import type * as Code from './nfs-programs.ts';

export const nfsModule = new LazyModule<typeof Code>("NFS's programs");
