import type { LazyModule } from '../../sim/lazy.ts';
import type { Process } from '../../sim/process.ts';
import type { ContainerProgram, ContainerWorld } from './program.ts';

/** Creates a program whose code is loaded when a container first runs it. */
export function lateProgram<Part extends object>(
	head: Omit<ContainerProgram, 'main'>,
	part: LazyModule<Part>,
	main: (part: Part, world: ContainerWorld) => Process<number>
): ContainerProgram {
	return {
		...head,
		*main(world) {
			return yield* main(yield* part.load(), world);
		}
	};
}
