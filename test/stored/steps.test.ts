// Guards the lessons' step lists. Progress codes identify steps by position, so changing the steps breaks existing codes.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { findLessons } from '../../src/site/find-lessons.ts';
import { courseLesson } from '../course/course.ts';
import { casesOf } from './releases.ts';
import { todaysLesson } from './sessions.ts';

it('released lessons have the steps that progress codes rely on', () => {
	const released = readFileSync(join(import.meta.dirname, 'steps.txt'), 'utf8')
		.trim()
		.split('\n');
	const { files } = findLessons(['lessons']);
	const now = files
		.filter(({ language }) => language === 'en')
		.map((file) => [file.id, ...courseLesson(file).steps.map(({ id }) => id)].join(' '));
	console.log(`${released.length} released lessons`);
	expect(released.length).toBeGreaterThan(1);
	expect(now).toEqual(expect.arrayContaining(released));
});

it.each(casesOf<string[]>('steps'))('%s keeps its steps, or names them in `was`', (_, { name, expected }) => {
	expect(todaysLesson(name).steps.flatMap(({ id, was }) => [id, ...was])).toEqual(expect.arrayContaining(expected));
});
