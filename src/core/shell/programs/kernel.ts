import type { Kernel, Sys } from '../../sim/sys.ts';
import { Failure } from './options.ts';

/** @throws Failure where there's only a shell */
export function kernelOf({ machine }: Sys): Kernel {
	if (!machine.kernel) throw new Failure('swarmlab does not simulate this command here', 1);
	return machine.kernel;
}
