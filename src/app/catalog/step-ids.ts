import type { Steps } from '../../classroom/progress/code.ts';
import { headOf, type CourseEntry } from './site-index.ts';

/**
 * Returns each lesson's step IDs, which are needed to read and write progress codes. The IDs are the same in all
 * languages.
 */
export function stepIdsOf(course: readonly CourseEntry[]): Steps {
	return new Map(
		course.map(({ id, languages, earlierSteps = [] }) => [
			id,
			[headOf({ languages }).steps.map((step) => step.id), ...earlierSteps]
		])
	);
}
