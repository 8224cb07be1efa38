import { unpackAttempts } from '../../../classroom/progress/attempts.ts';
import { REPORT_EVERY_MS } from '../../../classroom/table/watchdog.ts';
import type { Replayed } from '../../../core/grading/attempt.ts';
import type { OtherEditions } from '../../../core/grading/choose-edition.ts';
import { replayAttempts } from '../../../core/grading/replay.ts';
import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import type { Play } from '../../../core/lesson/player.ts';
import { drillCode } from '../../../core/world/swarmlab-program.ts';
import { World } from '../../../core/world/world.ts';

let unfinished: Play<Replayed> | undefined;

/**
 * Works out what a learner has done in a lesson, for a few seconds at a time, so that the page can tell a long replay from a hung one.
 * @returns undefined if it has to be called again, with the same arguments
 */
export function continueReplay(
	lesson: Lesson,
	seed: number,
	attempts: unknown,
	editions: OtherEditions
): Replayed | undefined {
	const play =
		unfinished ??
		replayAttempts(lesson, seed, unpackAttempts(attempts), {
			editions,
			createWorld: (beginning) => new World(beginning)
		});
	unfinished = undefined;
	for (const until = performance.now() + REPORT_EVERY_MS; performance.now() < until;) {
		const { done, value } = play.next();
		if (done) return value;
	}
	// A replay that has missed the drill's code begins again once `runTool` has loaded it.
	if (drillCode.isThere || !drillCode.wasMissed) unfinished = play;
	return undefined;
}
