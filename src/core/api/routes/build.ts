import { jsonSyntaxError } from '../../formats/json-syntax.ts';
import { ApiError } from '../error.ts';
import type { Query } from '../query.ts';
import { json, streaming, type Route } from '../route.ts';

/** Build parameters that aren't simulated. We reject them, because ignoring them would give a wrong result. */
const NOT_MODELLED = ['remote', 'squash', 'outputs', 'session'];

/** Source: moby api/server/router/build. */
export const buildRoutes: readonly Route[] = [
	{
		method: 'POST',
		path: '/build',
		*handler({ backend, query, header, text }) {
			const unknown = NOT_MODELLED.find((name) => query.flag(name) && query.get(name) !== 'null');
			if (unknown) throw new ApiError('notImplemented', `swarmlab does not simulate ${unknown} of POST /build`);
			const stream = yield* backend.imageCreation.build(text(), {
				dockerfile: query.get('dockerfile') || 'Dockerfile',
				tags: query.all('t'),
				args: pairs(query, 'buildargs', 'build args'),
				labels: pairs(query, 'labels', 'labels'),
				target: query.get('target'),
				network: query.get('networkmode'),
				extraHosts: query.all('extrahosts'),
				noCache: query.flag('nocache'),
				pull: query.flag('pull'),
				isQuiet: query.flag('q'),
				removes: query.flag('forcerm') ? 'all' : query.flag('rm', true) ? 'successful' : 'none',
				isBuildKit: query.get('version') === '2',
				logins: header('X-Registry-Config')
			});
			return streaming(stream, { 'Content-Type': 'application/json' });
		}
	},
	{
		method: 'POST',
		path: '/build/prune',
		since: '1.31',
		*handler({ backend, query }) {
			let context = 'could not parse filters';
			try {
				const filters = query.filters();
				context = 'failed to prune build cache';
				return json(200, yield* backend.images.pruneBuildCache(query.flag('all'), filters));
			} catch (error) {
				throw error instanceof ApiError ? new ApiError(error.kind, `${context}: ${error.message}`) : error;
			}
		}
	}
];

/**
 * Parses a query parameter that contains a JSON object. Entries whose value isn't a string are skipped.
 * @throws ApiError (400)
 */
function pairs(query: Query, name: string, what: string): Map<string, string> {
	const text = query.get(name) || '{}';
	const fault = jsonSyntaxError(text);
	if (fault !== undefined) throw new ApiError('invalid', `error reading ${what}: ${fault}`);
	const entries = Object.entries((JSON.parse(text) as object | null) ?? {});
	return new Map(entries.filter((entry): entry is [string, string] => typeof entry[1] === 'string'));
}
