import type { LazyModule } from '../../sim/lazy.ts';
import type { Process } from '../../sim/process.ts';
import type { ContainerProgram, ContainerWorld } from './program.ts';

/** A program whose code is only loaded when a container runs it. */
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
