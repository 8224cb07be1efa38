import { writeRoute } from './route.ts';

/** Where the site is, without what only this window has, such as `?deck`. A lesson's own page would only open its lesson. */
export function siteAddress(): string {
	const { origin, pathname } = new URL(document.baseURI);
	return origin + pathname.replace(/[^/]*$/, (file) => (file === 'index.html' ? file : ''));
}

/** What "Bring everyone here" hands out. */
export const stepAddress = (lesson: string, step: string): string =>
	siteAddress() + writeRoute({ page: 'lesson', lesson, step });
