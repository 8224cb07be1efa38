import type { Era } from '../era/era.ts';
import type { LazyModule } from '../sim/lazy.ts';
import { LimitError } from '../sim/limits/limits.ts';
import { andThen, Deferred, type Process } from '../sim/process.ts';
import type { Scope } from '../sim/scope.ts';
import type { Sim } from '../sim/sim.ts';
import { adjustResponse, adjustError, adjustRequest } from './adjust.ts';
import type { Backend } from './backend.ts';
import { copyJson } from './compact.ts';
import { readBody } from './bodies/read.ts';
import { ApiError } from './error.ts';
import { applyResponseHook } from './response-hook.ts';
import { POLL_HEADER } from './wire/poll.ts';
import { Query } from './query.ts';
import { relay } from './relay.ts';
import type { RouteContext, Route } from './route.ts';
import { nodeRoutes } from './routes/nodes.ts';
import { serviceRoutes } from './routes/services.ts';
import { swarmRoutes } from './routes/swarm.ts';
import { systemRoutes } from './routes/system.ts';
import { taskRoutes } from './routes/tasks.ts';
import { isOlder } from '../era/api-version.ts';
import type { ApiHandler, ApiRequest, ApiResponse } from './wire/http.ts';
import { percentDecode } from '../formats/lenient.ts';

export interface ApiOptions {
	readonly backend: Backend;
	readonly era: Era;
	readonly sim: Sim;
	/** Name of the engine's machine, used in trace events. */
	readonly where: string;
	/**
	 * The daemon's scope. Pending requests are aborted when it ends. If omitted, requests run in the client's process.
	 */
	readonly scope?: Scope;
	/** The lazy module with the complete route table (all-routes.ts) and the backend code for those routes. */
	readonly all: Pick<LazyModule<{ ROUTES: readonly Route[] }>, 'load'>;
}

/** Returned when the daemon isn't running. Status 0 means that no HTTP response arrived. */
const DAEMON_NOT_RUNNING: ApiResponse = { status: 0, headers: {} };

/**
 * Creates the result for a request that was aborted because the daemon stopped. The body is the client's complete error
 * message.
 */
function connectionClosed({ method, path }: ApiRequest): ApiResponse {
	const verb = method[0]! + method.slice(1).toLowerCase();
	const url = `http://%2Fvar%2Frun%2Fdocker.sock${path}`;
	return { status: 0, headers: {}, body: `error during connect: ${verb} "${url}": EOF` };
}

/**
 * Routes that are available without loading the lazy route table. Their paths must not overlap with any other route.
 */
const EAGER_ROUTES: readonly Route[] = [
	...systemRoutes,
	...swarmRoutes,
	...nodeRoutes,
	...serviceRoutes,
	...taskRoutes
];

interface CompiledRoute extends Route {
	pattern: RegExp;
	names: string[];
}

/** Creates the request handler for an engine's Unix socket. */
export function createApi(options: ApiOptions): ApiHandler {
	const { era, sim, scope, where } = options;
	const compiled = (routes: readonly Route[]): CompiledRoute[] =>
		routes.filter((route) => isSupported(route, era)).map(compile);
	const first = compiled(EAGER_ROUTES);
	let all: readonly CompiledRoute[] | undefined;
	let requests = 0;

	function* find(method: string, of: string): Process<RouteMatch | undefined> {
		return (
			findRoute(first, method, of) ?? findRoute((all ??= compiled((yield* options.all.load()).ROUTES)), method, of)
		);
	}

	function* answer(request: ApiRequest): Process<ApiResponse> {
		const path = request.path.split('?')[0]!;
		const isTraced = !path.endsWith('/_ping') && headerOf(request, POLL_HEADER) === '';
		const id = ++requests;
		if (isTraced) sim.trace.emit({ type: 'api.request', where, id, method: request.method, path: request.path });
		const response = yield* handle(options, find, request);
		if (isTraced) {
			const { method } = request;
			sim.trace.emit({ type: 'api.response', where, id, status: response.status, method, path: request.path });
			// Don't record 404s and failed digest lookups as errors, because clients expect them and carry on.
			if (response.status >= 400 && response.status !== 404 && !path.includes('/distribution/'))
				sim.trace.error(where, (response.body as { message?: string } | undefined)?.message ?? '');
		}
		return applyResponseHook(request, response, era.engine.apiVersion);
	}

	if (!scope) return answer;
	return function* (request) {
		if (scope.isEnded) return DAEMON_NOT_RUNNING;
		const answered = new Deferred<ApiResponse>();
		const body = andThen(
			() => answer(request),
			(response) => {
				answered.resolve(response.stream ? { ...response, stream: relay(scope, response.stream) } : response);
			}
		);
		const proc = scope.spawn(body, {
			name: `${request.method} ${request.path}`,
			onExit: () => answered.resolve(connectionClosed(request))
		});
		try {
			return yield* answered.wait();
		} finally {
			// Cancel the request if the client was interrupted before the response.
			if (!proc.isOver) proc.kill('SIGKILL');
		}
	};
}

function isSupported(route: Route, era: Era): boolean {
	const { apiVersion } = era.engine;
	if (route.since !== undefined && isOlder(apiVersion, route.since)) return false;
	return route.until === undefined || isOlder(apiVersion, route.until);
}

