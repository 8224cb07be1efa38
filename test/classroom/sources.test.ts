// Tests which file is graded when a learner hands in several for one lesson. Replays are faked, and confirm whatever a file claims.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readCode, writeCode } from '../../src/classroom/progress/code.ts';
import type { Progress } from '../../src/classroom/progress/progress.ts';
import { claimedSteps, hasRecordedWork } from '../../src/classroom/progress/recorded-work.ts';
import { correct, merge } from '../../src/classroom/table/decisions.ts';
import { markAll, replaysOf } from '../../src/classroom/table/marking.ts';
import type { Replayed } from '../../src/classroom/table/best-work.ts';
import { rowsOf } from '../../src/classroom/table/rows.ts';
import { statusOf } from '../../src/classroom/table/status.ts';
import type { Report } from '../../src/classroom/uploads/report.ts';
import { assignedSeed } from '../../src/core/grading/assignment.ts';
import type { Doubt, ReplayResult } from '../../src/core/grading/attempt.ts';
import type { Mark, Verdict } from '../../src/core/grading/marks.ts';
import { byTier } from '../support/tiers.ts';

const WEEK = { class: 'Networks', title: 'Week 3', due: 99, lessons: ['one', 'two'] };
const STEPS = ['a', 'b', 'c', 'd'];
const LESSONS = WEEK.lessons.map((id) => ({ id, title: id, steps: STEPS.map((step) => ({ id: step, title: step })) }));
const OPENING = [0, { type: 'step', step: 'a' }];

const ticks = (steps: number, more: Partial<Progress> = {}): Progress => ({
	step: 'a',
	done: STEPS.slice(0, steps),
	assisted: [],
	answers: {},
	...more
});
const attempt = (steps: number, ...keys: string[]): object => ({
	done: STEPS.slice(0, steps),
	recording: { inputs: [OPENING, ...keys.map((key) => [1, 0, key])] }
});

/**
 * Returns a progress file from a separate browser.
 * @param work the number of steps in each lesson
 */
function file(savedAt: number, work: Record<string, number>, more: Partial<Report> = {}): Report {
	const each = <T>(make: (steps: number) => T): Record<string, T> =>
		Object.fromEntries(Object.entries(work).map(([lesson, steps]) => [lesson, make(steps)]));
	return {
		source: `${savedAt}.json`,
		id: String(savedAt),
		name: 'Ana Lima',
		number: '17',
		class: '',
		savedAt,
		state: 'intact',
		checksum: '',
		unknown: 0,
		assignment: WEEK,
		lessons: each(ticks),
		attempts: each((steps) => [attempt(steps, `typed at ${savedAt}`)]),
		...more
	};
}

const confirming: Replayed = ({ attempts = {} }) =>
	Object.fromEntries(
		Object.entries(attempts).map(([lesson, own]): [string, ReplayResult] => [
			lesson,
			{ done: claimedSteps(own), assisted: [], doubts: [], rhythm: [] }
		])
	);

/** Returns each row's verdict, points by lesson and kinds of findings. */
function marks(reports: Report[], replayed = confirming, rows = rowsOf({ reports }, WEEK).rows): string[] {
	return markAll(WEEK, LESSONS, rows, replayed).map(({ mark }) =>
		[mark.verdict, ...mark.lessons.map(({ points }) => points), ...mark.findings.map(({ kind }) => kind)].join(' ')
	);
}

const SOLVED = file(1, { one: 4 });

it.each<[string, Partial<Report>]>([
	['is empty', {}],
	['has only opened it', { lessons: { one: ticks(0) }, attempts: { one: [attempt(0)] } }],
	['has commands, but no step', { lessons: { one: ticks(0) }, attempts: { one: [attempt(0, 'ls\r')] } }],
	['has only opened steps without goals', { lessons: { one: ticks(2) }, attempts: { one: [attempt(2)] } }],
	[
		'has typed in a step without goals',
		{ lessons: { one: ticks(1, { reached: { a: 5 } }) }, attempts: { one: [attempt(1, 'ls\r')] } }
	],
	['has ticks from a code', { lessons: { one: ticks(4) } }],
	['has only seen a solution', { lessons: { one: ticks(0, { assisted: ['a'] }) } }],
	['has attempts of another form', { attempts: { one: [null, 5, { done: 'a' }], constructor: 1 } }]
])('a late file that %s neither erases a lesson nor makes it late', (_, more) => {
	expect(marks([SOLVED, file(100, {}, more)])).toEqual(['verified 10 0']);
});

