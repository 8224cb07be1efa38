import { isCutShort, type Wait } from '../../../../core/view/reducers/task-history.ts';
import { MOMENT_MS, nextWait, type TaskBar, type Phase, type Rollout } from '../../../../core/view/rollout/rollout.ts';

/** The start and end of a horizontal range, in px. */
export type Span = readonly [number, number];

/**
 * The geometry of a timer. `from`, `reached` and `to` are the x coordinates of its start, its current progress and its
 * end.
 */
export interface Bracket {
	from: number;
	reached: number;
	to: number;
	y: number;
	/** True if the timer started before the chart's left edge. */
	isOpenLeft: boolean;
	/** How the bracket ends: when the timer expires, when it was cancelled, or at the chart's edge before either. */
	end: 'expires' | 'cut' | 'open';
}

/** The geometry of a task's bar, in px. */
export interface BarLayout {
	/** The y coordinate of the bar's centre. */
	y: number;
	height: number;
	span: Span;
	phases: { phase: Phase; span: Span }[];
	routed: Span[];
	checks: { x: number; result: TaskBar['checks'][number]['result'] }[];
	brackets: Bracket[];
}

/** Vertical distances between lanes, in px. `labelled` is the smallest distance at which text fits inside a bar. */
export const PITCH = { most: 28, labelled: 17, single: 15, least: 3 } as const;

/**
 * Assigns a lane to each task of a slot. Consecutive tasks never share a lane, which leaves space after each bar to say
 * why the task ended.
 */
export function lanesOf(bars: readonly TaskBar[]): number[] {
	const ends: number[] = [];
	let before = -1;
	return bars.map(({ phases, end }) => {
		const free = ends.findIndex((t, lane) => lane !== before && t <= phases[0]!.from);
		before = free < 0 ? ends.length : free;
		ends[before] = end?.t ?? Infinity;
		return before;
	});
}

export function bracketOf(wait: Wait, rollout: Rollout, x: (t: number) => number, y: number): Bracket {
	const { from, to } = wait;
	const reached = x(Math.min(to, rollout.to));
	// The scale is clamped, so times beyond the axis all have the same position.
	const isBeyond = rollout.isLive ? x(to - MOMENT_MS) === x(Infinity) : to - MOMENT_MS > rollout.to;
	return {
		from: x(from),
		reached,
		to: rollout.isLive ? x(to) : reached,
		y,
		isOpenLeft: from + MOMENT_MS < rollout.from,
		end: isBeyond ? 'open' : isCutShort(wait) ? 'cut' : 'expires'
	};
}

/**
 * Returns true for waits during which the task isn't running: a restart delay, or the time until a failure is detected.
 */
export const isIdle = ({ kind }: Wait): boolean => kind === 'restart' || kind === 'unnoticed';

const isBeforeStart = (phase: Phase): boolean => phase === 'waiting' || phase === 'pulling';

/**
 * Computes the geometry of a task's bar.
 * @param coveredUntil the time until which the previous task occupies the same lane. Waiting and pulling before that
 * time aren't drawn.
 */
export function placeBar(
	bar: TaskBar,
	rollout: Rollout,
	x: (t: number) => number,
	y: number,
	height: number,
	coveredUntil: number
): BarLayout {
	const delay = bar.waits.find(({ kind }) => kind === 'restart');
	const phases = bar.phases
		.map(({ phase, from, to }) => {
			const hidden = Math.max(isBeforeStart(phase) ? coveredUntil : 0, phase === 'waiting' ? (delay?.to ?? 0) : 0);
			return { phase, span: [x(Math.max(from, hidden)), x(to)] as const };
		})
		.filter(
			({ phase, span }) =>
				span[1] - span[0] >= (phase === 'waiting' ? 6 : phase === 'listening' || phase === 'running' ? 0.5 : 2)
		);
	// Merge adjacent phases of the same kind. They occur when a phase between them, such as a quick pull, was too short
	// to draw.
	for (let i = phases.length - 1; i > 0; i--) {
		const [one, next] = [phases[i - 1]!, phases[i]!];
		if (one.phase === next.phase) phases.splice(i - 1, 2, { phase: one.phase, span: [one.span[0], next.span[1]] });
	}
	// If health check icons would overlap, keep the most recent.
	const checks: BarLayout['checks'] = [];
	for (const { t, result } of [...bar.checks].reverse())
		if ((checks.at(-1)?.x ?? Infinity) - x(t) >= Math.min(height, 14)) checks.push({ x: x(t), result });
	const running = nextWait(bar.waits, rollout);
	const waits = bar.waits.flatMap((wait) =>
		isIdle(wait) ? [wait] : wait === running ? [{ ...wait, from: rollout.to, ms: wait.to - rollout.to }] : []
	);
	const right = x(bar.phases.at(-1)!.to);
	return {
		y,
		height,
		span: [phases[0]?.span[0] ?? right, right],
		phases,
		routed: bar.routed.map(({ from, to }) => [x(from), x(to)]),
		checks,
		brackets: waits.map((wait) => bracketOf(wait, rollout, x, y))
	};
}
