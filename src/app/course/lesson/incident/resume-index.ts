import type { ProgressStore } from '../../../storage/progress/progress-store.svelte.ts';
import { lessons } from '../../../catalog/site-index.ts';

/**
 * Returns the index of the lesson after which the course continues when an incident ends. Learners who jumped ahead to
 * the incident return to their furthest lesson, because the next incident may need later material.
 * @param at the incident's index in the course
 */
export function resumeIndex(at: number, progress: ProgressStore): number {
	const start = lessons.findIndex(({ chapter }) => chapter === lessons[at]?.chapter);
	const furthest = lessons.findLastIndex(({ id }, i) => i < start && progress.of(id)?.done.length);
	return furthest >= 0 && furthest + 1 < start ? furthest : at;
}
