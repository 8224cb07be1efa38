// Goes on with the files of live classes. hand-ins.long grades some of them in further ways.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { readPlan, relabel, withoutHomework, writePlan } from '../../src/classroom/class-plan.ts';
import { countVotes } from '../../src/classroom/votes.ts';
import { ClassFile } from '../../src/cli/class/class-file.ts';
import { Classroom } from '../../src/cli/class/classroom.ts';
import { expectNoOtherKeys } from './expectations.ts';
import { copyClass, grade, likeRows, type Row } from './grading.ts';
import { casesOf } from './releases.ts';
import { todaysLesson } from './sessions.ts';

interface Expected {
	/** The version of the file's format. */
	version: number;
	/** The title of the current homework, and its marks. */
	homework: string;
	rows: Row[];
	/** The learners with work that they haven't handed in. */
	unsent?: string[];
	/** The votes for each choice, in each round of a poll. */
	votes?: { poll: { lesson: string; step: string; question: string }; rounds: number[][] };
}

describe.each(casesOf<Expected>('classes'))('%s', (_, { release, expected }) => {
	const { version, homework, rows, unsent = [], votes, ...rest } = expected;

	it('has its secret address, its homework, its votes, and who has unsent work', () => {
		expectNoOtherKeys(rest);
		const path = copyClass(release);
		const head = JSON.parse(readFileSync(path, 'utf8').split('\n')[0]!) as ClassFile['head'];
		expect(head.version).toBe(version);
		const file = new ClassFile(path);
		expect(file.head).toMatchObject({ id: head.id, secret: head.secret });
		expect(readPlan(file.head.plan)?.title).toBe(homework);
		const works = [...file.seats.values()].map(({ work }) => work);
		expect(works.flatMap((work) => (work.unsent ? work.name : []))).toEqual(unsent);
		if (!votes) return;
		const { poll, rounds } = votes;
		const count = (round: 1 | 2) => countVotes({ ...poll, round }, todaysLesson(poll.lesson), rounds[0]!.length, works);
		expect([count(1), count(2)]).toEqual(rounds);
	});

	it("keeps its marks, also once it's renamed and its homework has ended", async () => {
		const path = copyClass(release);
		const before = await grade(path);
		expect(before.rows).toMatchObject(likeRows(rows));
		const open = (): Classroom => new Classroom(new ClassFile(path), new Map());
		const { id, secret, plan } = open().file.head;
		const renamed = relabel(readPlan(plan)!, { name: 'Other name', title: 'Other title' });
		for (const next of [renamed, withoutHomework(renamed)]) open().setPlan(writePlan(next));
		expect(open().file.head).toMatchObject({ id, secret });
		const after = await grade(path);
		expect(after.stdout).toMatch(/^Other name: Other title/);
		expect(after.rows).toEqual(before.rows);
	});
});
