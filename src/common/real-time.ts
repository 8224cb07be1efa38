import type { Play } from '../core/lesson/run/player.ts';

/** For machines that have to wait for something outside: `yield* awaited(promise)`. */
export function* awaited<Result>(promise: Promise<Result>): Play<Result> {
	return (yield promise) as Result;
}

/** Runs a play on such machines. @returns undefined if it was given up because `isOver` */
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
