import { writeRoute } from './route.ts';

/** Where the site is, without what only this window has, such as `?deck`. A lesson's own page would only open its lesson. */
export function siteAddress(): string {
	// The teacher of a live class is at 127.0.0.1, which is of no use to the room.
	const { origin, pathname } = new URL(document.documentElement.dataset['room'] ?? document.baseURI);
	return origin + pathname.replace(/[^/]*$/, (file) => (file === 'index.html' ? file : ''));
}

/** What "Bring everyone here" hands out. */
export const stepAddress = (lesson: string, step: string): string =>
	siteAddress() + writeRoute({ page: 'lesson', lesson, step });
