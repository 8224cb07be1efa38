import type { Replay } from '../../classroom/table/marking.ts';
import type { Report } from '../../classroom/uploads/report.ts';
import { unpackAttempts } from '../../classroom/progress/attempts.ts';
import type { Replayed } from '../../core/grading/attempt.ts';
import { replayAttempts } from '../../core/grading/replay.ts';
import type { Recording } from '../../core/world/recording.ts';
import { World } from '../../core/world/whole-world.ts';
import { otherEditions } from '../../site/editions.ts';
import { simulationName } from '../../site/simulation-name.ts';
import type { Course } from './course.ts';

export function replayAll(
	replays: readonly Replay[],
	course: Course,
	seconds: number
): Map<Report, Record<string, Replayed>> {
	const results = new Map<Report, Record<string, Replayed>>();
	const show = (text: string): unknown => process.stderr.isTTY && process.stderr.write(`\r\x1b[K${text}`);
	const createWorld = (beginning: Recording): World => new World(beginning);
	for (const [i, { report, lesson, seed, attempts }] of replays.entries()) {
		show(`Replaying ${i + 1} of ${replays.length}`);
		const written = course.lesson(lesson);
		const limit = performance.now() + seconds * 1000;
		const isOverdue = (): boolean => performance.now() > limit;
		const replayed = replayAttempts(written, seed, unpackAttempts(attempts), {
			createWorld,
			isOverdue,
			editions: otherEditions(written),
			simulation: simulationName()
		});
		results.set(report, { ...results.get(report), [lesson]: replayed });
	}
	show('');
	return results;
}
