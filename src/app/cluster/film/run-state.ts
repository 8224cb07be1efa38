import { sum } from 'd3';
import type { RecordedBeat } from '../../simulation/worker/beat-finder.ts';
import type { Point, Run, Scene } from './film.ts';

export interface RunState extends Pick<Scene, 'speed' | 'beat' | 'share'> {
	at: Point;
	/** The beat that's playing, or else the next one. */
	next: RecordedBeat | undefined;
}

/** A part of a run in which time either passes, or is held at `next`. */
export interface Stretch extends Pick<RunState, 'speed' | 'next'> {
	/** The real ms from the run's start, and the stretch's length. */
	start: number;
	ms: number;
	/** The virtual time at its start. */
	t: number;
	isHeld: boolean;
}

export function stretchesOf({ from, to, ms, beats = [] }: Run): Stretch[] {
	const runningMs = ms - sum(beats, ({ beat }) => beat.ms);
	const speed = runningMs > 0 ? (to.t - from.t) / runningMs : 0;
	const stretches: Stretch[] = [];
	let [start, t] = [0, from.t];
	for (const next of beats) {
		const waitMs = speed > 0 ? (next.at.t - t) / speed : 0;
		stretches.push(
			{ start, ms: waitMs, t, speed, next, isHeld: false },
			{ start: start + waitMs, ms: next.beat.ms, t: next.at.t, speed: 0, next, isHeld: true }
		);
		start += waitMs + next.beat.ms;
		t = next.at.t;
	}
	return [...stretches, { start, ms: ms - start, t, speed, next: undefined, isHeld: false }];
}

/** Returns how far a run has got after `elapsed` real ms. */
export function runState(run: Run, elapsed: number): RunState {
	if (elapsed < 0 || elapsed >= run.ms)
		return { at: elapsed < 0 ? run.from : run.to, speed: 0, share: 1, next: undefined };
	const { start, ms, t, speed, next, isHeld } = stretchesOf(run).findLast((one) => one.start <= elapsed)!;
	const at = { t: Math.floor(t + (elapsed - start) * speed), seq: (next?.at ?? run.to).seq };
	return isHeld ? { at, speed, next, beat: next!.beat, share: (elapsed - start) / ms } : { at, speed, next, share: 1 };
}
