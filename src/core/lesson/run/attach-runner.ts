import type { Files } from '../../sim/fs/files.ts';
import type { World } from '../../world/world.ts';
import { watchFiles } from '../files/file-watch.ts';
import { LostFiles } from '../guide/lost-files.ts';
import { trackKeptObjects } from '../incident/keep-tracker.ts';
import type { Lesson } from '../lesson-types.ts';
import { LessonRunner } from './runner.ts';

/** Attaches a lesson runner to a world. Call this before applying any inputs. */
export function attachRunner(world: World, lesson: Lesson): LessonRunner {
	const filesOf = (machine: string): Files => world.machine(machine).files;
	const files = watchFiles(lesson, world, filesOf);
	const runner = new LessonRunner(
		world.sim,
		lesson,
		world.view,
		undefined,
		(order) => world.sendVisitors(order),
		files
	);
	runner.lostFiles = new LostFiles(world, lesson, filesOf);
	world.onStep((id) => runner.follow(id));
	trackKeptObjects(world, runner);
	return runner;
}
