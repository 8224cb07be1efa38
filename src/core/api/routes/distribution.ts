import { json, type Route } from '../route.ts';

/**
 * The route that `docker service create` uses to resolve an image's digest. Source: moby
 * api/server/router/distribution.
 */
export const distributionRoutes: readonly Route[] = [
	{
		method: 'GET',
		path: '/distribution/:name*/json',
		since: '1.30',
		*handler({ backend, params, header }) {
			return json(200, yield* backend.images.distribution(params['name']!, header('X-Registry-Auth')));
		}
	}
];
