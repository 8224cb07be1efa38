import { expect, it } from 'vitest';
import { signedFile } from '../../../../src/classroom/progress/checksum.ts';
import { detectTruncation } from '../../../../src/classroom/truncated-link.ts';
import { assignmentOf, readPlan, writePlan, type ClassPlan } from '../../../../src/classroom/class-plan.ts';
import { readCode, writeCode } from '../../../../src/classroom/progress/code.ts';
import type { Learner } from '../../../../src/app/storage/progress/learner.ts';
import { readProgressFile } from '../../../../src/classroom/progress/progress-file.ts';
import { mergeProgress, type Progress } from '../../../../src/classroom/progress/progress.ts';
import { attemptsToHandIn, saveAttempt, recordedSteps } from '../../../../src/app/work/saving/attempts.ts';
import { loadProgress, loadProgressFile } from '../../../../src/app/work/saving/load-progress.ts';
import { packAttempt } from '../../../../src/classroom/progress/attempts.ts';
import { PageStorage } from '../../../../src/app/storage/storage.ts';
import { WorldStore } from '../../../../src/app/storage/world-store.ts';
import { assignedSeed } from '../../../../src/core/grading/assignment.ts';
import type { Recording } from '../../../../src/core/world/recording.ts';
import { TestBox } from '../../storage/box.ts';

const PLAN: ClassPlan = { name: 'Networks', lessons: ['one'], size: 100, title: '第 3 周', due: Date.UTC(2027, 0, 8) };
const SEED = assignedSeed(assignmentOf(PLAN)!, 'Ana', 'one');
const learner = (name: string): Learner => ({ id: '00af31', name, plan: writePlan(PLAN) });
const ticks = (...done: string[]): Record<string, Progress> => ({
	one: { step: 'a', done, assisted: [], answers: {} }
});

/** Returns a recording with one keystroke per second. */
const typed = (keys: string, more: Partial<Recording> = {}): Recording => ({
	version: 1,
	madeBy: '0.3.0',
	seed: SEED,
	era: '29',
	cluster: { machines: [{ name: 'mgr1', role: 'manager', host: 1 }], formed: false, network: '10.0.0.' },
	lesson: 'one',
	inputs: [...keys].map((data, i) => ({ t: 1000 * i, type: 'key', machine: 'mgr1', data })),
	end: 1000 * keys.length,
	...more
});

/** Creates the storage objects that the page would have in one browser profile. */
function browser(box = new TestBox()) {
	const storage = new PageStorage(() => box);
	const all: Record<string, Progress> = {};
	const allProgress = {
		of: (lesson: string) => all[lesson],
		importAll: (read: Readonly<Record<string, Progress>>) =>
			Object.entries(read).map(([lesson, progress]) => ((all[lesson] = mergeProgress(all[lesson], progress)), lesson))
	};
	return { storage, worlds: new WorldStore(storage), all, allProgress };
}

it('only a link with a due date and lessons is an assignment, and has version 3', () => {
	const link = writePlan(PLAN);
	expect(link).toBe('v=3&name=Networks&title=%E7%AC%AC+3+%E5%91%A8&due=29989440&lessons=one&end');
	expect([readPlan(link), detectTruncation(link, []), detectTruncation(link.slice(0, -6), [])]).toEqual([
		PLAN,
		undefined,
		'certain'
	]);
	const older = 'v=2&name=Networks&lessons=one&end';
	expect(writePlan(readPlan(older)!)).toBe(older);
	for (const text of [older, 'name=A&due=5', 'name=A&lessons=one&due=1e99', 'name=A&lessons=one&due=-1'])
		expect(assignmentOf(readPlan(text)), text).toBeUndefined();
});

it('keeps a recording for each completed step, and no more recordings than necessary', () => {
	const { worlds, storage } = browser();
	const keep = (keys: string, done: string, more?: Partial<Recording>): string[] => {
		saveAttempt(worlds, 'one', SEED, { recording: typed(keys, more), done: [...done] });
		return attemptsToHandIn(worlds, 'one', SEED).map(
			({ done, recording }) => `${done.join('')} ${recording.inputs.length}`
		);
	};
	expect(keep('x', '')).toEqual([]);
	expect(keep('xx', 'a')).toEqual(['a 2']);
	expect(keep('xxx', 'a')).toEqual(['a 2']);
	expect(keep('xxxx', 'ab')).toEqual(['ab 4']);
	expect(keep('y', 'c')).toEqual(['ab 4', 'c 1']);
	expect(keep('zzzzz', 'ab', { madeBy: '0.4.0' })).toEqual(['c 1', 'ab 5']);
	expect(recordedSteps(new WorldStore(storage.of('ben')), 'one', SEED)).toEqual([]);
});

