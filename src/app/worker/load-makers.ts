import { createWorld } from './create-world.ts';
import type { Start } from './protocol.ts';
import type { Makers } from './world-face.ts';

/** What this start needs: its world, and what follows a lesson where there is one. */
export async function loadMakers({ recording, lesson }: Start): Promise<Makers> {
	const runner = lesson && (await import('../../core/lesson/runner.ts'));
	return {
		world: (other = recording) => createWorld(other),
		lesson: (world, onChange) =>
			runner && lesson ? new runner.LessonRunner(world.sim, lesson, world.view, onChange) : undefined
	};
}
