import type { Play } from '../core/lesson/run/player.ts';

/** The equivalent of `await` inside a `Play` generator: `yield* awaited(promise)`. */
export function* awaited<Result>(promise: Promise<Result>): Play<Result> {
	return (yield promise) as Result;
}

/** Runs a `Play` generator, awaiting each promise that it yields. Returns undefined if `isOver` cancels it. */
export async function playInRealTime<Result>(
	play: Play<Result>,
	isOver: () => boolean = () => false
): Promise<Result | undefined> {
	let answer: unknown;
	while (!isOver()) {
		const next = play.next(answer);
		if (next.done) return next.value;
		answer = await next.value;
	}
	return undefined;
}
