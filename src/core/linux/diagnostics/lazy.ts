import { LazyModule } from '../../sim/lazy.ts';
import type { Program } from '../../sim/sys.ts';
import type { KernelMachine } from '../kernel.ts';
import type * as Code from './diagnostics.ts';

export const diagnosticsModule = new LazyModule<typeof Code>("a machine's journal, processes and packets");

/** Creates the lazily loaded `tcpdump` program for a machine and its containers. */
export function tcpdumpOn(machine: KernelMachine): Program {
	return {
		name: 'tcpdump',
		*run(sys) {
			return yield* (yield* diagnosticsModule.load()).tcpdump(machine).run(sys);
		}
	};
}
