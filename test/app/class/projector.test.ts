import { expect, it } from 'vitest';
import { convertClick, POLL, readAddress, writeAddress } from '../../../src/app/class/projector/address.ts';
import { partsOf, type Part } from '../../../src/app/class/projector/parts.ts';
import { afterClick, type PollState } from '../../../src/app/class/projector/poll-clicks.ts';
import { slidesOf, workingMinutes } from '../../../src/app/class/projector/slides.ts';
import { Slideshow } from '../../../src/app/class/projector/slideshow.svelte.ts';
import type { PlanSlot, ReadyPlan } from '../../../src/app/catalog/ready-plan.ts';
import type { ClassPlan } from '../../../src/classroom/class-plan.ts';
import type { Lesson } from '../../../src/core/lesson/lesson-types.ts';

const slot = (id: string, more: Partial<PlanSlot> = {}): PlanSlot => ({
	id,
	title: id,
	start: 0,
	minutes: 5,
	figures: [],
	...more
});
const figures = [{ id: 'mesh', caption: '', file: '', rounds: [{ mode: 0 }, { mode: 1 }] }];
const READY: ReadyPlan = {
	id: 'short',
	title: '',
	summary: '',
	objectives: [],
	homework: [{ lesson: 'c', title: 'c' }],
	days: [
		[slot('_join'), slot('a', { lesson: 'a', figures, discuss: 'Why? (Because.)', stuck: 'Private' }), slot('break')],
		[slot('b', { lesson: 'b' }), slot('talk')]
	]
};
const TITLES = new Map(['a', 'b', 'c'].map((id) => [id, id]));
const PLAN: ClassPlan = { name: 'Networks', lessons: ['a', 'b'], size: 100 };
const quiz = { type: 'quiz', id: 'quiz' };
const LESSON = {
	steps: [
		{ id: 'one', blocks: [quiz] },
		{ id: 'two', blocks: [] },
		{ id: 'solve', challenge: true, blocks: [quiz] },
		{ id: 'after', blocks: [] }
	]
} as unknown as Lesson;

const partsWith = (change: Partial<ClassPlan> = {}): Part[] => partsOf({ ...PLAN, ...change }, READY, TITLES);
const ids = (all: readonly { id: string }[]): string => all.map(({ id }) => id).join(' ');
const placeOf = ({ part, slide, click }: Slideshow): string => `${part.id}/${slide.id}${'+'.repeat(click)}`;

it.each([
	['a b', 'a break b talk'],
	['b', 'break b talk'],
	['b a', 'b break a talk'],
	['a b c unknown', 'a break b c talk'],
	['c', 'break talk c']
])('a ready plan with the lessons %s runs as %s', (lessons, order) => {
	expect(ids(partsWith({ lessons: lessons.split(' ') }))).toBe(`_join ${order} _end`);
});

it("without a ready plan, the class's lessons run in order, or else the whole course", () => {
	expect(ids(partsOf({ ...PLAN, lessons: ['c', 'a'] }, undefined, TITLES))).toBe('_join c a _end');
	expect(ids(partsOf(undefined, undefined, TITLES))).toBe('_join a b c _end');
});

it("the homework comes last, and the teacher's notes are left out", () => {
	expect(partsWith().at(-1)!.kind).toBe('end');
	expect(partsWith({ due: 1, homework: ['c'] }).at(-1)!.kind).toBe('homework');
	expect(JSON.stringify(partsWith())).not.toContain('Private');
});

it('a clicker reveals each answer after its question, and none on its way back', () => {
	const show = new Slideshow({ parts: partsWith, lesson: () => LESSON });
	const walk = (by: -1 | 1, length: number): string =>
		Array.from({ length }, () => (show.step(by), placeOf(show)))
			.join(' ')
			.replaceAll('a/', '');
	expect(walk(1, 12)).toBe(
		'title answers.one.quiz answers.one.quiz+ answers.one.quiz++ answers.one.quiz+++ ' +
			'figure.mesh.1 figure.mesh.1+ figure.mesh.2 figure.mesh.2+ discuss discuss+ break/title'
	);
	expect(walk(-1, 7)).toBe('discuss figure.mesh.2 figure.mesh.1 answers.one.quiz title _join/title _join/title');
});

it("a plan's vote comes before the lesson, and the clicker passes the other polls", () => {
	const lesson = { steps: ['one', 'two'].map((id) => ({ id, blocks: [quiz] })) } as unknown as Lesson;
	const slides = slidesOf(
		{ ...slot('a', { lesson: 'a', vote: ['two'] }), kind: 'activity', isAssigned: false },
		lesson
	);
	expect(ids(slides.filter(({ isOnRequest }) => !isOnRequest))).toBe('answers.two.quiz title');
	expect(ids(slides)).toContain('answers.one.quiz');
});

