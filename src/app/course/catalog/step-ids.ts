import type { Steps } from '../../../classroom/progress/code.ts';
import { headOf, type CourseEntry } from './site-index.ts';

/** What progress codes need to know of the lessons. All languages have the same steps. */
export function stepIdsOf(course: readonly CourseEntry[]): Steps {
	return new Map(course.map(({ id, languages }) => [id, headOf({ languages }).steps.map((step) => step.id)]));
}
