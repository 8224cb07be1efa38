/**
 * The script for the start page of a copy for posts. That copy has no full page, so links to a shared session, a
 * lesson, the sandbox or the fire drill open an embedded lab that fills the window.
 */
import { parseRoute } from '../../routing/route.ts';
import { applyTheme } from './theme.ts';

function openLab(options: Record<string, string>): void {
	// A session can be longer than servers allow in a query, so use the window's name (see embed/frame-url.ts).
	window.name = `?${String(new URLSearchParams({ ...options, page: String(performance.timeOrigin) }))}`;
	location.replace('embed-live.html');
}

/** True if the copy has this lesson. Otherwise, the start page says how to add it. */
const isCopied = (lesson: string): boolean =>
	document.documentElement.dataset['lessons']?.split(' ').includes(lesson) === true;

function followRoute(): void {
	const route = parseRoute(location.hash);
	if (route.page === 'shared') openLab({ state: route.link });
	else if (route.page === 'drill') openLab({ drill: '' });
	else if (route.page === 'start') openLab({});
	else if (route.page === 'lesson' && isCopied(route.lesson))
		openLab({
			lesson: route.lesson,
			...(/^\d+$/.test(route.step) ? { variant: route.step } : { steps: `${route.step}..` })
		});
}

applyTheme();
followRoute();
addEventListener('hashchange', followRoute);
