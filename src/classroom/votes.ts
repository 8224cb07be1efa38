import { predictionsOf, type BlockOf, type Lesson, type Step } from '../core/lesson/lesson-types.ts';
import { voteKey, type Poll, type Work } from './live-protocol.ts';
import { talliesOf } from './table/answers.ts';

/** A room is split unless this share of the votes is for one choice. Source: Crouch and Mazur, "Peer Instruction", 2001. */
const AGREEMENT = 0.7;

/** A run that was opened this long ago belongs to an earlier lesson. */
const RUN_MS = 30 * 60_000;
/** A run that was opened this long ago isn't even continued by a reload, or by going back. */
const STALE_MS = 6 * 3_600_000;

/** One time that a room is asked a question, with both rounds of voting. */
export interface PollRun {
	/** When it was opened, in Unix milliseconds. This is `Poll.run`. */
	id: number;
	/** The run before it, whose result is shown if nobody votes in this one. */
	before?: number;
	isRevealed: boolean;
}

/** What the projector knows about a learner. */
export type Voter = Pick<Work, 'lessons' | 'votes'> & { isAway?: boolean };

/**
 * Returns a question as the lesson's film asks it, with backticks around code, or undefined if it has no such wording.
 * A poll is seen without its step's text, and that wording includes the premise.
 */
export function withPremise(step: Step, question: BlockOf<'predict' | 'quiz'>): string | undefined {
	const index = predictionsOf(step).findIndex((one) => one === question);
	return step.actionCaptions?.find(({ ask }) => ask === index)?.text;
}

export const isPollRun = (value: unknown): value is PollRun =>
	typeof (value as Partial<PollRun> | null)?.id === 'number';

/**
 * Returns a question's run after a click. Voting only starts afresh if the teacher comes to the question anew, after the
 * room has seen its answer.
 * @param shown `asked` if the teacher has just come to the question, and `voting` for any other time that it's open
 */
export function nextRun(
	last: PollRun | undefined,
	shown: 'asked' | 'voting' | 'case' | 'answer',
	now: number
): PollRun | undefined {
	if (shown === 'case') return last;
	if (shown === 'answer') return last && { ...last, isRevealed: true };
	if (!last || now - last.id >= (shown === 'asked' ? RUN_MS : STALE_MS)) return { id: now, isRevealed: false };
	if (!last.isRevealed) return last;
	return shown === 'asked' ? { id: now, before: last.id, isRevealed: false } : { ...last, isRevealed: false };
}

/** Returns true if a learner has voted in either round of a poll. */
export const hasVoted = (poll: Poll, { votes = {} }: Voter): boolean =>
	([1, 2] as const).some((round) => voteKey({ ...poll, round }) in votes);

/** Returns the learners who take part in a poll. A vote still counts if its phone has gone to sleep since. */
export const votersIn = (poll: Poll, learners: readonly Voter[]): Voter[] =>
	learners.filter((one) => !one.isAway || hasVoted(poll, one));

export const isVotes = (value: unknown): value is Record<string, number> =>
	typeof value === 'object' && value !== null && !Array.isArray(value) && Object.values(value).every(Number.isInteger);

/**
 * Counts a round's votes for each choice of its question. In the first round, a learner who's there but doesn't vote is
 * counted with their first answer in the lesson, if they have one. That doesn't hold if they've pointed at their own
 * cluster there, which can have another right answer.
 */
export function countVotes(
	poll: Poll,
	lesson: Pick<Lesson, 'id' | 'steps'>,
	choices: number,
	all: readonly Voter[]
): number[] {
	const learners = votersIn(poll, all);
	const votes = learners.map(({ votes }) => votes?.[voteKey(poll)]);
	const step = lesson.steps.find(({ id }) => id === poll.step);
	const isPointed = step && predictionsOf(step).some(({ id, point }) => id === poll.question && point);
	const silent = learners.flatMap(({ lessons }, i) =>
		poll.round === 1 && !isPointed && votes[i] === undefined ? { name: '', lessons } : []
	);
	const answers = talliesOf(lesson, silent).find(({ key }) => key === `${poll.step}/${poll.question}`);
	return Array.from(
		{ length: choices },
		(_, choice) => votes.filter((vote) => vote === choice).length + (answers?.choices[choice]?.names.length ?? 0)
	);
}

export const sumOf = (counts: readonly number[]): number => counts.reduce((sum, count) => sum + count, 0);

/** Returns true if so many have voted for one choice that there's nothing to argue about. */
export const isAgreed = (counts: readonly number[]): boolean =>
	sumOf(counts) > 0 && Math.max(...counts) >= AGREEMENT * sumOf(counts);
