import { unpackAttempts } from '../../../../classroom/progress/attempts.ts';
import { REPORT_EVERY_MS } from '../../../../classroom/table/watchdog.ts';
import type { ReplayResult } from '../../../../core/grading/attempt.ts';
import type { OtherEditions } from '../../../../core/grading/choose-edition.ts';
import { replayAttempts } from '../../../../core/grading/replay.ts';
import type { Lesson } from '../../../../core/lesson/lesson-types.ts';
import type { Play } from '../../../../core/lesson/run/player.ts';
import { drillModule } from '../../../../core/world/swarmlab-program.ts';
import { World } from '../../../../core/world/world.ts';

let unfinished: Play<ReplayResult> | undefined;

/**
 * Replays a learner's attempts for grading. Each call runs for only a few seconds, so that the page can distinguish a
 * long replay from a hung one.
 * @returns undefined if the replay is unfinished. Call again with the same arguments.
 */
export function continueReplay(
	lesson: Lesson,
	seed: number,
	attempts: unknown,
	editions: OtherEditions
): ReplayResult | undefined {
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
	// Discard a replay that needed the drill module before it was loaded. `runTool` loads the module and restarts the
	// replay.
	if (drillModule.isLoaded || !drillModule.wasAwaited) unfinished = play;
	return undefined;
}
