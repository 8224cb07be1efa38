// Lays out the managers' election timers, and the heartbeats that refill them.
import type { RaftViewModel } from '../../../../core/view/raft/raft.ts';
import { timerState, type TimerOptions } from '../../../../languages/narration/raft-timers.ts';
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

const BAR = 7;
/** The room for the heartbeats' line, before the bars. */
const LEAD_IN = 9;
/** A row from this height has words above its bar. */
const WORDS_FROM = 27;

export function timerLayout(view: RaftViewModel, frame: Frame, { x, width }: Stretch, options: TimerOptions): Timers {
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
		const state = timerState(manager, view, options);
		if (!row || !state) continue;
		const { wordings, isTrouble, endsAt } = state;
		const tone = isTrouble ? 'bad' : 'quiet';
		const middle = row.y + row.height / 2;
		if (role === 'leader') timers.sources.push({ machine, x, y: middle });
		if (!timer || endsAt === undefined) {
			say(wordings, middle, tone);
			continue;
		}
		const hasWords = row.height >= WORDS_FROM && say(wordings, middle - 6, tone);
		const y = middle - BAR / 2 + (hasWords ? 7 : 0);
		const leader = isTrouble ? undefined : rowOf(frame, follows);
		const end = { x: x + LEAD_IN, y: y + BAR / 2 };
		const beat = leader && [{ x, y: leader.y + leader.height / 2 }, { x, y: end.y }, end];
		timers.bars.push({ machine, x: end.x, y, width: width - LEAD_IN, height: BAR, endsAt, ms: timer.ms, beat });
	}
	return timers;
}
