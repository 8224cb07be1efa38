// Plays the courses of earlier versions, archived with `git archive --format=zip COMMIT:lessons`. Never regenerate the
// archives.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { unzipSync } from 'fflate';
import { afterAll, describe, expect, test } from 'vitest';
import { newReport } from '../../src/cli/lessons/report.ts';
import { lintLanguages, playSeed } from '../../src/cli/lessons/test.ts';
import type { Lesson } from '../../src/core/lesson/lesson-types.ts';
import { findLessons, readLesson } from '../../src/site/find-lessons.ts';
import { isChosen, named } from '../course/chosen.ts';
import { COURSE, courseLesson } from '../course/course.ts';
import { SAMPLES } from '../support/tiers.ts';

const place = mkdtempSync(join(tmpdir(), 'swarmlab-courses-'));
afterAll(() => rmSync(place, { recursive: true }));

/** The archived lessons that this file has played so far. */
const played: Lesson[] = [];

/** Returns true if an earlier release has the same lesson, or today's course, which `lessons/lessons.long` plays. */
function isPlayedAnyway(lesson: Lesson): boolean {
	const today = COURSE.files.filter(({ id, language }) => id === lesson.id && language === lesson.language);
	return [...played, ...today.map(courseLesson)].some((other) => isDeepStrictEqual(other, lesson));
}

describe.each([
	['0.1.0', 19],
	['0.2.0', 20],
	['0.3.0', 55],
	['1.0.0', 66],
	['1.7.0', 66],
	['1.14.0', 66],
	['1.21.0', 70]
])('the course of %s', (version, count) => {
	const { files, course } = findLessons([unpacked(version)]);
	const ids = [...new Set(files.map(({ id }) => id))];
	const total = { played: 0, steps: 0, goals: 0 };

	// Always play the oldest course in full. Later courses share most of its lessons, so a sample is enough.
	const chosen = ids.filter((id) => version === '0.1.0' || isChosen(id, SAMPLES.archived));

	test.each(chosen)('%s can be finished', (id) => {
		const own = files.filter((file) => file.id === id);
		const lessons = own.map((file) => readLesson(file, course));
		expect(lintLanguages(lessons).flatMap(({ problems }) => problems)).toEqual([]);
		const lesson = lessons[0]!;
		// Every release plays at least one lesson, and so does `LESSON=id`.
		if (total.played > 0 && !named && isPlayedAnyway(lesson)) return;
		played.push(lesson);
		total.played++;
		const report = newReport(lesson);
		playSeed(lesson, lesson.seed, report);
		expect(report.problems).toEqual([]);
		total.steps += report.tally['CI-7'];
		total.goals += report.tally['CI-2'];
	});

	test('has all of its lessons, and their goals were reached', () => {
		const lessons = `${total.played} of ${ids.length} lessons played, ${chosen.length - total.played} unchanged`;
		console.log(`${version}: ${lessons}, ${total.steps} steps, ${total.goals} goals`);
		expect(ids).toHaveLength(count);
		expect(total.goals).toBeGreaterThan(0);
	});
});

function unpacked(version: string): string {
	const folder = join(place, version);
	const zip = readFileSync(join(import.meta.dirname, version, 'course.zip'));
	for (const [name, bytes] of Object.entries(unzipSync(new Uint8Array(zip)))) {
		if (name.endsWith('/')) continue;
		mkdirSync(dirname(join(folder, name)), { recursive: true });
		writeFileSync(join(folder, name), bytes);
	}
	return folder;
}
