import type { ProgressStore } from '../../../work/progress/progress-store.svelte.ts';
import { lessons } from '../../catalog/site-index.ts';

/**
 * The index of the lesson behind which the course goes on after an incident. A learner who hasn't reached the incident's chapter
 * yet goes back to their route, because the next incident may need what they haven't learned.
 * @param at the incident's index
 */
export function placeOnRoute(at: number, progress: ProgressStore): number {
	const start = lessons.findIndex(({ chapter }) => chapter === lessons[at]?.chapter);
	const furthest = lessons.findLastIndex(({ id }, i) => i < start && progress.of(id)?.done.length);
	return furthest >= 0 && furthest + 1 < start ? furthest : at;
}
