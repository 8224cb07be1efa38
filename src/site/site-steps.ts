import type { CourseEntry } from '../app/catalog/site-index.ts';
import { indexIn } from './page-index.ts';

/** Returns the step IDs of each lesson in a site's files. The IDs are the same in all languages. */
export function siteSteps(files: ReadonlyMap<string, Uint8Array>): Map<string, string[]> {
	const read = (name: string): string => new TextDecoder().decode(files.get(name));
	const course = JSON.parse(read(indexIn(read('index.html')).course)) as CourseEntry[];
	return new Map(course.map(({ id, languages }) => [id, Object.values(languages)[0]!.steps.map((step) => step.id)]));
}
