import { POLL } from './address.ts';

/** How long the clicker waits for a case or a figure that's still being made, in real ms. After that, a click goes on without it. */
export const CASE_WAIT_MS = 30_000;
/** The time in which a new poll reaches every learner's page, in real ms. */
const ARRIVAL_MS = 3500;
/** The least time for which a question's picture, its second vote, its case and its outcome stay, in real ms. A double click skips none. */
const LOOK_MS = 1500;

export interface PollState {
	/** One of `POLL`. */
	phase: number;
	/** The state of the film that answers the poll. An overdue one counts as `none`. */
	film: 'none' | 'coming' | 'ready' | 'outcome';
	/** How long the phase and the film's state have been what they are, in real ms. */
	shownMs: number;
	/** True if learners are there, and none of them has voted yet. */
	isAwaited: boolean;
	isAgreed: boolean;
}

/** Returns what a click does in a poll: wait, go to the case's outcome, leave the slide, or go to a phase. */
export function afterClick({
	phase,
	film,
	shownMs,
	isAwaited,
	isAgreed
}: PollState): 'wait' | 'outcome' | 'leave' | number {
	if (phase === POLL.result) return 'leave';
	// The vote waits for the case as well, because the case's first picture is part of the question.
	if (film === 'coming') return 'wait';
	if (phase === POLL.first) {
		if (shownMs < (isAwaited ? ARRIVAL_MS : film === 'none' ? 0 : LOOK_MS)) return 'wait';
		if (!isAgreed) return POLL.second;
	}
	if (phase === POLL.second && shownMs < LOOK_MS) return 'wait';
	if (film === 'none') return POLL.result;
	if (phase !== POLL.run) return POLL.run;
	if (shownMs < LOOK_MS) return 'wait';
	return film === 'ready' ? 'outcome' : POLL.result;
}
