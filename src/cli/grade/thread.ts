// Worker thread that replays one learner's lesson at a time. It posts undefined as a heartbeat, and finally the result.
import { parentPort } from 'node:worker_threads';
import { unpackAttempts } from '../../classroom/progress/attempts.ts';
import { REPORT_EVERY_MS } from '../../classroom/table/watchdog.ts';
import type { OtherEditions } from '../../core/grading/choose-edition.ts';
import { replayAttempts } from '../../core/grading/replay.ts';
import { NO_WORK_LIMIT } from '../../core/grading/work-limit.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { World } from '../../common/eager-world.ts';

export interface Job {
	lesson: Lesson;
	editions: OtherEditions;
	seed: number;
	attempts: unknown;
	/** Time limit in real seconds. If set, it replaces the default limit on simulated work. */
	seconds: number | undefined;
}

parentPort?.on('message', ({ lesson, editions, seed, attempts, seconds }: Job) => {
	const started = performance.now();
	const play = replayAttempts(lesson, seed, unpackAttempts(attempts), {
		createWorld: (beginning) => new World(beginning),
		editions,
		...(seconds !== undefined && {
			limit: NO_WORK_LIMIT,
			isOverdue: () => performance.now() - started > seconds * 1000
		})
	});
	for (let reportedAt = started; ;) {
		const { done, value } = play.next();
		if (done) return parentPort?.postMessage(value);
		if (performance.now() - reportedAt < REPORT_EVERY_MS) continue;
		reportedAt = performance.now();
		parentPort?.postMessage(undefined);
	}
});
