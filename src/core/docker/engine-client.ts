import type { ApiHandler, ApiRequest, ApiResponse } from '../api/wire/http.ts';
import { isOlder } from '../era/api-version.ts';
import type { Era } from '../era/era.ts';
import type { Process } from '../sim/process.ts';
import { CliError, ConnectionError, EndpointError, EngineError } from './errors.ts';

/** Query parameters. An array value repeats the parameter once per item. */
export type Query = Record<string, string | readonly string[] | undefined>;

/** The filters of a list request, such as `{ label: ['a=b'] }`. `encodeFilters` converts them to the wire format. */
export type FilterQuery = Record<string, readonly string[]>;

export interface RequestOptions {
	query?: Query;
	body?: unknown;
	headers?: Record<string, string>;
}

/**
 * The Engine API client that all commands use. It negotiates the API version, encodes requests and turns error
 * responses into exceptions.
 *
 * A response with status 0 means that the connection failed.
 */
export class EngineClient {
	/** The API version used in request paths. Negotiation lowers it if the engine is older than the client. */
	apiVersion: string;
	/** The headers of the ping response, or undefined if no ping has succeeded. */
	ping: Record<string, string> | undefined;
	private negotiated = false;

	constructor(
		private readonly handler: ApiHandler,
		private readonly era: Era,
		/** The engine's address as shown in errors, such as 'unix:///var/run/docker.sock'. */
		readonly host: string,
		/** The `HttpHeaders` setting from config.json. */
		private readonly extraHeaders: Readonly<Record<string, string>> = {},
		/** The value of DOCKER_API_VERSION, or an empty string to negotiate the version. */
		private readonly fixedVersion = ''
	) {
		this.apiVersion = fixedVersion || era.client.apiVersion;
	}

	/**
	 * The API version that `docker version` shows. It's the client's default unless a version was negotiated or set
	 * explicitly.
	 */
	get shownVersion(): string {
		return this.ping || this.fixedVersion !== '' ? this.apiVersion : this.era.client.apiVersion;
	}

	/**
	 * Pings the engine once to negotiate the API version, assuming 1.24 if the engine doesn't report one. Docker 1.12
	 * clients don't negotiate. Source: moby client/ping.go, client.go.
	 */
	*negotiate(): Process<void> {
		if (this.negotiated || this.era.commandLine === 'mflag') return;
		this.negotiated = true;
		let response = yield* this.handler({ method: 'HEAD', path: '/_ping', headers: this.headers() });
		if (response.status >= 400 && response.status !== 500)
			response = yield* this.handler({ method: 'GET', path: '/_ping', headers: this.headers() });
		if (response.status === 0) {
			if (this.era.capabilities.namesMissing && this.fixedVersion === '') this.apiVersion = '1.24';
			return;
		}
		this.ping = response.headers;
		// Before Docker 29, DOCKER_API_VERSION disables negotiation. Since 29, it only sets the maximum version.
		if (this.fixedVersion !== '' && !this.era.capabilities.checksValues) return;
		const engine = headerOf(response.headers, 'Api-Version') || '1.24';
		// If the engine is older than the client supports, keep the client's version. The engine then rejects every
		// request.
		if (isOlder(engine, this.era.client.minApiVersion)) return;
		if (isOlder(engine, this.apiVersion)) this.apiVersion = engine;
	}

	/** Like `negotiate`, but ignores an invalid endpoint, so that help screens work without an engine. */
	*tryNegotiate(): Process<void> {
		try {
			yield* this.negotiate();
		} catch (error) {
			if (!(error instanceof EndpointError)) throw error;
			this.negotiated = false;
		}
	}

	/** Sends a request. @throws EngineError for status 400 and above, or ConnectionError if the connection fails */
	*request(method: ApiRequest['method'], path: string, options: RequestOptions = {}): Process<ApiResponse> {
		yield* this.negotiate();
		const object = this.era.capabilities.trimsNames ? trimObjectName(path) : path;
		const request: ApiRequest = {
			method,
			path: `/v${this.apiVersion}${encodePath(object)}${encodeQuery(options.query ?? {})}`,
			headers: { ...this.headers(), ...this.versionHeader(path), ...options.headers }
		};
		if (options.body !== undefined) {
			request.body = options.body;
			request.headers = { 'Content-Type': 'application/json', ...request.headers };
		}
		const response = yield* this.handler(request);
		if (response.status === 0) throw this.noConnection(request, response);
		if (response.status >= 400) {
			// Older clients replace a 404 message with their own. Docker 1.12 only does so for GET requests.
			const names =
				this.era.capabilities.namesMissing && (request.method === 'GET' || this.era.commandLine !== 'mflag');
			const missing = names ? notFoundMessage(request, response, this.era.commandLine === 'cobra') : undefined;
			throw new EngineError(response.status, errorText(response), missing);
		}
		return response;
	}

	*get<T>(path: string, query: Query = {}, headers: Record<string, string> = {}): Process<T> {
		return (yield* this.request('GET', path, { query, headers })).body as T;
	}

	*post<T>(path: string, query: Query = {}, body?: unknown, headers: Record<string, string> = {}): Process<T> {
		return (yield* this.request('POST', path, { query, headers, ...(body === undefined ? {} : { body }) })).body as T;
	}

	*delete<T>(path: string, query: Query = {}): Process<T> {
		return (yield* this.request('DELETE', path, { query })).body as T;
	}

	/**
	 * Returns the `version` header for service create and update requests. Engines need it before API 1.30, and clients
	 * before Docker 28 always send it. Source: moby client/service_create.go in 20.10 and 28.2.
	 */
	private versionHeader(path: string): Record<string, string> {
		if (this.era.commandLine === 'mflag' || !/^\/services\/(create|[^/]+\/update)$/.test(path)) return {};
		const isSent = this.era.capabilities.versionHeader || isOlder(this.apiVersion, '1.30');
		return isSent ? { version: this.apiVersion } : {};
	}

