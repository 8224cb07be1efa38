// Guards the lessons' step lists. Progress codes identify steps by position, so they need each released list.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { earlierSteps } from '../../src/site/editions.ts';
import { casesOf } from './releases.ts';
import { todaysLesson } from './sessions.ts';

const released = readFileSync(join(import.meta.dirname, 'steps.txt'), 'utf8')
	.trim()
	.split('\n')
	.map((line) => line.split(' ') as [lesson: string, ...steps: string[]]);

it.each(released)('%s has the steps that progress codes rely on, today or in an earlier edition', (id, ...steps) => {
	const lesson = todaysLesson(id);
	expect([lesson.steps.map((step) => step.id), ...earlierSteps(lesson)]).toContainEqual(steps);
	// Links to a step keep working, and whoever has finished the lesson needs no further step.
	expect(lesson.steps.flatMap((step) => [step.id, ...step.was])).toEqual(expect.arrayContaining(steps));
	expect(steps).toEqual(expect.arrayContaining(lesson.steps.map((step) => step.id)));
	expect(lesson.steps.at(-1)!.id).toBe(steps.at(-1));
});

it.each(casesOf<string[]>('steps'))('%s keeps its steps, or names them in `was`', (_, { name, expected }) => {
	expect(todaysLesson(name).steps.flatMap(({ id, was }) => [id, ...was])).toEqual(expect.arrayContaining(expected));
});
