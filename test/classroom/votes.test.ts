import { expect, it } from 'vitest';
import { countVotes, isAgreed, nextRun, votersIn } from '../../src/classroom/votes.ts';
import type { Lesson } from '../../src/core/lesson/lesson-types.ts';

const LESSON = { id: 'one', steps: [{ id: 'a', blocks: [{ type: 'quiz', id: 'quiz', choices: [{}, {}] }] }] } as Lesson;
const answered = {
	one: { step: 'a', done: [], assisted: [], answers: { 'a/quiz': { choice: 1, sure: 'guess' as const } } }
};

it("counts each learner once in a round, and only takes a lesson's answer for a missing first vote", () => {
	const learners = [
		{ lessons: answered, votes: { 'one/a/quiz/1': 0, 'one/a/quiz/2': 1 } },
		{ lessons: answered },
		{ lessons: {}, votes: { 'one/a/quiz/1': 0, 'one/a/quiz/2': 7 } }
	];
	const rounds = ([1, 2] as const).map((round) =>
		countVotes({ lesson: 'one', step: 'a', question: 'quiz', round }, LESSON, 2, learners)
	);
	expect(rounds).toEqual([
		[2, 1],
		[0, 1]
	]);
});

it('a room only agrees if seven in ten votes are for one choice', () => {
	const rooms = [
		[7, 3],
		[6, 2, 2],
		[0, 0]
	];
	expect(rooms.map(isAgreed)).toEqual([true, false, false]);
});

it("going back keeps a poll's votes, and so does leaving it before its answer", () => {
	const first = nextRun(undefined, 'asked', 1000);
	expect(nextRun(nextRun(first, 'answer', 2000), 'voting', 3000)).toEqual(first);
	expect(nextRun(nextRun(first, 'case', 2000), 'asked', 3000)).toEqual(first);
});

it("doesn't count what a learner has pointed at in their own cluster", () => {
	const lesson = {
		id: 'one',
		steps: [{ id: 'a', blocks: [{ type: 'predict', id: 'quiz', point: {}, choices: [{}, {}] }] }]
	};
	const poll = { lesson: 'one', step: 'a', question: 'quiz', round: 1 } as const;
	expect(countVotes(poll, lesson as Lesson, 2, [{ lessons: answered }])).toEqual([0, 0]);
});

it('a repeated poll starts without votes, and only counts learners who are there or have voted in it', () => {
	const first = nextRun(undefined, 'asked', 1000)!;
	expect(nextRun(first, 'voting', 3_600_000), 'after a reload').toBe(first);
	expect(nextRun(first, 'voting', 86_400_000)!.id, 'on another day').toBe(86_400_000);
	const again = nextRun(nextRun(first, 'answer', 2000), 'asked', 3000)!;
	const poll = { lesson: 'one', step: 'a', question: 'quiz', round: 1, run: again.id } as const;
	const learners = [
		{ lessons: {}, votes: { 'one/a/quiz/1': 0, 'one/a/quiz/1/1000': 0 } },
		{ lessons: answered, votes: { 'one/a/quiz/1/1000': 1 }, isAway: true },
		{ lessons: {}, votes: { 'one/a/quiz/1/3000': 1 }, isAway: true }
	];
	expect([countVotes(poll, LESSON, 2, learners), votersIn(poll, learners).length]).toEqual([[0, 1], 2]);
});