	private headers(): Record<string, string> {
		return { 'User-Agent': `Docker-Client/${this.era.client.version} (linux)`, ...this.extraHeaders };
	}

	private noConnection(request: ApiRequest, response: ApiResponse): ConnectionError {
		const reason = typeof response.body === 'string' ? response.body : undefined;
		if (this.host.startsWith('tcp://') && reason !== undefined) {
			return new ConnectionError(
				`error during connect: ${failedRequest(request, this.host.slice('tcp://'.length), reason)}`
			);
		}
		const unreached = reason === undefined ? undefined : this.socketError(request, reason);
		if (unreached !== undefined) return new ConnectionError(unreached);
		if (this.era.commandLine === 'mflag') {
			return new ConnectionError('Cannot connect to the Docker daemon. Is the docker daemon running on this host?');
		}
		return new ConnectionError(`Cannot connect to the Docker daemon at ${this.host}. Is the docker daemon running?`);
	}

	/**
	 * Returns the message for a socket error, or undefined to use the generic "Is the docker daemon running?" message.
	 * Source: moby client/request.go.
	 */
	private socketError(request: ApiRequest, reason: string): string | undefined {
		const { host, era } = this;
		const { namesApi, saysPlease } = era.capabilities;
		if (!reason.startsWith('dial unix ')) return reason;
		if (reason.endsWith('permission denied')) {
			if (namesApi) return `permission denied while trying to connect to the docker API at ${host}`;
			const failed = failedRequest(request, encodeURIComponent(host.slice('unix://'.length)), reason);
			return `${saysPlease ? 'Got ' : ''}permission denied while trying to connect to the Docker daemon socket at ${host}: ${failed}`;
		}
		if (!namesApi || !reason.endsWith('no such file or directory')) return undefined;
		return `failed to connect to the docker API at ${host}; check if the path is correct and if the daemon is running: ${reason}`;
	}
}

/** Formats a request error like Go's HTTP client. */
function failedRequest({ method, path }: ApiRequest, address: string, reason: string): string {
	return `${method[0]! + method.slice(1).toLowerCase()} "http://${address}${path}": ${reason}`;
}

/**
 * Trims whitespace from the object name in a request path. Source: docker/docker v28 client/utils.go, trimID. @throws
 * CliError if the name is empty
 */
function trimObjectName(path: string): string {
	const [start, kind = '', name = ''] = /^\/(\w+)\/([^/]*)/.exec(path) ?? [];
	if (start === undefined || !(kind in OBJECT_KINDS) || kind === 'images') return path;
	if (name.trim() === '') throw new CliError(`invalid ${OBJECT_KINDS[kind]!} name or ID: value is empty`);
	return `/${kind}/${name.trim()}${path.slice(start.length)}`;
}

/** Maps API path segments to the nouns used in errors, such as "No such container". Recorded from client 20.10.24. */
const OBJECT_KINDS: Readonly<Record<string, string>> = {
	containers: 'container',
	images: 'image',
	networks: 'network',
	volumes: 'volume',
	nodes: 'node',
	services: 'service',
	secrets: 'secret',
	configs: 'config',
	tasks: 'task'
};

function notFoundMessage({ method, path }: ApiRequest, { status }: ApiResponse, isCobra: boolean): string | undefined {
	if (status !== 404 || (method !== 'GET' && method !== 'DELETE')) return undefined;
	// Only requests for a single object or an archive get a client-side message. Image names may contain slashes.
	const archive = /\/containers\/([^/]+)\/archive\?path=([^&]*)/.exec(path);
	if (archive && isCobra) return `Error: No such container:path: ${archive[1]!}:${decodeURIComponent(archive[2]!)}`;
	const [, kind = '', name = ''] =
		/^\/v[\d.]+\/(images|\w+(?=\/[^/]+(?:\/json)?$))\/(.+?)(?:\/json)?$/.exec(path.replace(/\?.*/, '')) ?? [];
	const word = OBJECT_KINDS[kind];
	return word === undefined || name === 'json' || name.endsWith('/history')
		? undefined
		: `Error: No such ${word}: ${decodeURIComponent(name)}`;
}

export function headerOf(headers: Record<string, string>, name: string): string | undefined {
	const wanted = name.toLowerCase();
	for (const [key, value] of Object.entries(headers)) if (key.toLowerCase() === wanted) return value;
	return undefined;
}

/**
 * Encodes the `filters` query parameter, sorting keys and values as Go does. Returns undefined if there are no filters.
 */
export function encodeFilters(filters: FilterQuery): string | undefined {
	const keys = Object.keys(filters)
		.filter((key) => filters[key]!.length > 0)
		.sort();
	if (keys.length === 0) return undefined;
	const sorted = keys.map((key) => [key, Object.fromEntries([...filters[key]!].sort().map((value) => [value, true]))]);
	return JSON.stringify(Object.fromEntries(sorted));
}

function encodePath(path: string): string {
	return path
		.split('/')
		.map((part) => encodeURIComponent(part).replace(/%3A/g, ':').replace(/%40/g, '@'))
		.join('/');
}

function encodeQuery(query: Query): string {
	const pairs = Object.keys(query)
		.filter((key) => query[key] !== undefined)
		.sort()
		.flatMap((key) => [query[key]!].flat().map((value) => `${encodeURIComponent(key)}=${encodeURIComponent(value)}`));
	return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}

function errorText(response: ApiResponse): string {
	const body = response.body;
	if (typeof body === 'object' && body !== null && 'message' in body) return String(body.message).trim();
	return typeof body === 'string' ? body.replace(/\n$/, '') : '';
}
