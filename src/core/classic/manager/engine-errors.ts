import type { ApiRequest, ApiResponse } from '../../api/wire/http.ts';
import type { Dialect } from '../dialect.ts';
import { SwarmError } from '../error.ts';

/** Source: ErrConnectionFailed in engine-api, the client library of Swarm 1.2.5. */
const NO_DAEMON = 'Cannot connect to the Docker daemon. Is the docker daemon running on this host?';

type Method = ApiRequest['method'];

/**
 * Formats a connection error like Go's HTTP client. Go 1.5 (Swarm 1.2.5) includes the system call's name, and Go 1.3
 * (rc1) doesn't.
 */
function goError(dialect: Dialect, method: Method, url: string, { body }: ApiResponse): string {
	const [, host = ''] = /^http:\/\/([^/]+)/.exec(url) ?? [];
	const call = dialect === 'rc1' ? '' : 'getsockopt: ';
	const reason = typeof body === 'string' ? body : `dial tcp ${host}: connect: connection refused`;
	return `${method.charAt(0)}${method.slice(1).toLowerCase()} ${url}: ${reason.replace(/(?<=: )connect: /, call)}`;
}

/** True if the connection was refused, which `dialTcp` reports as a response without a body. */
function isRefused({ body }: ApiResponse): boolean {
	return body === undefined;
}

/**
 * A connection error, and whether it counts towards marking the engine unhealthy. Source: CheckConnectionErr (1.2.5).
 */
export interface ConnectionFailure {
	error: SwarmError;
	countsAsFailure: boolean;
}

/**
 * Builds the connection error for a request that the manager itself sent. Source: dockerclient (rc1),
 * engine-api/client/request.go (1.2.5).
 */
export function clientFailure(
	dialect: Dialect,
	address: string,
	{ method, path }: ApiRequest,
	response: ApiResponse
): ConnectionFailure {
	if (dialect === 'rc1') {
		const text = goError(dialect, method, `http://${address}/v1.15${path}`, response);
		const hint = isRefused(response) ? '' : '. Are you trying to connect to a TLS-enabled daemon without TLS?';
		return { error: new SwarmError(text + hint), countsAsFailure: false };
	}
	const isTimeout = String(response.body ?? '').endsWith('i/o timeout');
	if (isRefused(response) || isTimeout) return { error: new SwarmError(NO_DAEMON), countsAsFailure: true };
	const text = goError(dialect, method, `http://${address}/v1.24${path}`, response);
	return { error: new SwarmError(`An error occurred trying to connect: ${text}`), countsAsFailure: false };
}

/** Builds the connection error for a proxied request. */
export function proxyFailure(
	dialect: Dialect,
	address: string,
	{ method, path }: ApiRequest,
	response: ApiResponse
): ConnectionFailure {
	const error = new SwarmError(goError(dialect, method, `http://${address}${path}`, response));
	return { error, countsAsFailure: dialect !== 'rc1' && isRefused(response) };
}

/** Converts an engine's error response to the error that Swarm's client library would return. */
export function engineError(dialect: Dialect, { status, body }: ApiResponse): SwarmError {
	const message = messageOf(body);
	if (dialect !== 'rc1') return new SwarmError(`Error response from daemon: ${message.trim()}`);
	return new SwarmError(status === 404 ? 'Not found' : `${status} ${STATUS[status] ?? ''}: ${message}`);
}

const STATUS: Readonly<Record<number, string>> = {
	400: 'Bad Request',
	409: 'Conflict',
	500: 'Internal Server Error',
	501: 'Not Implemented'
};

export function messageOf(body: unknown): string {
	if (typeof body === 'string') return body.replace(/\n$/, '');
	return (body as { message?: string } | undefined)?.message ?? '';
}
