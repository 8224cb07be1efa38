import { expect, it } from 'vitest';
import { courseOf } from '../../src/app/storage/progress/learner.ts';
import { detectTruncation } from '../../src/classroom/truncated-link.ts';
import { readPlan, writePlan, type ClassPlan } from '../../src/classroom/class-plan.ts';
import { readSuspendData, writeSuspendData } from '../../src/app/class/scorm/suspend-data.ts';
import { withDeck } from '../../src/app/settings/deck.ts';
import type { Progress } from '../../src/classroom/progress/progress.ts';
import { triesOf } from '../../src/app/simulation/session/tries.ts';
import type { Lesson } from '../../src/core/lesson/lesson-types.ts';

it("a class link preserves all settings, whatever the class's name is", () => {
	const plans: ClassPlan[] = [
		{ name: 'Networks, Friday group (3/4) & more = #1 50%+', lessons: ['b', 'a-1'], language: 'zh-CN', size: 150 },
		{ name: '计算机网络 三班', lessons: [], size: 100 }
	];
	for (const plan of plans) {
		const link = writePlan(plan);
		expect(link).toMatch(/^[\w%+.=&*-]+$/);
		expect(readPlan(link)).toEqual(plan);
	}
	expect(readPlan('name=A&size=900&lang=french&lessons=a..a&new=1')).toEqual({ name: 'A', lessons: ['a'], size: 100 });
	for (const broken of ['', 'learners', 'name=', 'lessons=a']) expect(readPlan(broken)).toBeUndefined();
});

it('truncation is always detected in a class link, and where possible in the old link format', () => {
	const course = ['first-swarm', 'access-mesh', 'deep-dive-scale'];
	const link = writePlan({ name: 'Ops 运维', lessons: course, language: 'zh-CN', size: 125 });
	const starts = (text: string): string[] => Array.from({ length: text.length }, (_, i) => text.slice(0, i));
	const unnoticed = (text: string): string[] =>
		starts(text).filter((start) => readPlan(start) && !detectTruncation(start, course));
	expect(unnoticed(link)).toEqual([]);
	for (const whole of [link, `${link}.`, `${link})`, `${link}=`]) {
		expect(detectTruncation(whole, course)).toBeUndefined();
		expect(readPlan(whole)?.lessons).toEqual(course);
	}

	const old = 'name=A%E8%BF%90&lang=zh-CN&size=125&lessons=first-swarm.access-mesh';
	for (const whole of [old, 'name=50%25', 'name=A&lessons=gone'])
		expect(detectTruncation(whole, course)).toBeUndefined();
	// These prefixes are valid links themselves, so their truncation can't be detected.
	expect(unnoticed(old)).toEqual([
		'name=A',
		'name=A%E8%BF%90',
		'name=A%E8%BF%90&lang=zh-CN',
		'name=A%E8%BF%90&lang=zh-CN&size=125',
		'name=A%E8%BF%90&lang=zh-CN&size=125&lessons=first-swarm'
	]);
	console.log(`${link.length + old.length} places to cut`);
});

it('a class lists its lessons in its own order, and groups consecutive lessons by chapter', () => {
	const course = ['a1', 'a2', 'b1', 'b2'].map((id) => ({ id, chapter: { id: id.charAt(0) } }));
	const plan = (...lessons: string[]): ClassPlan => ({ name: 'A', lessons, size: 100 });
	const chapters = (...lessons: string[]) =>
		courseOf(course, plan(...lessons)).map(({ id, chapter }) => `${chapter.id}/${id}`);
	expect(chapters('b1', 'a2', 'gone', 'a1', 'b2')).toEqual(['b/b1', 'a/a2', 'a/a1', 'b-2/b2']);
	expect(courseOf(course, undefined)).toBe(course);
	expect(courseOf(course, plan('gone'))).toBe(course);
});

it('the large-type setting is added to the URL without affecting other parameters', () => {
	expect([
		withDeck('', true),
		withDeck('?deck=150&a=b', false),
		withDeck('?a=b', true),
		withDeck('?deck', true)
	]).toEqual(['?deck', '?a=b', '?a=b&deck', '?deck']);
});

it('a learning platform gets all progress, or as much as fits for a lesson with many steps', () => {
	const learner = { id: '00af31', name: 'Ana', plan: '' };
	for (const count of [5, 1000]) {
		const ids = Array.from({ length: count }, (_, i) => `step-${i}`);
		const lesson = { id: 'one', steps: ids.map((id) => ({ id })) } as Lesson;
		const progress: Progress = { step: ids.at(-1)!, done: ids.slice(0, -2), assisted: [ids[1]!], answers: {} };
		const data = writeSuspendData(progress, lesson, learner);
		expect(data.length).toBeLessThanOrEqual(4096);
		expect(readSuspendData(data, 'one', new Map([['one', [ids]]]))).toEqual(progress);
	}
	expect(readSuspendData('', 'one', new Map())).toBeUndefined();
	expect(readSuspendData('swarmlab-1xx', 'one', new Map())).toBeUndefined();
});

it("commands count as tries until the step's goals are reached, unless they were autoplayed", () => {
	const state = (done: boolean, at?: number) => ({ done, checks: [{ at }] });
	const played = {
		timeline: { moments: [0, 10, 20].map((t, i) => ({ kind: 'step', t, text: String(i + 1) })) },
		cluster: { commands: [1, 2, 5, 11, 12, 21].map((at) => ({ at })) },
		lessonState: { steps: [state(true, 3), state(false), state(true, 22)] }
	} as unknown as Parameters<typeof triesOf>[1];
	const steps = ['a', 'b', 'c'].map((id) => ({ id })) as Lesson['steps'];
	expect(triesOf({ steps }, played, { played: { c: true } })).toEqual({ a: 2, b: 2 });
});
