import type { LazyModule } from '../../sim/lazy.ts';
import type { Process } from '../../sim/process.ts';
import type { ContainerProgram, ContainerSys } from './program.ts';

/** Creates a program whose code is loaded when a container first runs it. */
export function lazyProgram<Part extends object>(
	head: Omit<ContainerProgram, 'main'>,
	module: LazyModule<Part>,
	main: (module: Part, sys: ContainerSys) => Process<number>
): ContainerProgram {
	return {
		...head,
		*main(sys) {
			return yield* main(yield* module.load(), sys);
		}
	};
}
