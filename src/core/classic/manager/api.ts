import type { ApiHandler, ApiRequest, ApiResponse } from '../../api/wire/http.ts';
import type { Process } from '../../sim/process.ts';
import type { Dialect } from '../dialect.ts';
import { SwarmError } from '../error.ts';
import { parseTarget, textResponse } from '../services/http.ts';
import type { Cluster } from './cluster.ts';
import type { Leadership } from './info.ts';
import type { Query } from './query.ts';
import { ROUTES } from './routes.ts';

/** Context passed to a route handler for one API request. */
export interface RequestContext {
	cluster: Cluster;
	request: ApiRequest;
	/** Number of the request's `classic.request` trace event. */
	n: number;
	/** Name of the client's machine. */
	from: string;
	/** Capture groups of the route's path pattern. */
	params: readonly string[];
	query: Query;
	leadership: Leadership | undefined;
	/** Maps the ID of each exec created through this manager to its engine's address. */
	execs: Map<string, string>;
}

export interface Route {
	methods: string;
	/** Matches the request path without its version prefix. Capture groups become `params`. */
	path: RegExp;
	dialects?: readonly Dialect[];
	run(call: RequestContext): Process<ApiResponse>;
}

export interface ApiOptions {
	cluster: Cluster;
	/** Returns the election state, or undefined if replication is disabled. */
	leadership: () => Leadership | undefined;
	/** Returns a connection to the primary, which replicas forward requests to. */
	primary: () => ApiHandler | undefined;
	cors: boolean;
}

/** Source: writeCorsHeaders. */
function corsHeaders(dialect: Dialect): Record<string, string> {
	return {
		'Access-Control-Allow-Origin': '*',
		'Access-Control-Allow-Headers': 'Origin, X-Requested-With, Content-Type, Accept',
		'Access-Control-Allow-Methods': `GET, POST, DELETE, PUT, OPTIONS${dialect === 'rc1' ? '' : ', HEAD'}`
	};
}
/** Paths that a replica handles itself instead of forwarding them to the primary. */
const LOCAL_PATHS = /^\/(_ping|info|debug)/;

/**
 * Creates the manager's Docker API. The returned function takes the client's machine name and returns a request
 * handler.
 */
export function managerApi(options: ApiOptions): (from: string) => ApiHandler {
	const { cluster, leadership, primary, cors } = options;
	const { dialect, sim, machine, listenAddress: listens, log } = cluster.context;
	const routes = ROUTES.filter((route) => route.dialects?.includes(dialect) ?? true);
	const execs = new Map<string, string>();
	const handle = function* (request: ApiRequest, from: string, n: number): Process<ApiResponse> {
		const { path: full, query } = parseTarget(request);
		const path = full.replace(/^\/v[\d.]+(?=\/)/, '');
		const led = leadership();
		if (led && !led.isPrimary && !LOCAL_PATHS.test(path))
			return yield* forwardToPrimary(request, primary(), led.primary);
		for (const route of routes) {
			if (!route.methods.split(' ').includes(request.method)) continue;
			const match = route.path.exec(path);
			if (!match) continue;
			if (dialect === 'rc1') log('info', `${request.method} ${request.path}`);
			const params = match.slice(1).map((part) => part ?? '');
			return yield* route.run({ cluster, request, n, from, params, query, leadership: led, execs });
		}
		return textResponse(404, '404 page not found\n');
	};
	return (from) =>
		function* (request) {
			const isPing = request.path.endsWith('/_ping');
			const { method, path } = request;
			const event = { where: machine, manager: listens, method, path };
			const n = isPing ? 0 : sim.trace.emit({ type: 'classic.request', ...event, from });
			let response: ApiResponse;
			try {
				response = yield* handle(request, from, n);
			} catch (error) {
				if (!(error instanceof SwarmError)) throw error;
				response = textResponse(error.status, `${error.message}\n`);
				// Source: httpError in api/api.go (rc1), api/utils.go (1.2.5).
				if (dialect === 'rc1') log('error', error.message);
				else log('error', `HTTP error: ${error.message}`, { status: String(error.status) });
			}
			if (!isPing) sim.trace.emit({ type: 'classic.answer', ...event, n, status: response.status });
			return cors ? { ...response, headers: { ...response.headers, ...corsHeaders(dialect) } } : response;
		};
}

/** Source: api/replica.go (1.2). */
function* forwardToPrimary(request: ApiRequest, dial: ApiHandler | undefined, address: string): Process<ApiResponse> {
	if (!dial) throw new SwarmError('No elected primary cluster manager');
	const response = yield* dial(request);
	if (response.status !== 0) return response;
	const why = typeof response.body === 'string' ? response.body : `dial tcp ${address}: connection refused`;
	throw new SwarmError(`Unable to reach primary cluster manager (${why}): ${address}`);
}
