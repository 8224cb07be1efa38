import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { editionName, stepLists, type ArchivedEdition } from '../core/grading/edition.ts';
import type { Lesson } from '../core/lesson/lesson-types.ts';
import { withMerges } from '../core/lesson/step-ids.ts';
import { inPackage, inProject } from './project-paths.ts';
import { unpackFiles } from './packed-page.ts';

let files: Map<string, Uint8Array> | undefined;

/** Returns the edition history of the built-in lessons: one JSONL file per lesson, with one line per edition. */
export function editionFiles(): Map<string, Uint8Array> {
	const [packed, folder] = [inPackage('editions.br'), inProject('lessons/editions')];
	return (files ??= existsSync(packed)
		? unpackFiles(readFileSync(packed))
		: new Map(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name))])));
}

/** Returns a lesson's saved editions, oldest first. */
export function savedEditions(id: string): ArchivedEdition[] {
	const lines = new TextDecoder().decode(editionFiles().get(`${id}.jsonl`)).split(/\r?\n/);
	return lines.filter(Boolean).map((line) => JSON.parse(line) as ArchivedEdition);
}

/**
 * Returns a built-in lesson's editions other than the current one. Returns [] for a custom lesson, even if it reuses a
 * built-in ID.
 */
export function otherEditions(lesson: Lesson): ArchivedEdition[] {
	const all = savedEditions(lesson.id);
	const others = all.filter(({ name }) => name !== editionName(lesson));
	return others.length < all.length ? others : [];
}

/** Returns the step IDs of those editions whose steps differ from today's. */
export const earlierSteps = (lesson: Lesson, editions = otherEditions(lesson)): string[][] =>
	stepLists(editions).filter((ids) => ids.join() !== lesson.steps.map(({ id }) => id).join());

/** Returns the lesson with those former IDs marked that its editions show to be merges. */
export const withKnownMerges = (lesson: Lesson): Lesson =>
	lesson.steps.some(({ was }) => was.length > 0)
		? { ...lesson, steps: withMerges(lesson.steps, earlierSteps(lesson)) }
		: lesson;
