// Lays out the managers' election timers, and the heartbeats that refill them.
import type { RaftManager, RaftViewModel } from '../../../../core/view/raft/raft.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Box } from '../layout/boxes.ts';
import { labelAt, sans, widthIn, type Label, type Tone } from '../layout/labels.ts';
import type { Point } from '../motion.ts';
import { rowOf, type Frame } from '../rows/frame.ts';
import type { Stretch } from './exchange-layout.ts';

export interface PlacedTimer extends Box {
	machine: string;
	/** When the timer runs out, and its whole length, in virtual ms. */
	endsAt: number;
	ms: number;
	/** The way of the leader's heartbeats, if they arrive. */
	beat: Point[] | undefined;
}

export interface Timers {
	bars: PlacedTimer[];
	/** Where a leader's heartbeats start. */
	sources: (Point & { machine: string })[];
	labels: Label[];
}

interface Options {
	now: number;
	texts: ClusterTexts;
	/** True to leave out the seconds, which would tell who asks for votes first. */
	isAsked: boolean;
	/** The manager whose timer has just run out. The trace has already started it again. */
	timedOut: string | undefined;
}

const BAR = 7;
/** The room for the heartbeats' line, before the bars. */
const LEAD_IN = 9;
/** A row from this height has words above its bar. */
const WORDS_FROM = 27;
/** Heartbeats are a second apart, so a timer that's older than this has missed one. */
const MISSED_MS = 1500;

export function timerLayout(view: RaftViewModel, frame: Frame, { x, width }: Stretch, options: Options): Timers {
	const { now, texts, isAsked, timedOut } = options;
	const t = texts.raft.timer;
	const timers: Timers = { bars: [], sources: [], labels: [] };
	const say = (wordings: readonly string[], middle: number, tone: Tone): boolean => {
		const font = sans(11.5, tone === 'quiet' ? 500 : 600);
		const text = wordings.find((one) => widthIn(one, font) <= width - LEAD_IN);
		if (text) timers.labels.push(labelAt(text, x + LEAD_IN, middle, font, tone));
		return text !== undefined;
	};
	for (const manager of view.managers) {
		const { machine, timer, role, follows } = manager;
		const row = rowOf(frame, machine);
		if (!row) continue;
		const middle = row.y + row.height / 2;
		if (role === 'leader' && (manager.mark.isStranded || view.managers.some((other) => other.timer))) {
			timers.sources.push({ machine, x, y: middle });
			say(manager.mark.isStranded ? t.unheard : t.sends, middle, manager.mark.isStranded ? 'bad' : 'quiet');
		}
		if (!timer && role === 'follower' && follows === '' && view.seenBy === '') say(t.hasNoLeader, middle, 'bad');
		if (!timer) continue;
		const isHearing = machine !== timedOut && hearsLeader(manager, view, now);
		// Old heartbeats aren't kept, so a timer in the past can look older than it was.
		const from = isHearing ? Math.max(timer.from, Math.floor(now / 1000) * 1000 - 1000) : timer.from;
		const endsAt = machine === timedOut ? now : from + timer.ms;
		const seconds = isAsked ? undefined : Math.max(0, Math.ceil((endsAt - now) / 1000));
		const wordings = isHearing ? t.hears(follows) : role === 'candidate' ? t.again(seconds) : t.silent(seconds);
		const hasWords = row.height >= WORDS_FROM && say(wordings, middle - 6, isHearing ? 'quiet' : 'bad');
		const y = middle - BAR / 2 + (hasWords ? 7 : 0);
		const leader = isHearing ? rowOf(frame, follows) : undefined;
		const end = { x: x + LEAD_IN, y: y + BAR / 2 };
		const beat = leader && [{ x, y: leader.y + leader.height / 2 }, { x, y: end.y }, end];
		timers.bars.push({ machine, x: end.x, y, width: width - LEAD_IN, height: BAR, endsAt, ms: timer.ms, beat });
	}
	return timers;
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
