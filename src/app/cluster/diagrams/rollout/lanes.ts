import type { Wait } from '../../../../core/view/fold/task-life.ts';
import { nextWait, type LifeBar, type Phase, type Rollout } from '../../../../core/view/rollout.ts';

/** From and to, in pixels. */
export type Span = readonly [number, number];

/** A timer: solid as far as it has run, and dotted from there to its end. */
export interface Bracket {
	from: number;
	reached: number;
	to: number;
	y: number;
}

/** A task's marks, in pixels. */
export interface BarPlace {
	/** Its middle. */
	y: number;
	height: number;
	span: Span;
	phases: { phase: Phase; span: Span }[];
	routed: Span[];
	checks: { x: number; result: LifeBar['checks'][number]['result'] }[];
	brackets: Bracket[];
}

/** Distances between lanes. Below `labelled`, there's no room for text in a bar. */
export const PITCH = { most: 28, labelled: 17, single: 15, least: 3 } as const;

/** The lane of each task of a slot. A task is never in its predecessor's lane, where the reason for its end goes. */
export function lanesOf(bars: readonly LifeBar[]): number[] {
	const ends: number[] = [];
	let before = -1;
	return bars.map(({ phases, end }) => {
		const free = ends.findIndex((t, lane) => lane !== before && t <= phases[0]!.from);
		before = free < 0 ? ends.length : free;
		ends[before] = end?.t ?? Infinity;
		return before;
	});
}

export function bracketOf({ from, to }: Wait, rollout: Rollout, x: (t: number) => number, y: number): Bracket {
	const reached = x(Math.min(to, rollout.to));
	return { from: x(from), reached, to: rollout.isLive ? x(to) : reached, y };
}

/** These two pass while nothing is running, so they have the lane to themselves. */
export const isIdle = ({ kind }: Wait): boolean => kind === 'restart' || kind === 'unnoticed';

const isBeforeStart = (phase: Phase): boolean => phase === 'waiting' || phase === 'pulling';

/** @param coveredUntil in a shared lane, its predecessor hides how it got ready until then */
export function placeBar(
	bar: LifeBar,
	rollout: Rollout,
	x: (t: number) => number,
	y: number,
	height: number,
	coveredUntil: number
): BarPlace {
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
	// A pull that's too short to be seen doesn't cut the wait in two.
	for (let i = phases.length - 1; i > 0; i--) {
		const [one, next] = [phases[i - 1]!, phases[i]!];
		if (one.phase === next.phase) phases.splice(i - 1, 2, { phase: one.phase, span: [one.span[0], next.span[1]] });
	}
	// Where checks are too close, the later ones matter more.
	const checks: BarPlace['checks'] = [];
	for (const { t, result } of [...bar.checks].reverse())
		if ((checks.at(-1)?.x ?? Infinity) - x(t) >= Math.min(height, 14)) checks.push({ x: x(t), result });
	const running = nextWait(bar.waits, rollout);
	const waits = bar.waits.flatMap((wait) =>
		isIdle(wait) ? [wait] : wait === running ? [{ ...wait, from: rollout.to }] : []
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
