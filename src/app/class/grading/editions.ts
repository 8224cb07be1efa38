import type { OtherEditions } from '../../../core/grading/choose-edition.ts';
import { COURSE_TITLES, loadData } from '../../catalog/site-index.ts';

/**
 * Loads the other editions (published versions) of a lesson. Editions aren't cached for offline use, because only
 * teachers need them.
 */
export async function loadEditions(lesson: string): Promise<OtherEditions> {
	try {
		const file = (await COURSE_TITLES.request()).course.find(({ id }) => id === lesson)?.editions;
		return file === undefined ? [] : await loadData<OtherEditions>(file);
	} catch {
		return 'unavailable';
	}
}
