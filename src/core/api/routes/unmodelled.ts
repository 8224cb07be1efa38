import { ApiError } from '../error.ts';
import { json, type Route } from '../route.ts';

/** Routes that operate on one plugin. Simulated engines have no plugins, so these always respond with 404. */
const PLUGIN_PATHS: readonly [Route['method'], string][] = [
	['GET', '/plugins/:name*/json'],
	['DELETE', '/plugins/:name*'],
	['POST', '/plugins/:name*/disable'],
	['POST', '/plugins/:name*/push'],
	['POST', '/plugins/:name*/set']
];

/** Checkpoint routes. They require experimental mode, so they always respond with an error. */
const EXPERIMENTAL: readonly [Route['method'], string][] = [
	['GET', '/containers/:id*/checkpoints'],
	['POST', '/containers/:id*/checkpoints'],
	['DELETE', '/containers/:id*/checkpoints/:checkpoint']
];

/** Docker API routes that aren't simulated. They respond with 501 instead of 'page not found'. */
const UNMODELLED_PATHS: readonly [Route['method'], string][] = [
	['POST', '/build/cancel'],
	['POST', '/session'],
	['POST', '/grpc'],
	['GET', '/images/search'],
	['GET', '/containers/:id*/attach/ws'],
	['POST', '/plugins/pull'],
	['POST', '/plugins/create'],
	['GET', '/plugins/privileges']
];

export const unmodelledRoutes: readonly Route[] = [
	{
		method: 'GET',
		path: '/plugins',
		since: '1.25',
		*handler() {
			return json(200, []);
		}
	},
	{
		method: 'POST',
		path: '/plugins/:name*/enable',
		since: '1.25',
		*handler({ params, query }) {
			if (query.integer('timeout') === undefined)
				throw new ApiError('system', 'strconv.Atoi: parsing "": invalid syntax');
			throw noPlugin(params['name']!);
		}
	},
	{
		method: 'POST',
		path: '/plugins/:name*/upgrade',
		since: '1.26',
		*handler({ params }) {
			throw noPlugin(`${params['name']!}:latest`.replace(/(:[^:]+):latest$/, '$1'));
		}
	},
	...PLUGIN_PATHS.map(([method, path]): Route => ({
		method,
		path,
		since: '1.25',
		*handler({ params }) {
			throw noPlugin(params['name']!);
		}
	})),
	...EXPERIMENTAL.map(([method, path]): Route => ({
		method,
		path,
		since: '1.25',
		*handler() {
			throw new ApiError(
				'notImplemented',
				'This experimental feature is disabled by default. Start the Docker daemon in experimental mode in order to enable it.'
			);
		}
	})),
	...UNMODELLED_PATHS.map(([method, path]): Route => ({
		method,
		path,
		leftOut: true,
		*handler() {
			throw new ApiError('notImplemented', `${method} ${path} is not modelled`);
		}
	}))
];

function noPlugin(name: string): ApiError {
	return new ApiError('notFound', `plugin "${name}" not found`);
}
