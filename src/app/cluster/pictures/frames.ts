import type { Reel } from '../film/reel.ts';

/** The limits of a GIF. docs/reference/limits.md states them. */
export const MAX_FRAMES = 100;
export const MAX_MEGABYTES = 5;
/** The shortest time between two frames, in ms. */
const FRAME_MS = 250;
/** The number of frames that a film's runs share. */
const RUN_FRAMES = 24;
/** How much longer the last frame stays, so that viewers notice the end of the loop, in ms. */
const REST_MS = 1500;

export class TooLargeError extends Error {
	override name = 'TooLargeError';
}

/** A position in a film, and how long a GIF shows it, in ms. */
export interface Frame {
	position: number;
	ms: number;
}

/**
 * Chooses the frames of a film's GIF: one for each still, and several for each run.
 * @throws TooLargeError
 */
export function framesOf({ film, starts, ms }: Reel): Frame[] {
	const runs = film.shots.map(({ picture }) => ('ms' in picture ? picture.ms : 0));
	const step = Math.max(FRAME_MS, runs.reduce((sum, run) => sum + run, 0) / RUN_FRAMES);
	const positions = runs.flatMap((run, shot) => {
		const count = Math.ceil(run / step);
		const offsets = [...Array.from({ length: count }, (_, i) => (i * run) / count), run];
		return offsets.filter((offset) => offset < film.shots[shot]!.ms).map((offset) => starts[shot]! + offset);
	});
	if (positions.length > MAX_FRAMES) throw new TooLargeError();
	return positions.map((position, i) => ({ position, ms: (positions[i + 1] ?? ms + REST_MS) - position }));
}
