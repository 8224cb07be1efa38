import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { learnerIn } from '../../src/app/storage/progress/learner.ts';
import { ProgressStore } from '../../src/app/storage/progress/progress-store.svelte.ts';
import type { PageStorage } from '../../src/app/storage/storage.ts';
import { WorldStore } from '../../src/app/storage/world-store.ts';
import { attemptsToHandIn } from '../../src/app/work/saving/attempts.ts';
import { assignmentOf, readPlan } from '../../src/classroom/class-plan.ts';
import { signedFile } from '../../src/classroom/progress/checksum.ts';
import { assignedSeed } from '../../src/core/grading/assignment.ts';
import { withKnownMerges } from '../../src/site/editions.ts';
import { COURSE } from '../course/course.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { grade, type Row } from './grading.ts';
import { todaysLesson } from './sessions.ts';

export const LESSON_IDS = [...new Set(COURSE.files.map(({ id }) => id))];

/** Returns a learner's progress in today's course. */
export const progressIn = (storage: PageStorage): ProgressStore =>
	new ProgressStore(LESSON_IDS, (id) => withKnownMerges(todaysLesson(id)).steps, storage);

/** Hands in the assignment of the learner in `storage`, and grades the file. */
export async function handIn(storage: PageStorage): Promise<Row[]> {
	const { id, name, number, plan } = learnerIn(storage)!;
	const assignment = assignmentOf(readPlan(plan))!;
	const worlds = new WorldStore(storage);
	const attempts = assignment.lessons
		.map((lesson) => [lesson, attemptsToHandIn(worlds, lesson, assignedSeed(assignment, name, lesson))] as const)
		.filter(([, own]) => own.length > 0);
	const signature = { learner: { id, name, ...(number && { number }) }, assignment: plan };
	const path = join(temporaryFolder(), 'progress.json');
	writeFileSync(path, signedFile(progressIn(storage).all(), signature, Object.fromEntries(attempts)));
	return (await grade('--assignment', `#/class/${plan}`, path)).rows;
}
