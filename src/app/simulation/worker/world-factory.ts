import type * as Explanations from '../../../core/lesson/explain/explain-goal.ts';
import { LostFiles } from '../../../core/lesson/guide/lost-files.ts';
import { LessonRunner } from '../../../core/lesson/run/runner.ts';
import type { Files } from '../../../core/sim/fs/files.ts';
import { puzzleIn } from '../../../core/world/puzzle.ts';
import { withRetry } from '../../ui/loading/retry.ts';
import { createWorld } from './create-world.ts';
import { loadModule, loadModules, modulesOf } from './lazy.ts';
import type { StartRequest } from './protocol.ts';
import type { WorldFactory, WorldApi } from './world-api.ts';

/** How long to wait for the learner's first command before loading the remaining modules anyway, in real ms. */
const PRELOAD_DELAY_MS = 3000;

/** Loads the modules that a simulation needs to start, and returns a factory for its worlds and lesson runners. */
export async function loadWorldFactory({
	recording,
	lesson,
	step = 0,
	firstStep = 0
}: StartRequest): Promise<WorldFactory> {
	const { start, first, next, rest } = modulesOf(recording);
	// Load all common modules up front for a replay, which would otherwise block on each of them in turn.
	const hasPast = step > 0 || recording.inputs.length > 0 || lesson?.incident !== undefined;
	const needed = loadModules(hasPast ? [...start, ...first, ...next, ...rest] : start);
	// Ignore preloading errors, because a command that needs a module retries the load.
	const preloading = loadModules(first)
		.then(() => loadModules(next))
		.catch(() => {});
	const watch = lesson?.goalFiles && (await withRetry(() => import('../../../core/lesson/files/file-watch.ts')));
	const keepTracker =
		lesson?.incident && (await withRetry(() => import('../../../core/lesson/incident/keep-tracker.ts')));
	let explain: typeof Explanations | undefined;
	// The explanations import most of `rest`, so they'd delay the first answer if they loaded earlier.
	const loadExplanations = (): Promise<unknown> =>
		withRetry(() => import('../../../core/lesson/explain/explain-goal.ts'))
			.then((module) => (explain = module))
			// The lesson's own notes still work without them.
			.catch(() => {});
	await needed;
	if (lesson && rest.every(({ isLoaded }) => isLoaded)) await loadExplanations();
	return {
		firstStep: lesson ? firstStep : 0,
		puzzleAt: puzzleIn(recording.inputs)?.t,
		world(other = recording) {
			const world = createWorld(other);
			if (!rest.every(({ isLoaded }) => isLoaded))
				Promise.all([preloading, afterFirstCommand(world, preloading)])
					.then(() => loadModules(rest))
					.catch(() => {});
			return world;
		},
		lesson(world, onChange) {
			if (!lesson) return undefined;
			const filesOf = (machine: string): Files => world.disk(machine).files;
			const runner = new LessonRunner(
				world.sim,
				lesson,
				world.view,
				onChange,
				(order) => world.sendVisitors(order),
				watch?.watchFiles(lesson, world, filesOf)
			);
			runner.lostFiles = new LostFiles(world, lesson, filesOf);
			runner.explain = (goal) => explain?.explainGoal(runner, goal, world) ?? {};
			runner.onlyLooks = (line) => explain?.onlyLooks(line);
			if (!explain)
				void afterFirstCommand(world, preloading)
					.then(loadExplanations)
					.then(() => runner.explainAgain());
			world.onStep((id) => runner.follow(id));
			keepTracker?.trackKeptObjects(world.inside!, runner);
			return runner;
		},
		load: loadModule
	};
}

function afterFirstCommand({ sim }: WorldApi, preloading: Promise<void>): Promise<void> {
	return new Promise((resolve) => {
		void preloading.then(() => setTimeout(resolve, PRELOAD_DELAY_MS));
		sim.trace.listen(({ type }) => type === 'command.end' && resolve());
	});
}
