// Prints how much simulation work each lesson does while idle. The limits in core/grading/work-limit.ts are based on this.
// npx tsx test/support/bench/replay-work.ts [LESSON…]
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { seededLesson } from '../../../src/core/grading/attempt.ts';
import { checksOf, solutionOf } from '../../../src/core/lesson/lesson-types.ts';
import { findLessons, readLesson } from '../../../src/site/find-lessons.ts';

const IDLE_MS = 30_000;
const HOUR_MS = 3_600_000;

const chosen = process.argv.slice(2);
const { files, course } = findLessons(['lessons']);
for (const id of chosen.length > 0 ? chosen : new Set(files.map((file) => file.id))) {
	const written = readLesson(
		files.find((file) => file.id === id)!,
		course
	);
	const play = new LessonPlay(seededLesson(written, written.seed));
	const { sim } = play.world;
	const idleRate = (): number => {
		const before = sim.steps;
		sim.runUntil(sim.now + IDLE_MS);
		return ((sim.steps - before) * HOUR_MS) / IDLE_MS;
	};
	play.begin();
	const rates = play.lesson.steps.map((step, index) => {
		if (index > 0) play.enter(index);
		if (!written.incident) play.attempt({ actions: [...solutionOf(step)] });
		return idleRate();
	});
	const tested = play.lesson.steps.filter((step) => checksOf(step).some(({ test }) => test));
	console.log(`${Math.max(...rates)} events an hour, ${tested.length} tested: ${id}`);
}
