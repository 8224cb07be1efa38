import type { Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { isIncident } from '../guided.ts';
import { COURSE, courseLesson } from '../course.ts';

/** The course's incidents as they're written, each in all of its languages. Only the wanted ones are parsed. */
export function incidents(isWanted: (id: string) => boolean = () => true): { id: string; languages: Lesson[] }[] {
	const all = COURSE.files.filter((file) => isIncident(file) && isWanted(file.id)).map(courseLesson);
	return [...new Set(all.map(({ id }) => id))].map((id) => ({ id, languages: all.filter((one) => one.id === id) }));
}