function compile(route: Route): CompiledRoute {
	const names: string[] = [];
	const pattern = route.path.replace(/:(\w+)(\*?)/g, (_, name: string, star: string) => {
		names.push(name);
		return star ? '(.+)' : '([^/]+)';
	});
	return { ...route, pattern: new RegExp(`^${pattern}$`), names };
}

function* handle(
	options: ApiOptions,
	find: (method: string, path: string) => Process<RouteMatch | undefined>,
	request: ApiRequest
): Process<ApiResponse> {
	const { era, backend } = options;
	const headers = commonHeaders(era);
	const { version, hasVersion, path, query } = parsePath(era, request.path);
	// Docker accepts OPTIONS on every path (moby api/server/router/system/system.go).
	if ((request.method as string) === 'OPTIONS') return { status: 200, headers };
	const found = yield* find(request.method, path);
	// Docker's middleware doesn't run for unknown paths, so omit the common headers.
	if (!found) return errorResponse(request, new ApiError('notFound', 'page not found'), {});
	// Before API 1.24 errors were plain text (moby api/server/errorhandler.go).
	const isPlain = hasVersion && isOlder(version, '1.24');
	try {
		checkVersion(era, version);
	} catch (error) {
		if (!(error instanceof ApiError)) throw error;
		const { 'Docker-Experimental': _, ...known } = headers;
		return errorResponse(request, adjustError(error, era), known, isPlain);
	}
	const { route, params } = found;
	const contentType = headerOf(request, 'Content-Type');
	const versions = { version, clientVersion: headerOf(request, 'version'), era };
	const call: RouteContext = {
		backend,
		era,
		version,
		params,
		query: new Query(query, era),
		header: (name) => headerOf(request, name),
		text: () => (typeof request.body === 'string' ? request.body : ''),
		json: <T>() => adjustRequest(route.requestType, readBody(request.body, contentType, route.body, era), versions) as T
	};
	try {
		const response = yield* route.handler(call);
		const result: ApiResponse = { ...response, headers: { ...headers, ...response.headers } };
		if (response.body !== undefined)
			result.body = adjustResponse(route.responseType, copyJson(response.body), versions);
		if (request.method === 'HEAD') delete result.body;
		return result;
	} catch (error) {
		if (error instanceof LimitError)
			return errorResponse(request, new ApiError('invalid', error.message), headers, isPlain);
		if (!(error instanceof ApiError)) throw error;
		return errorResponse(request, adjustError(error, era), headers, isPlain);
	}
}

function errorResponse(
	{ method }: ApiRequest,
	{ kind, status, message }: ApiError,
	headers: Record<string, string>,
	isPlain = false
): ApiResponse {
	if (kind === 'notModified') return { status, headers };
	const type = isPlain ? 'text/plain; charset=utf-8' : 'application/json';
	const answer = { status, headers: { ...headers, 'Content-Type': type } };
	// Responses to HEAD requests have no body.
	if (method === 'HEAD') return answer;
	return { ...answer, body: isPlain ? `${message}\n` : { message } };
}

/** Returns the headers that the daemon adds to the responses of all routes. */
function commonHeaders(era: Era): Record<string, string> {
	const server = { Server: `Docker/${era.engine.version} (${era.engine.os})` };
	if (!era.capabilities.versionHeaders) return server;
	return { 'Api-Version': era.engine.apiVersion, 'Docker-Experimental': 'false', Ostype: era.engine.os, ...server };
}

function headerOf(request: ApiRequest, name: string): string {
	const wanted = name.toLowerCase();
	for (const [key, value] of Object.entries(request.headers ?? {})) if (key.toLowerCase() === wanted) return value;
	return '';
}

interface ParsedPath {
	version: string;
	/** True if the path had a version prefix. */
	hasVersion: boolean;
	path: string;
	query: string;
}

function parsePath(era: Era, full: string): ParsedPath {
	const at = full.indexOf('?');
	const path = at < 0 ? full : full.slice(0, at);
	const query = at < 0 ? '' : full.slice(at + 1);
	const prefixed = /^\/v(\d[\d.]*)(\/.*)$/.exec(path);
	return prefixed
		? { version: prefixed[1]!, hasVersion: true, path: prefixed[2]!, query }
		: { version: era.engine.apiVersion, hasVersion: false, path, query };
}

/** Throws if the engine doesn't support the API version. Source: moby api/server/middleware/version.go. */
function checkVersion(era: Era, version: string): void {
	const { apiVersion, minApiVersion } = era.engine;
	// Engines that don't report a minimum API version accept 1.12 and newer.
	const oldest = minApiVersion || '1.12';
	if (isOlder(version, oldest)) {
		throw new ApiError(
			'invalid',
			`client version ${version} is too old. Minimum supported API version is ${oldest}, please upgrade your client to a newer version`
		);
	}
	if (isOlder(apiVersion, version)) {
		throw new ApiError(
			'invalid',
			`client version ${version} is too new. Maximum supported API version is ${apiVersion}`
		);
	}
}

interface RouteMatch {
	route: CompiledRoute;
	params: Record<string, string>;
}

function findRoute(routes: readonly CompiledRoute[], method: string, path: string): RouteMatch | undefined {
	for (const route of routes) {
		if (route.method !== method) continue;
		const match = route.pattern.exec(path);
		if (!match) continue;
		const params: Record<string, string> = {};
		route.names.forEach((name, i) => (params[name] = decodePart(match[i + 1]!)));
		return { route, params };
	}
	return undefined;
}

function decodePart(text: string): string {
	return percentDecode(text) ?? text;
}
