// Opens the hand-ins, editions and class file of 1.21.0.
import { expect, it } from 'vitest';
import { countVotes } from '../../src/classroom/votes.ts';
import { ClassFile } from '../../src/cli/class/class-file.ts';
import { savedEditions } from '../../src/site/editions.ts';
import { COURSE, courseLesson } from '../course/course.ts';
import { EXPECTED, fixture, LINKS } from './fixtures-1.21.0.ts';
import { copyClass, gradedRows } from './stored-class.ts';

const { handIn, class6 } = EXPECTED;

it("a newer, late file with fewer steps doesn't lower the mark or make it late", async () => {
	const homework = ['--assignment', LINKS.homework];
	expect(await gradedRows(fixture('hand-in'), ...homework)).toMatchObject(handIn.best);
	expect(await gradedRows(fixture('hand-in/newer-one-step.json'), ...homework)).toMatchObject(handIn.newerAlone);
});

it('the editions that its hand-ins name are still there', () => {
	const editions = Object.entries(EXPECTED.editions);
	console.log(`${editions.length} editions`);
	expect(editions.filter(([id, name]) => !savedEditions(id).some((one) => one.name === name))).toEqual([]);
});

it("the class's file has a row for everybody, with `Status` and `Late`", async () => {
	expect(await gradedRows(copyClass(fixture('class-6')))).toMatchObject(class6.marks);
});

it("the class's file takes a roster with student numbers, and `swarmlab grade` goes by them", async () => {
	const file = new ClassFile(copyClass(fixture('class-6')));
	file.putEntry({ key: 'names', names: ['Learner Alpha', 'Learner Z'], numbers: ['S0001', '0026'] });
	file.close();
	const rows = await gradedRows(file.path);
	const { points, status } = class6.marks[0]!;
	expect(rows.filter(({ name }) => /^Learner [AZ]/.test(String(name)))).toMatchObject([
		{ name: 'Learner Alpha', number: 'S0001', points, status },
		{ name: 'Learner Z', number: "'0026", points: 0, status: 'Missing' }
	]);
});

it("the class's file has both rounds of a vote, and who has unsent work", () => {
	const works = [...new ClassFile(copyClass(fixture('class-6'))).seats.values()].map(({ work }) => work);
	expect(works.flatMap(({ name, unsent }) => (unsent ? name : []))).toEqual(class6.unsent);
	const lesson = courseLesson(COURSE.files.find(({ id, language }) => id === 'first-swarm' && language === 'en')!);
	const [first, second] = ([1, 2] as const).map((round) =>
		countVotes({ lesson: lesson.id, step: 'lose', question: 'predict', round }, lesson, 3, works)
	);
	const [Four, Six, None] = [0, 1, 2].map((choice) => [first![choice], second![choice]]);
	expect({ None, Four, Six }).toEqual(class6.votes);
});
