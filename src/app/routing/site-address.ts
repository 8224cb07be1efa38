import { writeRoute } from './route.ts';

/** Returns the site's base URL for shared links, without the query string or the file name of a lesson's page. */
export function siteAddress(): string {
	// In a live class, use the address that learners can reach, because the teacher's own page is at 127.0.0.1.
	const { origin, pathname } = new URL(document.documentElement.dataset['room'] ?? document.baseURI);
	// eslint-disable-next-line regexp/no-super-linear-move -- The site's own path is short.
	return origin + pathname.replace(/[^/]*$/, (file) => (file === 'index.html' ? file : ''));
}

/** Returns the full URL of a lesson step, for "Bring everyone here". */
export const stepAddress = (lesson: string, step: string): string =>
	siteAddress() + writeRoute({ page: 'lesson', lesson, step });
