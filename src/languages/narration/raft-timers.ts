// Puts a manager's election timer into words, for the Raft diagram and its text version.
import type { RaftManager, RaftViewModel } from '../../core/view/raft/raft.ts';
import type { ClusterTexts } from '../en/cluster.ts';

export interface TimerState {
	/** Alternatives, longest first. */
	wordings: readonly string[];
	isTrouble: boolean;
	/** When the timer runs out, in virtual ms. Undefined for a manager without one, such as the leader. */
	endsAt?: number;
}

export interface TimerOptions {
	now: number;
	texts: ClusterTexts;
	/** True to leave out the seconds, which would tell who asks for votes first. */
	isAsked: boolean;
	/** The manager whose timer has just run out. The trace has already started it again. */
	timedOut?: string | undefined;
}

/** Heartbeats are a second apart, so a timer that's older than this has missed one. */
const MISSED_MS = 1500;

/** Returns undefined if there's nothing to say about a manager's timer. */
export function timerState(manager: RaftManager, view: RaftViewModel, options: TimerOptions): TimerState | undefined {
	const { now, texts, isAsked, timedOut } = options;
	const { machine, timer, role, follows, mark } = manager;
	const t = texts.raft.timer;
	if (role === 'leader' && mark.isStranded) return { wordings: t.unheard, isTrouble: true };
	if (role === 'leader' && view.managers.some((other) => other.timer)) return { wordings: t.sends, isTrouble: false };
	if (!timer) {
		const isLost = role === 'follower' && follows === '' && view.seenBy === '';
		return isLost ? { wordings: t.hasNoLeader, isTrouble: true } : undefined;
	}
	const isHearing = machine !== timedOut && hearsLeader(manager, view, now);
	// Old heartbeats aren't kept, so a timer in the past can look older than it was.
	const from = isHearing ? Math.max(timer.from, Math.floor(now / 1000) * 1000 - 1000) : timer.from;
	const endsAt = machine === timedOut ? now : from + timer.ms;
	const seconds = isAsked ? undefined : Math.max(0, Math.ceil((endsAt - now) / 1000));
	const wordings = isHearing ? t.hears(follows) : role === 'candidate' ? t.again(seconds) : t.silent(seconds);
	return { wordings, isTrouble: !isHearing, endsAt };
}

function hearsLeader(
	{ machine, timer, follows, side, reachable }: RaftManager,
	view: RaftViewModel,
	now: number
): boolean {
	const leader = view.managers.find(({ machine }) => machine === follows);
	if (leader?.role !== 'leader' || leader.side !== side) return false;
	const pair = [machine, follows].sort().join();
	if (view.troubles.some(({ a, b, isCut }) => isCut && [a, b].join() === pair)) return false;
	const isCalm = view.seenBy === '' && reachable && view.loss === 0 && view.troubles.length === 0;
	return isCalm || now - timer!.from < MISSED_MS;
}