it("a hand-in has the learner's last attempt, without hours of idle time or other people's sessions", () => {
	const { worlds } = browser();
	const store = (id: string, at: number, recording: Recording, isShared = false): void =>
		worlds.save({ id, by: '', at, isShared }, recording, '{}');
	const handedIn = (): string[] =>
		attemptsToHandIn(worlds, 'one', SEED).map(({ done, recording }) => `${done.join('')} ${recording.end}`);
	saveAttempt(worlds, 'one', SEED, { recording: typed('xx'), done: ['a'] });
	store('own', 1, typed('xxxx', { end: 9e6 }));
	store('link', 2, typed('link'), true);
	store('other assignment', 3, typed('old', { seed: 7 }));
	expect(handedIn()).toEqual(['a 33000']);
	store('own', 4, typed('xyz'));
	expect(handedIn()).toEqual(['a 2000', ' 3000']);
});

it("an attempt keeps its edition, and doesn't replace one of another edition", () => {
	const { worlds } = browser();
	saveAttempt(worlds, 'one', SEED, { recording: typed('x'), done: ['a'] });
	saveAttempt(worlds, 'one', SEED, { recording: typed('xx'), done: ['a'], edition: 'new', simulation: 'now' });
	worlds.save({ id: 'own', by: '', at: 1 }, typed('xxx'), '{}');
	expect(
		attemptsToHandIn(worlds, 'one', SEED).map(({ edition, simulation, recording }) => [
			edition,
			simulation,
			recording.end
		])
	).toEqual([
		[undefined, undefined, 1000],
		['new', 'now', 3000]
	]);
});

it("saved attempts aren't evicted when the storage is full", () => {
	const box = new TestBox();
	const { worlds } = browser(box);
	saveAttempt(worlds, 'one', SEED, { recording: typed('xx'), done: ['a'] });
	box.room = 3000;
	for (const id of ['p', 'q', 'r']) worlds.save({ id, by: '', at: 1 }, typed('x'.repeat(100), { lesson: id }), '{}');
	expect([worlds.get('p'), recordedSteps(worlds, 'one', SEED)]).toEqual([undefined, ['a']]);
});

const signature = { learner: { id: '00af31', name: 'Ana' }, saved: '2027-01-07T10:00:00.000Z' };
const anas = signedFile(
	ticks('a'),
	{ ...signature, assignment: writePlan(PLAN) },
	{ one: [packAttempt({ recording: typed('xx'), done: ['a'] })] }
);

it("importing a file restores its owner's recordings, and flags progress that belongs to somebody else", () => {
	const cases: [file: string, who: Learner | undefined, others: string[], recorded: string[]][] = [
		[anas, learner(' ANA'), [], ['a']],
		[anas, undefined, [], ['a']],
		[anas, learner('Ben'), ['Ana'], []],
		[anas.replace('"x"', '"y"'), learner('Ana'), [''], []]
	];
	for (const [file, who, others, recorded] of cases) {
		const kept = browser();
		expect(loadProgressFile(file, kept, who)).toEqual({ lessons: 1, others });
		expect(recordedSteps(kept.worlds, 'one', SEED)).toEqual(recorded);
	}
});

it("the flag on somebody else's progress survives files and codes, even via a browser without a learner's name", () => {
	const steps = new Map([['one', [['a', 'b']]]]);
	const nameless = browser();
	loadProgress(ticks('a'), 'Ana', nameless.allProgress, undefined);
	const file = signedFile(nameless.all, {});
	expect([JSON.parse(file), JSON.parse(signedFile(ticks('a'), signature))]).toMatchObject([
		{ version: 3 },
		{ version: 2 }
	]);
	for (const read of [readProgressFile(file)!, readCode(writeCode(nameless.all, {}, steps), steps).lessons]) {
		expect(loadProgress(read, undefined, browser().allProgress, learner('Ben')).others).toEqual(['Ana']);
		expect(loadProgress(read, undefined, browser().allProgress, learner('Ana')).others).toEqual([]);
	}
	expect(writeCode(nameless.all, signature, steps)).toBe(writeCode(ticks('a'), signature, steps));
});

it("a classmate's progress isn't flagged if it adds nothing", () => {
	const { allProgress } = browser();
	allProgress.importAll(ticks('a', 'b'));
	expect(loadProgress(ticks('a'), 'Ana', allProgress, learner('Ben')).others).toEqual([]);
});
