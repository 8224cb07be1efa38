// Tests that learners can continue on the Docker version that they began with, after a lesson has moved to a newer one.
import { describe, expect, test } from 'vitest';
import { packSession, unpackSession } from '../../src/app/work/links/link-data.ts';
import { matchesLesson } from '../../src/classroom/progress/unpack.ts';
import { LessonPlay } from '../../src/cli/lessons/play.ts';
import type { EraId } from '../../src/core/era/era.ts';
import { lessonRecording } from '../../src/core/lesson/run/lesson-recording.ts';
import { solutionOf, type Lesson } from '../../src/core/lesson/lesson-types.ts';
import { readRecording, type Recording } from '../../src/core/world/recording.ts';
import { findLessons, readLesson } from '../../src/site/find-lessons.ts';
import { isChosen } from '../course/chosen.ts';
import { SAMPLES } from '../support/tiers.ts';

const DEEP_DIVE = ['build', 'managers', 'lock', 'services', 'scale', 'networks', 'updates', 'logs', 'backup'];
/** The Docker versions that the lessons had in Swarmlab 0.2.0. */
const MOVED: [id: string, era: EraId][] = [
	['first-swarm', '28.2'],
	...DEEP_DIVE.map((name): [string, EraId] => [`deep-dive-${name}`, '19.03']),
	...['mesh', 'discovery', 'updates'].map((name): [string, EraId] => [`access-${name}`, '19.03'])
];

const { files, course } = findLessons(['lessons']);
const lessonNamed = (id: string): Lesson =>
	readLesson(
		files.find((file) => file.id === id && file.language === 'en')!,
		course
	);
const lessonStart = (id: string): Promise<Recording> => Promise.resolve(lessonRecording(lessonNamed(id)));

describe.each(MOVED)('%s, begun on Docker %s', (id, era) => {
	const lesson = lessonNamed(id);
	const recording = readRecording(JSON.stringify({ ...lessonRecording(lesson), era }));

	test("resumes from storage, unless the lesson's machines have changed", () => {
		expect(matchesLesson(recording, lesson)).toBe(true);
		expect(matchesLesson({ ...recording, seed: recording.seed + 1 }, lesson)).toBe(false);
	});

	test('keeps that version in a link', async () => {
		const link = packSession({ recording, hash: '0', note: '', terminals: [] }, true);
		expect((await unpackSession(link, lessonStart)).recording).toMatchObject({ lesson: id, era });
	});

	if (!isChosen(id, SAMPLES.archived)) return;
	test("can be finished with today's solutions", () => {
		const play = new LessonPlay(lesson, recording);
		for (const [index, step] of lesson.steps.entries()) {
			play.enter(index);
			play.attempt({ actions: [...solutionOf(step)] });
			expect(play.untilDone(), step.id).toBe(true);
		}
	});
});