it('starting a lesson again at home costs no points, and asks the teacher nothing', () => {
	const reports = [file(1, { one: 4, two: 2 }), file(2, { two: 1 })];
	const [marked] = markAll(WEEK, LESSONS, rowsOf({ reports }, WEEK).rows, confirming);
	expect([marked!.mark.points, marked!.mark.findings, statusOf(marked!, true)]).toEqual([15, [], 'graded']);
});

/** One lesson in a random file: the steps that it claims, those that a replay confirms, and the solutions seen. */
const randomWork = fc.record({
	claimed: fc.nat(4),
	lost: fc.constantFrom(0, 0, 0, 1, 4),
	assisted: fc.subarray(STEPS, { maxLength: 2 }),
	// The lesson had two steps in its edition "short".
	edition: fc.constantFrom('long', 'long', 'short')
});
const randomFiles = fc.array(
	fc.tuple(fc.integer({ min: 95, max: 103 }), fc.dictionary(fc.constantFrom(...WEEK.lessons), randomWork)),
	{
		minLength: 2,
		maxLength: 5
	}
);

it("each lesson has its best file's points, so another file never lowers a mark, and their order doesn't matter", async () => {
	const counts = { files: 0, newestIsWorse: 0, late: 0 };
	const property = fc.property(randomFiles, (all) => {
		const results = new Map<Report, Record<string, ReplayResult>>();
		const reports = all.map(([savedAt, work], i) => {
			const [lessons, attempts, replays]: [
				Record<string, Progress>,
				Record<string, unknown>,
				Record<string, ReplayResult>
			] = [{}, {}, {}];
			for (const [id, { claimed, lost, assisted, edition }] of Object.entries(work)) {
				const steps = STEPS.slice(0, edition === 'short' ? 2 : 4);
				const length = Math.min(claimed, steps.length);
				const done = steps.slice(0, Math.max(0, length - lost));
				lessons[id] = ticks(length, { assisted });
				attempts[id] = [{ ...attempt(length, `typed in ${i}`), edition }];
				const doubts: Doubt[] = done.length < length ? [{ kind: 'simulation' }] : [];
				replays[id] = { done, steps, assisted: [], doubts, rhythm: [] };
			}
			const report = file(savedAt, {}, { source: `${i}.json`, lessons, attempts });
			results.set(report, replays);
			return report;
		});
		const markOf = (files: Report[]): Mark => {
			// Only give the results that were asked for, as the class page and `swarmlab grade` do.
			const finished = new Map<Report, Record<string, ReplayResult>>();
			const replayed: Replayed = (report) => finished.get(report) ?? {};
			const { rows } = rowsOf({ reports: files }, WEEK);
			for (let round = 0; round < files.length; round++)
				for (const { report, lesson } of replaysOf(WEEK, LESSONS, rows, replayed))
					finished.set(report, { ...replayed(report), [lesson]: results.get(report)![lesson]! });
			return markAll(WEEK, LESSONS, rows, replayed)[0]!.mark;
		};
		const mark = markOf(reports);
		expect(markOf(reports.toReversed())).toEqual(mark);
		expect(mark.points).toBeGreaterThanOrEqual(markOf(reports.slice(1)).points!);
		const alone = reports.toSorted((a, b) => b.savedAt - a.savedAt).map((one) => markOf([one]).lessons);
		for (const [i, { points }] of mark.lessons.entries()) {
			expect(points).toBe(Math.max(...alone.map((lessons) => lessons[i]!.points!)));
			counts.newestIsWorse += Number(alone[0]![i]!.points! < points!);
		}
		const onTime = reports.filter(({ savedAt }) => savedAt <= WEEK.due);
		if (mark.points! > (onTime.length > 0 ? markOf(onTime).points! : 0)) {
			expect(mark.findings).toContainEqual({ kind: 'late' });
			counts.late++;
		}
		counts.files += reports.length;
	});
	await fc.assert(property, { seed: Number(process.env['SEED'] ?? 1), numRuns: byTier(100, 5000) });
	console.log(
		`${counts.files} files, ${counts.newestIsWorse} lessons whose newest file isn't the best, ${counts.late} late rows`
	);
	for (const count of Object.values(counts)) expect(count).toBeGreaterThan(0);
});

