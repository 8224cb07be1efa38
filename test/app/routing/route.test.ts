import { expect, test } from 'vitest';
import { parseRoute, writeRoute } from '../../../src/app/routing/route.ts';

test('existing URLs keep their routes, and a URL without a fragment opens the start page', () => {
	const lesson = (id: string, step = '') => ({ page: 'lesson', lesson: id, step });
	for (const [hash, route] of [
		['', { page: 'home' }],
		['#', { page: 'home' }],
		['#/', { page: 'home' }],
		['#/contents', { page: 'contents' }],
		['#/contents/deep-dive', { page: 'contents' }],
		['#/article/deep-dive/lock', { page: 'article', chapter: 'deep-dive', section: 'lock' }],
		['#/sandbox', { page: 'start' }],
		['#/sandbox/run', { page: 'sandbox' }],
		['#/lesson', lesson('')],
		['#/lesson/pi-swarm-mode', lesson('pi-swarm-mode')],
		['#/lesson/pi-swarm-mode/scale', lesson('pi-swarm-mode', 'scale')],
		['#lesson/pi-swarm-mode', lesson('pi-swarm-mode')],
		['#/something-else', lesson('')]
	] as const) {
		expect(parseRoute(hash), hash).toEqual(route);
		expect(parseRoute(writeRoute(parseRoute(hash))), hash).toEqual(route);
	}
});
