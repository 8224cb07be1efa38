import { playCommands, type Stage } from '../../app/lesson/play-step.ts';
import type { Driver } from '../../app/worker/driver.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import type { ClusterView } from '../../core/view/cluster.ts';

/** Virtual milliseconds between two looks at the terminal. */
const LOOK_MS = 1000;

interface Simulation {
	driver: Driver;
	cluster: ClusterView;
	/** Lets virtual time pass. */
	pause: (ms: number) => Promise<void>;
}

/**
 * Types a lesson's solutions into its terminals. That takes other code than a jump to its last step, which needs no terminal and
 * leaves the cluster no time between two commands.
 */
export async function typeLesson(
	{ steps }: Lesson,
	readingMs: number,
	{ driver, cluster, pause }: Simulation
): Promise<void> {
	const stage: Stage = {
		cluster,
		input(machine, text) {
			driver.receive({ type: 'resize', machine, columns: 120, rows: 16 });
			driver.receive({ type: 'input', machine, text });
		},
		fault: (text) => driver.fault(text),
		async until(isTrue, ms) {
			for (let waited = 0; waited < ms && !isTrue(); waited += LOOK_MS) await pause(LOOK_MS);
			return isTrue();
		},
		isOver: () => false
	};
	for (const [index, { solutions }] of steps.entries()) {
		driver.enterStep(index);
		for (const command of solutions[0]?.commands ?? []) {
			await pause(readingMs);
			await playCommands([command], stage);
		}
		await pause(5 * readingMs);
	}
}