it('a row is only late if a late file is worth more', () => {
	expect(marks([SOLVED, file(100, { two: 1 })])).toEqual(['verified 10 2.5 late otherFile']);
	const lateFiles = [1, 2, 3].map((steps) => file(100, { one: steps }));
	expect(lateFiles.flatMap((late) => marks([file(1, { one: 2 }), late]))).toEqual([
		'verified 5 0',
		'verified 5 0',
		'verified 7.5 0 late'
	]);
});

it('steps whose solution was seen make no file better, and take nothing from an earlier one', () => {
	const seen = (...assisted: string[]): Report => file(2, { one: 4 }, { lessons: { one: ticks(4, { assisted }) } });
	expect(marks([SOLVED, seen('d')])).toEqual(['verified 10 0']);
	expect(marks([file(1, { one: 2 }), seen('b', 'c', 'd')])).toEqual(['verified 5 0']);
	expect(marks([file(1, { one: 2 }), seen('d')])).toEqual(['verified 7.5 0']);
});

it.each<[Doubt, Verdict]>([
	[{ kind: 'inputs' }, 'forged'],
	[{ kind: 'seed', seed: 1 }, 'unverified'],
	[{ kind: 'unreadable' }, 'damaged'],
	[{ kind: 'missed', steps: 3 }, 'mismatch'],
	[{ kind: 'edition' }, 'partly'],
	[{ kind: 'busy' }, 'ungraded']
])('a late file that claims more with the doubt %j displaces nothing, and the teacher is asked', (doubt, verdict) => {
	const reports = [file(1, { one: 2 }), file(100, { one: 4 })];
	const replayed: Replayed = (report) =>
		report === reports[1] ? { one: { done: ['a'], assisted: [], doubts: [doubt], rhythm: [] } } : confirming(report);
	const [marked] = markAll(WEEK, LESSONS, rowsOf({ reports }, WEEK).rows, replayed);
	expect(marked!.mark).toMatchObject({
		verdict: 'verified',
		points: 5,
		findings: [{ kind: 'unconfirmedFile', file: { source: '100.json' }, verdict }]
	});
	expect([marked!.report, statusOf(marked!, true)]).toEqual([reports[0], 'look']);
});

it("the teacher's mark only needs another look if a file that came afterwards counts", () => {
	const before = [file(5, { one: 2 }), file(6, { one: 1 })];
	const change = correct(rowsOf({ reports: before }, WEEK).rows[0]!, WEEK, { verdict: 'verified', note: '' });
	const statusWith = (added: Report): unknown => {
		const { rows } = rowsOf({ reports: [...before, added] }, WEEK, new Map(change(new Map())));
		return statusOf(markAll(WEEK, LESSONS, rows, confirming)[0]!, true);
	};
	const added = [file(7, { one: 1 }), file(7, { one: 3 }), file(1, { two: 1 })];
	expect(added.map(statusWith)).toEqual(['graded', 'look', 'look']);
});

it('the points and the reasons for lost points add up to full marks', async () => {
	const seen = new Set<string>();
	const some = fc.subarray(STEPS);
	const lessons = LESSONS.map((lesson) => ({ ...lesson, steps: lesson.steps.slice(0, 3) }));
	const property = fc.property(fc.nat(4), some, some, some, (steps, done, assisted, skipped) => {
		const reports = [file(1, { one: steps }, { lessons: { one: ticks(0, { done, assisted, skipped }) } })];
		const { mark, losses } = markAll(WEEK, lessons, rowsOf({ reports }, WEEK).rows, confirming)[0]!;
		expect(losses.reduce((sum, { points }) => sum + points, mark.points!)).toBeCloseTo(20, 5);
		for (const { why } of losses) seen.add(why);
	});
	await fc.assert(property, { seed: 1 });
	expect([...seen].sort()).toEqual(['assisted', 'skipped', 'unconfirmed', 'undone']);
});

it('a row has no points while its file is being replayed', () => {
	const { rows } = rowsOf({ reports: [SOLVED] }, WEEK);
	expect(markAll(WEEK, LESSONS, rows, () => ({}), { waiting: new Set([SOLVED]) })).toMatchObject([
		{ mark: { verdict: 'ungraded', points: undefined, findings: [{ kind: 'pending' }] }, losses: [] }
	]);
});

