import { sendHttpRequest, type ClientResponse, type ClientRequest } from '../../../formats/http/client.ts';
import { asLimitError } from '../../../sim/limits/limits.ts';
import { NetError, type Connection } from '../../../sim/net/connection.ts';
import { Deferred, self, type Process } from '../../../sim/process.ts';
import { startTls, type Certificate } from '../../../formats/tls/tls.ts';
import type { ContainerSys } from '../../../engine/runtime/program.ts';
import type { Header } from '../../../formats/http/message.ts';
import type { Client } from './client.ts';

/** The kernel's TCP connect timeout, in ms. Linux gives up after six SYN retransmissions. */
export const KERNEL_CONNECT_MS = 130_000;
/**
 * How long to wait for a response, in ms, before watching for a client disconnect. Most responses arrive sooner, which
 * saves spawning the watcher.
 */
const WATCH_AFTER_MS = 200;

/** A server behind a proxy. */
export interface Upstream {
	address: string;
	port: number;
	isTls?: boolean;
	/** Verifies the server's certificate. If omitted, every certificate is accepted. */
	trusts?: (certificate: Certificate) => boolean;
	/** True for health checks, which the diagrams don't show as requests. */
	isCheck?: boolean;
	connectMs: number;
	/** The response timeout, in ms. If undefined, the proxy waits until the client disconnects. */
	answerMs?: number | undefined;
}

export interface UpstreamResponse extends ClientResponse {
	/** The reason phrase of the status line, such as "Not Found". */
	reason: string;
}

export type ConnectFailure = 'refused' | 'no route' | 'connect timeout';
export type Failure = ConnectFailure | 'read timeout' | 'closed' | 'garbage';

export function* connectTo({ machine }: ContainerSys, upstream: Upstream): Process<Connection | ConnectFailure> {
	const { net, hostname } = machine;
	const { address, port, connectMs, isCheck = false } = upstream;
	try {
		const host = net.find(address, hostname);
		if (!host) return 'no route';
		return yield* net.connect(hostname, host.name, `tcp/${port}`, Math.min(connectMs, KERNEL_CONNECT_MS), { isCheck });
	} catch (error) {
		if (!(error instanceof NetError)) throw error;
		if (error.kind === 'timeout') return 'connect timeout';
		return error.kind === 'refused' || error.kind === 'reset' ? 'refused' : 'no route';
	}
}

/**
 * Sends one request to an upstream server over a new connection.
 * @param client the client's connection; the request is aborted if it closes
 */
export function* forward(
	sys: ContainerSys,
	upstream: Upstream,
	request: ClientRequest,
	client?: Client
): Process<UpstreamResponse | Failure | 'client gone'> {
	const { scope } = yield* self();
	const outcome = new Deferred<UpstreamResponse | Failure | 'client gone'>();
	const send = function* (): Process {
		const connection = yield* connectTo(sys, upstream);
		if (typeof connection === 'string') {
			outcome.resolve(connection);
			return 0;
		}
		const { answerMs } = upstream;
		const timer = answerMs === undefined ? undefined : scope.after(answerMs, () => outcome.resolve('read timeout'));
		try {
			outcome.resolve(yield* exchange(connection, upstream, request));
		} catch (error) {
			if (!asLimitError(error)) throw error;
			outcome.reject(error);
		} finally {
			timer?.cancel();
			connection.close();
		}
		return 0;
	};
	const watch = function* (): Process {
		yield* client!.waitForDisconnect();
		outcome.resolve('client gone');
		return 0;
	};
	const helpers = [scope.spawn(send(), { name: 'upstream' })];
	try {
		const early = yield* outcome.wait(WATCH_AFTER_MS);
		if (early !== undefined) return early;
		if (client) helpers.push(scope.spawn(watch(), { name: 'client' }));
		return yield* outcome.wait();
	} finally {
		for (const helper of helpers) helper.kill('SIGKILL');
	}
}

function* exchange(
	connection: Connection,
	upstream: Upstream,
	request: ClientRequest
): Process<UpstreamResponse | Failure> {
	if (upstream.isTls) {
		const session = yield* startTls(connection, upstream.address, ['http/1.1']);
		if (!session || upstream.trusts?.(session.certificate) === false) return 'garbage';
	}
	let start: string | undefined;
	const read = function* (): Process<string | undefined> {
		const text = yield* connection.read();
		start ??= text;
		return text;
	};
	const response = yield* sendHttpRequest({ read, write: (text) => connection.write(text) }, request);
	if (typeof response === 'string') return response === 'garbage' ? response : 'closed';
	return { ...response, reason: /^\S+ \d+ (.*)/.exec(start ?? '')?.[1] ?? '' };
}

const HOP_BY_HOP = new Set(['connection', 'keep-alive', 'te', 'transfer-encoding', 'upgrade']);

/** Removes hop-by-hop headers (RFC 9110, 7.6.1). */
export function endToEndHeaders(headers: readonly Header[]): Header[] {
	return headers.filter(([name]) => !HOP_BY_HOP.has(name.toLowerCase()));
}

/**
 * Returns the response headers that a proxy forwards. Content-Length is dropped so that it gets recomputed, except for
 * HEAD responses, which have no body.
 */
export function forwardedResponseHeaders({ headers }: ClientResponse, method: string): Header[] {
	return endToEndHeaders(headers).flatMap(([name, value]): Header[] => {
		if (name.toLowerCase() !== 'content-length') return [[name, value]];
		return method === 'HEAD' ? [['Content-Length', value]] : [];
	});
}

/** Returns `headers` without the named headers. Names are case-insensitive. */
export function withoutHeaders(headers: readonly Header[], ...names: string[]): Header[] {
	const unwanted = new Set(names.map((name) => name.toLowerCase()));
	return headers.filter(([name]) => !unwanted.has(name.toLowerCase()));
}
