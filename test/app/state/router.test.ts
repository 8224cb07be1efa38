import { expect, it } from 'vitest';
import type { Route } from '../../../src/app/routing/route.ts';
import { Router } from '../../../src/app/state/router.svelte.ts';

it('the last navigation wins, even if an earlier one takes longer to load', async () => {
	const loaded = new Map<Route['page'], () => void>();
	const address = {
		route: { page: 'home' } as const,
		listen() {},
		go: () => false,
		write() {},
		arrived: () => Promise.resolve()
	};
	const router: Router = new Router(address, async (route, isWanted) => {
		await new Promise<void>((resolve) => loaded.set(route.page, resolve));
		if (isWanted()) router.route = route;
	});
	router.go({ page: 'class' });
	router.go({ page: 'contents' });
	loaded.get('contents')!();
	await router.arrived();
	loaded.get('class')!();
	await new Promise((resolve) => setTimeout(resolve));
	expect(router.route).toEqual({ page: 'contents' });
});
