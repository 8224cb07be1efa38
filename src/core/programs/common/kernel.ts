import type { Kernel, Sys } from '../../sim/sys.ts';
import { Failure } from './options.ts';

/**
 * Returns the machine's kernel interface.
 * @throws Failure if the machine doesn't provide one.
 */
export function kernelOf({ machine }: Sys): Kernel {
	if (!machine.kernel) throw new Failure('swarmlab does not simulate this command here', 1);
	return machine.kernel;
}
