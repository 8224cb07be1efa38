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
import { casesOf, type Release } from './releases.ts';

const place = mkdtempSync(join(tmpdir(), 'swarmlab-courses-'));
afterAll(() => rmSync(place, { recursive: true }));

/** The archived lessons that this file has played so far. */
const played: Lesson[] = [];

/** Returns true if an earlier release has the same lesson, or today's course, which `course/lessons.long` plays. */
function isPlayedAnyway(lesson: Lesson): boolean {
	const today = COURSE.files.filter(({ id, language }) => id === lesson.id && language === lesson.language);
	return [...played, ...today.map(courseLesson)].some((other) => isDeepStrictEqual(other, lesson));
}

describe.each(casesOf<{ lessons: number; isPlayedWhole?: boolean }>('courses'))(
	'%s',
	(_, { release, name, expected }) => {
		const { version } = release;
		const { files, course } = findLessons([unpacked(release, name)]);
		const ids = [...new Set(files.map(({ id }) => id))];
		const total = { played: 0, steps: 0, goals: 0 };

		const chosen = ids.filter((id) => expected.isPlayedWhole || isChosen(id, SAMPLES.archived));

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
			expect(ids).toHaveLength(expected.lessons);
			expect(total.goals).toBeGreaterThan(0);
		});
	}
);

function unpacked(release: Release, archive: string): string {
	const folder = join(place, release.version);
	const zip = readFileSync(release.path(archive));
	for (const [name, bytes] of Object.entries(unzipSync(new Uint8Array(zip)))) {
		if (name.endsWith('/')) continue;
		mkdirSync(dirname(join(folder, name)), { recursive: true });
		writeFileSync(join(folder, name), bytes);
	}
	return folder;
}
