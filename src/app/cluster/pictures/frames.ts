import { range, sum } from 'd3';
import { travelOf } from '../../../core/view/moments/travel.ts';
import type { Film, Shot } from '../film/film.ts';
import type { Reel } from '../film/reel.ts';
import { stretchesOf, type Stretch } from '../film/run-state.ts';

/** The limits of a GIF. docs/reference/limits.md states them. */
export const MAX_SCENES = 100;
export const MAX_MEGABYTES = 5;
/** The shortest time between two scenes of a run, in ms. */
const FRAME_MS = 250;
/** The number of scenes that a film's runs share. */
const RUN_FRAMES = 24;
/** The shortest time between two scenes with a traveller, in ms, and the number of those that a film has. */
const TRAVEL_MS = 80;
const TRAVEL_FRAMES = 50;
/** How much longer the last frame stays, so that viewers notice the end of the loop, in ms. */
const REST_MS = 1500;
/** The usual time between two frames of a motion, in ms. */
const MOTION_MS = 60;
/** The number of frames that all motions share. */
const MOTION_FRAMES = 120;
/** The least time that a scene stands still after its motions, in ms. */
const ARRIVED_MS = 100;

export class TooLargeError extends Error {
	override name = 'TooLargeError';
}

/** A position in a film, and how long a GIF shows it, in ms. */
export interface Frame {
	position: number;
	ms: number;
}

/** Returns the parts of a shot in which something changes. Time is held while something travels. */
function partsOf({ picture }: Shot, { stories }: Film): Pick<Stretch, 'start' | 'ms' | 'isHeld'>[] {
	if (!('story' in picture)) return stretchesOf(picture);
	const travel = travelOf({ moments: stories[picture.story]!.moments, index: picture.moment });
	return [{ start: 0, ms: travel?.ms ?? 0, isHeld: true }];
}

/**
 * Chooses the frames of a film's GIF that show a new scene: one for each still, and several for each run and for each
 * traveller's way.
 * @throws TooLargeError
 */
export function framesOf({ film, starts, ms }: Reel): Frame[] {
	const parts = film.shots.map((shot) => partsOf(shot, film));
	const totalMs = (isHeld: boolean): number => sum(parts.flat(), (part) => (part.isHeld === isHeld ? part.ms : 0));
	const runStep = Math.max(FRAME_MS, totalMs(false) / RUN_FRAMES);
	const travelStep = Math.max(TRAVEL_MS, totalMs(true) / TRAVEL_FRAMES);
	const scenes = parts.flatMap((own, shot) => {
		const moving = own.flatMap(({ start, ms: length, isHeld }) => {
			const count = length < MOTION_MS ? 0 : Math.ceil(length / (isHeld ? travelStep : runStep));
			return range(count).map((i) => ({ offset: Math.ceil(start + (i * length) / count), isHeld }));
		});
		const end = { offset: Math.round(own.at(-1)!.start + own.at(-1)!.ms), isHeld: false };
		return [...moving, end]
			.filter(({ offset }) => offset < film.shots[shot]!.ms)
			.map(({ offset, isHeld }) => ({ position: starts[shot]! + offset, isHeld }));
	});
	if (scenes.filter(({ isHeld }) => !isHeld).length > MAX_SCENES) throw new TooLargeError();
	const positions = scenes.map(({ position }) => position);
	return positions.map((position, i) => ({ position, ms: (positions[i + 1] ?? ms + REST_MS) - position }));
}

/**
 * Adds the frames in which things move. A scene only gets longer if its motions need that.
 * @param motionMs how long each scene's motions take
 * @returns each scene's frames, whose positions count from its start. The last one has all motions finished.
 */
export function withMotions(scenes: readonly Frame[], motionMs: readonly number[]): Frame[][] {
	// A GIF counts in hundredths of a second.
	const step = Math.max(MOTION_MS, Math.ceil(sum(motionMs) / MOTION_FRAMES / 10) * 10);
	return scenes.map(({ ms }, scene) => {
		const count = Math.ceil(motionMs[scene]! / step);
		const moving = Array.from({ length: count }, (_, i) => ({ position: i * step, ms: step }));
		return [...moving, { position: count * step, ms: count > 0 ? Math.max(ARRIVED_MS, ms - count * step) : ms }];
	});
}
