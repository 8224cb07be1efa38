// Tests lesson attempts that were recorded with an older `swarmlab drill`, which used five machines of its own and had no
// patches. Two are from 0.3.0, and two from the lesson's next edition. Their commands follow each other without pauses.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { unpackAttempts } from '../../src/classroom/progress/attempts.ts';
import { seededLesson } from '../../src/core/grading/attempt.ts';
import { replayAttempts } from '../../src/core/grading/replay.ts';
import { playNow } from '../../src/core/lesson/run/player.ts';
import { attachRunner } from '../../src/core/lesson/run/attach-runner.ts';
import { World } from '../../src/common/eager-world.ts';
import { savedEditions } from '../../src/site/editions.ts';
import { findLessons, readLesson } from '../../src/site/find-lessons.ts';

const { files, course } = findLessons(['lessons/ship-drill/en.md']);
const lesson = readLesson(files[0]!, course);
const attempts = unpackAttempts(JSON.parse(readFileSync('test/support/data/attempts/ship-drill.json', 'utf8')))!;
const STEPS = ['start', 'drill', 'pass'];

it.each([0, 1, 2, 3])('confirms all steps of the earlier hand-in %i', (index) => {
	const attempt = attempts[index]!;
	const replayed = playNow(
		replayAttempts(lesson, attempt.recording.seed, [attempt], {
			createWorld: (beginning) => new World(beginning),
			editions: savedEditions(lesson.id)
		})
	);
	expect(replayed).toMatchObject({ done: STEPS, doubts: [] });
});

it.each([2, 3])('recording %i still reaches its goals in the current lesson', (index) => {
	const { recording } = attempts[index]!;
	const world = new World(recording);
	const runner = attachRunner(world, seededLesson(lesson, recording.seed));
	world.sim.runUntil(recording.end);
	expect(runner.state.steps.flatMap(({ id, done }) => (done ? id : []))).toEqual(STEPS);
});