it('an earlier file is only replayed if it could be worth more', () => {
	const newer = file(2, { one: 4 });
	const { rows } = rowsOf({ reports: [SOLVED, newer] }, WEEK);
	const needed = (replayed: Replayed): string[] =>
		replaysOf(WEEK, LESSONS, rows, replayed).map(({ report }) => report.source);
	const failing: Replayed = (report) =>
		report === newer
			? { one: { done: ['a'], assisted: [], doubts: [{ kind: 'missed', steps: 3 }], rhythm: [] } }
			: confirming(report);
	expect([() => ({}), confirming, failing].map(needed)).toEqual([['2.json'], ['2.json'], ['2.json', '1.json']]);
	expect(marks([SOLVED, newer], failing)).toEqual(['verified 10 0']);
});

it('files add no points if they were edited, are for another assignment, or belong to a classmate', () => {
	const own = file(2, { two: 1 });
	for (const more of [{ state: 'edited' as const }, { assignment: { ...WEEK, title: 'Week 2' } }])
		expect(marks([{ ...SOLVED, ...more }, own])).toEqual(['verified 0 2.5']);
	const classmates = ['Ben Ito', 'Ben Lima'].map((name) => ({ ...SOLVED, name, number: '18' }));
	for (const classmate of classmates) {
		const uploaded = (folder: string): string[] =>
			marks([classmate, own].map((one) => ({ ...one, source: `${folder}_7_assignsubmission_file/${one.source}` })));
		expect(uploaded('Ana Lima')).toEqual(['verified 0 2.5 fewerPoints otherName']);
		expect(uploaded('Participant')).toEqual(['verified 0 2.5 fewerPoints']);
		expect(marks([classmate, own].map((one) => ({ ...one, seat: 'a' })))[0]).toMatch(/^verified 0 2.5 /);
	}
});

it('a copy is still found if a newer file leaves its lesson out', () => {
	const dans = { name: 'Dan', number: '18' };
	const replayed: Replayed = (report) =>
		report.savedAt === 2
			? {
					one: {
						...confirming(report)['one']!,
						doubts: [{ kind: 'seed', seed: assignedSeed(WEEK, 'Ana Lima', 'one') }]
					}
				}
			: confirming(report);
	expect(marks([SOLVED, file(2, { one: 4 }, dans), file(3, { two: 1 }, dans)], replayed)).toEqual([
		'verified 10 0',
		'copied 0 0 owner otherFile'
	]);
});

it('in merged rows, each lesson is replayed with the seed of the name in its own file', () => {
	const reports = [
		{ ...SOLVED, seat: 'a' },
		{ ...file(2, { two: 1 }), name: 'Nana', seat: 'b' }
	];
	const [one, other] = rowsOf({ reports }, WEEK).rows;
	const { rows } = rowsOf({ reports }, WEEK, new Map(merge(one!, other!)(new Map())));
	expect(marks(reports, confirming, rows)).toEqual(['verified 10 2.5 otherFile otherName']);
	expect(replaysOf(WEEK, LESSONS, rows, confirming).map(({ seed }) => seed)).toEqual([
		assignedSeed(WEEK, 'Ana Lima', 'one'),
		assignedSeed(WEEK, 'Nana', 'two')
	]);
});

it('progress codes are combined by lesson, too', () => {
	const steps = new Map(WEEK.lessons.map((id) => [id, [STEPS]]));
	const coded = (savedAt: number, progress: Record<string, Progress>): Report => {
		const { assignment: _, attempts: __, ...plain } = file(savedAt, {});
		const code = writeCode(progress, { saved: '2027-01-01T12:00Z' }, steps);
		return { ...plain, lessons: readCode(code, steps).lessons };
	};
	const reached = { a: Date.UTC(2027, 0) };
	const table = (newer: Record<string, Progress>): unknown[] =>
		markAll(
			undefined,
			LESSONS,
			rowsOf({ reports: [coded(1, { one: ticks(4) }), coded(2, newer)] }).rows,
			confirming
		).map(({ done, mark }) => [done, ...mark.findings.map(({ kind }) => kind)]);
	expect(table({ one: ticks(1, { reached }), two: ticks(2) })).toEqual([[6, 'plain', 'otherFile']]);
	expect(table({ one: ticks(2, { reached }) })).toEqual([[4, 'plain', 'otherFile']]);
});

it('a file has work once the learner has done something for a step', () => {
	const attempts = [undefined, [], [attempt(0, 'ls\r')], [attempt(1)], [attempt(1, 'ls\r')]];
	expect(attempts.map(hasRecordedWork)).toEqual([false, false, false, false, true]);
});
