import { expect, it } from 'vitest';
import { talliesOf } from '../../src/classroom/table/answers.ts';
import { readReportFile, type Report } from '../../src/classroom/uploads/report.ts';
import { rowsOf } from '../../src/classroom/table/rows.ts';
import { findBottleneck, standingOf } from '../../src/classroom/table/standing.ts';
import { signedFile } from '../../src/classroom/progress/checksum.ts';
import { writeCode } from '../../src/classroom/progress/code.ts';
import { ProgressStore } from '../../src/app/storage/progress/progress-store.svelte.ts';
import { answerKey, type Progress } from '../../src/classroom/progress/progress.ts';
import { readLessons } from '../../src/site/read-lessons.ts';

const STEPS = new Map([
	['one', [[...'abcdefgh']]],
	['two', [[...'xy']]]
]);
const LESSONS = [...STEPS].map(([id, [steps]]) => ({ id, title: id, steps: steps!.map((id) => ({ id, title: id })) }));
const SIGNATURE = { learner: { id: '00000a', name: 'Ana' }, open: 'one' };
const progress = (step: string, more: Partial<Progress> = {}): Progress => ({
	step,
	done: [],
	assisted: [],
	answers: {},
	...more
});
const read = (text: string): Report => readReportFile({ path: 'a', bytes: Buffer.from(text), changedAt: 0 }, STEPS)[0]!;

it('files and codes record the open step, regardless of which steps are complete', () => {
	const lessons = {
		one: progress('h', { done: ['h'] }),
		two: progress('y', { done: ['x'], reached: { x: Date.now() } })
	};
	const standings = [signedFile(lessons, SIGNATURE), writeCode(lessons, SIGNATURE, STEPS)].map((text) =>
		standingOf(read(text), LESSONS)
	);
	for (const { at } of standings) expect(at).toEqual({ lesson: 0, step: 7 });
	expect(findBottleneck(standings)).toBeUndefined();
});

it('an invalid timestamp is ignored', () => {
	const report = read(signedFile({ one: progress('a', { reached: { a: 1e300, b: 5 } }) }, SIGNATURE));
	expect(standingOf(report, LESSONS).lastAt).toBe(5);
});

it("a live learner's row replaces their own file, but never a namesake's row", () => {
	const file = read(signedFile({ one: progress('a') }, SIGNATURE));
	const live = { ...file, seat: 'a', savedAt: 1 };
	const counted = (reports: Report[]): Report[] => rowsOf({ reports }).rows.map(({ report }) => report);
	expect(counted([file, live])).toEqual([live]);
	expect(counted([live, { ...live, seat: 'b' }])).toHaveLength(2);
	expect(counted([file, { ...live, id: 'other' }])).toHaveLength(2);
});

it('the first answer to a quiz counts, also after more tries and a restart', () => {
	const { lesson } = readLessons(['lessons/ship-stack']).lessons[0]!;
	const step = lesson.steps.find(({ blocks }) => blocks.some(({ type }) => type === 'quiz'))!;
	const key = answerKey(
		step,
		step.blocks.find((block) => block.type === 'quiz')!
	);
	const kept = new ProgressStore([lesson.id], () => []);
	const expectFirst = (): void => {
		const [tally] = talliesOf(lesson, [read(signedFile(kept.all(), SIGNATURE))]);
		expect([tally!.answered, tally!.choices[1]!.names]).toEqual([1, ['Ana']]);
	};
	for (const choice of [1, 0, 2]) {
		kept.save(lesson.id, progress(step.id, { answers: { [key]: { choice, sure: 'fairly' } } }));
		expectFirst();
	}
	kept.clearAnswers(lesson.id, [step.id]);
	expectFirst();
});
