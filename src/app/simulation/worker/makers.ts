import { LessonRunner } from '../../../core/lesson/run/runner.ts';
import { retried } from '../../ui/loading/retried.ts';
import { createWorld } from './create-world.ts';
import { loadPart, loadParts, partsOf } from './parts.ts';
import type { Start } from './protocol.ts';
import type { Makers, WorldFace } from './world-face.ts';

/** How long to wait for the learner's first command before loading the remaining modules anyway, in real ms. */
const UNUSED_MS = 3000;

/** Loads the modules that a simulation needs to start, and returns a factory for its worlds and lesson runners. */
export async function makersOf({ recording, lesson, step = 0 }: Start): Promise<Makers> {
	const { start, first, next, rest } = partsOf(recording);
	// Load all common modules up front for a replay, which would otherwise block on each of them in turn.
	const hasPast = step > 0 || recording.inputs.length > 0 || lesson?.incident !== undefined;
	const needed = loadParts(hasPast ? [...start, ...first, ...next, ...rest] : start);
	// Ignore preloading errors, because a command that needs a module retries the load.
	const coming = loadParts(first)
		.then(() => loadParts(next))
		.catch(() => {});
	const watch = lesson?.goalFiles && (await retried(() => import('../../../core/lesson/files/file-watch.ts')));
	const belongings = lesson?.incident && (await retried(() => import('../../../core/lesson/incident/keep-tracker.ts')));
	await needed;
	return {
		world(other = recording) {
			const world = createWorld(other);
			if (!rest.every(({ isThere }) => isThere))
				Promise.all([coming, firstAnswer(world, coming)])
					.then(() => loadParts(rest))
					.catch(() => {});
			return world;
		},
		lesson(world, onChange) {
			if (!lesson) return undefined;
			const runner = new LessonRunner(
				world.sim,
				lesson,
				world.view,
				onChange,
				(order) => world.sendVisitors(order),
				watch?.watchFiles(lesson, world, (machine) => world.disk(machine).files)
			);
			world.onStep((id) => runner.follow(id));
			belongings?.trackKeptObjects(world.inside!, runner);
			return runner;
		},
		load: loadPart
	};
}

function firstAnswer({ sim }: WorldFace, coming: Promise<void>): Promise<void> {
	return new Promise((resolve) => {
		void coming.then(() => setTimeout(resolve, UNUSED_MS));
		sim.trace.listen(({ type }) => type === 'command.end' && resolve());
	});
}
