import type { Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { isIncident } from '../guided.ts';
import { COURSE, courseLesson } from '../course.ts';

/** Parses the incidents that `isWanted` selects, in all languages, without choosing a variant. */
export function incidents(isWanted: (id: string) => boolean = () => true): { id: string; languages: Lesson[] }[] {
	const all = COURSE.files.filter((file) => isIncident(file) && isWanted(file.id)).map(courseLesson);
	return [...new Set(all.map(({ id }) => id))].map((id) => ({ id, languages: all.filter((one) => one.id === id) }));
}
