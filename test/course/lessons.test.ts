// Plays the first lesson. lessons.long.test.ts plays the others.
import { expect, test } from 'vitest';
import { COMPLETE_LANGUAGES } from '../../src/core/locale/languages.ts';
import { COURSE } from './course.ts';
import { isIncident } from './guided.ts';
import { FIRST_LESSON, GUIDED_IDS, playLessons } from './play-lessons.ts';

test('every lesson exists in both languages and is listed in the course', () => {
	expect(GUIDED_IDS.length).toBeGreaterThan(0);
	for (const id of GUIDED_IDS)
		expect(COURSE.files.filter((file) => file.id === id).map(({ language }) => language)).toEqual(
			expect.arrayContaining(COMPLETE_LANGUAGES)
		);
	const listed = COURSE.course.chapters.flatMap(({ lessons }) => lessons).filter((id) => !isIncident({ id }));
	expect(listed.sort()).toEqual(GUIDED_IDS.toSorted());
});

playLessons([FIRST_LESSON]);
