// Worker thread that runs some of a drill's tests.
import { parentPort } from 'node:worker_threads';
import { runTests, createRedactor, initialProgress } from '../../core/drill/run-tests.ts';
import type { DrillInput } from '../../core/drill/input.ts';
import '../../common/eager-world.ts';

/** The stack that a worker should test, with the files and variables that it uses. */
export interface Job {
	order: Omit<DrillInput, 'read' | 'variable'>;
	files: Map<string, string | undefined>;
	variables: Map<string, string | undefined>;
	/** Index of the next batch of tests, in memory shared by all threads. */
	next: Int32Array;
}

parentPort?.on('message', ({ order: given, files, variables, next }: Job) => {
	const order: DrillInput = { ...given, read: (path) => files.get(path), variable: (name) => variables.get(name) };
	let isOver = false;
	// Results are sent unredacted. The main thread hides the user's values.
	const steps = runTests(order, initialProgress(order), createRedactor(order), () => ({
		take: () => Atomics.add(next, 0, 1),
		give: (batch, runs) => parentPort?.postMessage([batch, runs]),
		finished(isIdle) {
			isOver = isIdle;
			return new Map();
		}
	}));
	while (!steps.next().done && !isOver);
});