it("a plan chooses its polls and figures, also a challenge's, and the rest of its time is for working", () => {
	const chosen = { vote: ['solve'], review: [], figures: [{ ...figures[0]!, isOptional: true }], discuss: 'Why?' };
	const slidesWith = (more: Partial<PlanSlot>) =>
		slidesOf({ ...slot('a', { lesson: 'a', ...chosen, ...more }), kind: 'activity', isAssigned: false }, LESSON);
	const stops = (more: Partial<PlanSlot>): string => ids(slidesWith(more).filter(({ isOnRequest }) => !isOnRequest));
	expect(stops({})).toBe('answers.solve.quiz title discuss');
	expect(stops({ vote: [], review: ['one'] })).toBe('title answers.one.quiz discuss');
	expect(stops({ vote: [] })).toBe('title discuss');
	expect(ids(slidesWith({}))).toContain('figure.mesh.2');
	expect(workingMinutes(20, slidesWith({ review: ['one'], figures }))).toBe(13);
});

it.each<[string, Partial<PollState>, ReturnType<typeof afterClick>]>([
	["a poll that hasn't reached the learners", { phase: POLL.first, isAwaited: true }, 'wait'],
	['a poll in which nobody votes', { phase: POLL.first, isAwaited: true, shownMs: 4000 }, POLL.second],
	['a vote whose case is still being made', { phase: POLL.first, film: 'coming', shownMs: 8000 }, 'wait'],
	['a vote whose picture has just appeared', { phase: POLL.first }, 'wait'],
	['a vote in which the room agrees', { phase: POLL.first, isAgreed: true, shownMs: 2000 }, POLL.run],
	['a second vote that has just begun', { phase: POLL.second }, 'wait'],
	['a vote without a case', { phase: POLL.second, film: 'none', shownMs: 2000 }, POLL.result],
	['a case that is on its way', { film: 'coming', shownMs: 8000 }, 'wait'],
	['a case that never comes', { film: 'none' }, POLL.result],
	['a case that has just begun', {}, 'wait'],
	['a case that is playing', { shownMs: 2000 }, 'outcome'],
	['an outcome that has just appeared', { film: 'outcome' }, 'wait'],
	['an outcome that the room has seen', { film: 'outcome', shownMs: 2000 }, POLL.result],
	['the answer', { phase: POLL.result }, 'leave']
])('a click in %s', (_, state, next) => {
	const usual = { phase: POLL.run, film: 'ready', shownMs: 100, isAwaited: false, isAgreed: false } as const;
	expect(afterClick({ ...usual, ...state })).toBe(next);
});

it("in a poll's address, the first click still shows the answer", () => {
	const phases = [0, 1, 2, 3];
	const written = phases.map((click) => convertClick('answers.one.quiz', click));
	expect(written).toEqual([0, 3, 2, 1]);
	expect(written.map((click) => convertClick('answers.one.quiz', click))).toEqual(phases);
	expect(convertClick('watch', 1)).toBe(1);
});

it('the film is only shown on request, ends before the challenge, and leads on to the answers', () => {
	const show = new Slideshow({ parts: partsWith, lesson: () => LESSON });
	show.goTo('a', 'watch');
	expect([0, 1].map(() => (show.step(1), placeOf(show)))).toEqual(['a/watch+', 'a/answers.one.quiz']);
	show.goTo('a', 'watch');
	show.step(-1);
	expect(placeOf(show)).toBe('a/title');
});

it('an address without a slide, or with the slide that used to announce the challenge, shows the title', () => {
	const show = new Slideshow({ parts: partsWith, lesson: () => LESSON });
	expect(['', 'challenge'].map((slide) => (show.goTo('a', slide), placeOf(show)))).toEqual(['a/title', 'a/title']);
});

it('incidents, projects and assigned lessons are never played', () => {
	for (const kind of ['incident', 'project'])
		expect(ids(slidesOf(partsWith()[3]!, { ...LESSON, [kind]: {} }))).toBe('title');
	for (const assigned of [{ due: 1 }, { due: 1, homework: ['a'] }])
		expect(slidesOf(partsWith(assigned)[1]!, LESSON)).toMatchObject([
			{ id: 'title' },
			{ ask: 'Why?', answer: undefined }
		]);
});

it.each([
	['为什么？（因为（这样）。）', '为什么？', '因为（这样）。'],
	['Is one (or two) enough? (No.)', 'Is one (or two) enough?', 'No.'],
	['Which did you have?', 'Which did you have?', undefined]
])('the discussion %j keeps its answer apart', (discuss, ask, answer) => {
	const part: Part = { ...slot('talk'), kind: 'activity', discuss, isAssigned: false };
	expect(slidesOf(part, undefined)[1]).toMatchObject({ ask, answer });
});

it('the place survives a change of the plan, and a lesson that fails to load is passed', () => {
	let lessons = ['a', 'b'];
	const show = new Slideshow({ parts: () => partsWith({ lessons }), lesson: () => null });
	show.goTo('a');
	show.step(1);
	lessons = ['b', 'a'];
	expect(placeOf(show)).toBe('a/figure.mesh.1');
	lessons = ['b'];
	expect(placeOf(show)).toBe('break/title');
});

it('the address keeps the place during an interruption', () => {
	const address = { part: 'a', slide: 'watch', click: '2', show: '#/class/help=0a1b' };
	expect(readAddress(writeAddress(address))).toEqual(address);
	expect(writeAddress({})).toBe('#/class/projector');
});
