import type { Era } from '../era/era.ts';
import type { Process } from '../sim/process.ts';
import type { Backend } from './backend.ts';
import type { BodyName } from './bodies/shapes.ts';
import type { Query } from './query.ts';
import { isOlder, type ApiVersion } from '../era/api-version.ts';
import type { ApiRequest, ApiResponse, ApiStream } from './wire/http.ts';

/** The parsed request that is passed to a route handler. */
export interface RouteContext {
	readonly backend: Backend;
	readonly era: Era;
	/** The API version in the request path. Defaults to the engine's API version. */
	readonly version: ApiVersion;
	/** URL-decoded path parameters. */
	readonly params: Readonly<Record<string, string>>;
	readonly query: Query;
	/** Returns a request header, or '' if it's absent. The name is case-insensitive. */
	header(name: string): string;
	/**
	 * Returns the decoded JSON body, adjusted for the request's API version.
	 * @throws ApiError if the body is missing or invalid
	 */
	json<T>(): T;
	/** Returns the raw request body, or '' if there is none. */
	text(): string;
}

export interface Route {
	method: ApiRequest['method'];
	/**
	 * Path pattern without the version prefix, such as '/services/:id/update'. A parameter like ':name*' also matches
	 * slashes.
	 */
	path: string;
	/** The engine API version that added this route. */
	since?: ApiVersion;
	/** The engine API version that removed this route. */
	until?: ApiVersion;
	/** True if the route exists in Docker but isn't simulated. It responds with status 501. */
	leftOut?: true;
	/** Resource type of the response body, which selects the version adjustments in adjust.ts. */
	responseType?: Resource;
	/** Resource type of the request body, which selects the version adjustments in adjust.ts. */
	requestType?: Resource;
	/** The Go struct that the body is read into. */
	body?: BodyName;
	handler(call: RouteContext): Process<ApiResponse>;
}

export type Resource =
	| 'service'
	| 'serviceSpec'
	| 'serviceCreated'
	| 'task'
	| 'node'
	| 'swarm'
	| 'swarmInit'
	| 'info'
	| 'container'
	| 'containerSummary'
	| 'network'
	| 'image'
	| 'imageSummary'
	| 'diskUsage'
	| 'volume'
	| 'version';

export function json(status: number, body: unknown): ApiResponse {
	return { status, headers: { 'Content-Type': 'application/json' }, body };
}

/** Creates a response without a body. */
export function empty(status = 200): ApiResponse {
	return { status, headers: {} };
}

export function streaming(stream: ApiStream, headers: Record<string, string> = {}): ApiResponse {
	return { status: 200, headers, stream };
}

/** Creates a response that streams container logs. */
export function logResponse(stream: ApiStream, call: Pick<RouteContext, 'era' | 'version'>): ApiResponse {
	return streaming(
		stream,
		call.era.capabilities.typedStreams ? { 'Content-Type': outputType(stream, call.version) } : {}
	);
}

/** Creates a response that upgrades the connection to a raw stream, for attach and exec. */
export function hijacked(stream: ApiStream, { version }: Pick<RouteContext, 'version'>): ApiResponse {
	return {
		status: 101,
		headers: { 'Content-Type': outputType(stream, version), Connection: 'Upgrade', Upgrade: 'tcp' },
		stream
	};
}

/**
 * Returns the content type for container output. From API 1.42 on, it indicates whether the stream is multiplexed.
 *
 * Source: moby daemon/server/router/container/{container_routes,exec}.go, router/swarm/helpers.go.
 */
function outputType({ isTerminal = false }: ApiStream, version: ApiVersion): string {
	return `application/vnd.docker.${isTerminal || isOlder(version, '1.42') ? 'raw' : 'multiplexed'}-stream`;
}
