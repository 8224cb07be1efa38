import { ApiError } from '../error.ts';
import { empty, json, logResponse, type RouteContext, type Route } from '../route.ts';
import { isOlder } from '../../era/api-version.ts';
import { logOptions } from './log-options.ts';

/** Source: moby api/server/router/swarm/cluster_routes.go. */
export const serviceRoutes: readonly Route[] = [
	{
		method: 'GET',
		path: '/services',
		responseType: 'service',
		*handler({ backend, query, version }) {
			const status = query.flag('status') && !isOlder(version, '1.41');
			return json(200, yield* backend.swarm.services({ filters: query.filters('invalid'), status }));
		}
	},
	{
		method: 'POST',
		path: '/services/create',
		body: 'ServiceSpec',
		requestType: 'serviceSpec',
		responseType: 'serviceCreated',
		*handler(call) {
			const { backend, json: body } = call;
			return json(201, yield* backend.swarm.createService(body(), registryOptions(call)));
		}
	},
	{
		method: 'GET',
		path: '/services/:id',
		responseType: 'service',
		*handler({ backend, params, query }) {
			const insertDefaults = query.strictFlag('insertDefaults', true);
			return json(200, yield* backend.swarm.service(params['id']!, { insertDefaults }));
		}
	},
	{
		method: 'POST',
		path: '/services/:id/update',
		body: 'ServiceSpec',
		requestType: 'serviceSpec',
		*handler(call) {
			const { backend, params, query, json: body } = call;
			const spec = body<Parameters<typeof backend.swarm.updateService>[1]>();
			const registryAuthFrom = query.get('registryAuthFrom') || 'spec';
			if (registryAuthFrom !== 'spec' && registryAuthFrom !== 'previous-spec') {
				throw new ApiError('system', 'unsupported registryAuthFrom value');
			}
			const rollback = query.get('rollback');
			if (rollback !== '' && rollback !== 'previous' && rollback !== 'none') {
				throw new ApiError('system', `unrecognized rollback option ${rollback}`);
			}
			return json(
				200,
				yield* backend.swarm.updateService(params['id']!, spec, {
					version: query.version('service'),
					registryAuthFrom,
					rollback: rollback === 'previous' ? 'previous' : '',
					...registryOptions(call)
				})
			);
		}
	},
	{
		method: 'DELETE',
		path: '/services/:id',
		*handler({ backend, params }) {
			yield* backend.swarm.removeService(params['id']!);
			return empty();
		}
	},
	{
		method: 'GET',
		path: '/services/:id/logs',
		since: '1.25',
		handler: (call) => logs(call, 'services')
	},
	{
		method: 'GET',
		path: '/tasks/:id/logs',
		since: '1.29',
		handler: (call) => logs(call, 'tasks')
	}
];

/**
 * Reads the registry options from the headers. For clients before API 1.30, the manager resolves the image digest
 * itself.
 */
function registryOptions({ header }: RouteContext): { registryAuth: string; queryRegistry: boolean } {
	const clientVersion = header('version');
	return {
		registryAuth: header('X-Registry-Auth'),
		queryRegistry: clientVersion !== '' && isOlder(clientVersion, '1.30')
	};
}

function* logs(call: RouteContext, kind: 'services' | 'tasks'): ReturnType<Route['handler']> {
	const { backend, params, query } = call;
	const options = logOptions(query, 'system');
	const tail = query.get('tail');
	// Docker reports an invalid `tail` as a server error (500).
	if (tail !== '' && tail !== 'all' && !/^\d+$/.test(tail)) {
		throw new ApiError('system', 'tail value must be a positive integer or "all"');
	}
	return logResponse(yield* backend.swarm.logs({ services: [], tasks: [], [kind]: [params['id']!] }, options), call);
}
