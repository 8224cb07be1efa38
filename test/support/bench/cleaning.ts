import type { ClassPlan } from '../../../src/classroom/class-plan.ts';
import { World } from '../../../src/common/eager-world.ts';
import { cleanAttempts } from '../../../src/core/cleaning/clean-attempts.ts';
import { cleanSessions } from '../../../src/core/cleaning/clean.ts';
import { attachRunner } from '../../../src/core/lesson/run/attach-runner.ts';
import type { Recording } from '../../../src/core/world/recording.ts';
import { findLessons, readLesson } from '../../../src/site/find-lessons.ts';
import { Typist } from '../typist.ts';

/** The seconds that each kind of work takes for one learner's run of a lesson. */
export interface CleaningCost {
	replay: number;
	/** Cleaning for a link, if the learner has no password of their own. */
	plainLink: number;
	link: number;
	handIn: number;
}

const createWorld = (beginning: Recording): World => new World(beginning);

function secondsOf(work: () => unknown): number {
	const start = performance.now();
	work();
	return (performance.now() - start) / 1000;
}

export function cleaningCost(id: string): CleaningCost {
	const { files, course } = findLessons([`lessons/${id}`]);
	const written = readLesson(files[0]!, course);
	const plan: ClassPlan = { name: 'Benchmark', lessons: [id], size: 100, due: Date.UTC(2099, 0) };
	const learner = new Typist(written, plan, 'Learner').solve();
	const { lesson, kept: plain } = learner;
	const node = lesson.cluster.machines[0]!.name;
	const attempt = learner.type([{ type: 'command', node, text: 'export DB_PASSWORD=Xk82mQ7vLp3Zr9w' }]).kept;
	const link = (recording: Recording): number =>
		secondsOf(() => cleanSessions([{ recording, lesson, needsHash: true }], { createWorld }));
	const work = { lesson: written, editions: [], seed: lesson.seed, attempts: [attempt] };
	return {
		replay: secondsOf(() => {
			const world = createWorld(attempt.recording);
			attachRunner(world, lesson);
			world.sim.runUntil(attempt.recording.end);
		}),
		plainLink: link(plain.recording),
		link: link(attempt.recording),
		handIn: secondsOf(() => cleanAttempts([work], { createWorld }))
	};
}
