import { LessonRunner } from '../../core/lesson/runner.ts';
import { createWorld } from './create-world.ts';
import type { Start } from './protocol.ts';
import type { Makers } from './world-face.ts';

/** Makes the worlds of this start, and what follows its lesson where there is one. */
export function makersOf({ recording, lesson }: Start): Makers {
	return {
		world: (other = recording) => createWorld(other),
		lesson: (world, onChange) => lesson && new LessonRunner(world.sim, lesson, world.view, onChange)
	};
}
