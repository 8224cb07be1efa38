import { FileError, type Files } from '../../sim/fs/files.ts';
import { byteLength } from '../../sim/utf8.ts';
import type { Net } from '../../sim/net/net.ts';
import { NetError, type Connection } from '../../sim/net/connection.ts';
import type { Process } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import { connectToSocket } from '../../sim/fs/unix-socket.ts';
import type { ApiHandler, ApiRequest, ApiResponse, ApiStream, StreamChunk } from '../wire/http.ts';
import { isChunked, MessageReader } from '../../formats/http/message.ts';
import type { TcpAddress } from './address.ts';
import { FrameReader } from './frame.ts';
import { headerOf, headText } from './message.ts';
import { parseJson } from '../../formats/lenient.ts';

export interface DialOptions {
	net: Net;
	/** Name of the client's machine. */
	from: string;
	address: TcpAddress;
	/** Returns the DNS server to name in errors such as `lookup nosuch on 192.168.0.1:53`. */
	nameServer?: (() => string | undefined) | undefined;
	/** Timeout for establishing the connection. */
	timeoutMs?: number;
	/** If set, idle connections are reused until this scope ends, like in Go's http.Transport. */
	keepAliveScope?: Scope;
}

const CONNECT_TIMEOUT_MS = 30_000;
const NO_RESPONSE: ApiResponse = { status: 0, headers: {}, body: 'EOF' };

/**
 * Creates a handler that sends API requests over TCP. If the connection fails, the response has status 0, and its body
 * may contain Go's error message.
 */
export function dialTcp(options: DialOptions): ApiHandler {
	const { net, from, address, nameServer, timeoutMs = CONNECT_TIMEOUT_MS, keepAliveScope } = options;
	const idle = new IdleConnections(keepAliveScope);
	return function* (request) {
		const host = net.find(address.host, from);
		if (!host || !net.canConnect(from, host.name, `tcp/${address.port}`)) idle.close();
		const reused = idle.take();
		if (reused) {
			const response = yield* exchange(reused, request);
			// If the reused connection was closed, retry only GET requests, which are idempotent. Go does the same.
			if (response || request.method !== 'GET') return response ?? NO_RESPONSE;
		}
		let connection: Connection;
		try {
			if (!host) {
				if (/^[\d.]+$/.test(address.host)) throw new NetError('unreachable');
				throw new NetError('unknown host');
			}
			connection = yield* net.connect(from, host.name, `tcp/${address.port}`, timeoutMs);
		} catch (error) {
			if (!(error instanceof NetError)) throw error;
			return dialError(error, address, nameServer?.());
		}
		return (yield* exchange(connection, request)) ?? NO_RESPONSE;
	};

	/** Sends a request and reads the response. Returns undefined if the server closes the connection first. */
	function* exchange(connection: Connection, request: ApiRequest): Process<ApiResponse | undefined> {
		let isOpen = false;
		try {
			yield* connection.write(requestText(request, `${address.host}:${address.port}`, keepAliveScope !== undefined));
			const response = yield* readResponse(request, new MessageReader(connection), connection);
			isOpen = response?.stream !== undefined || (response !== undefined && idle.keep(connection));
			return response;
		} finally {
			if (!isOpen) connection.close();
		}
	}
}

/**
 * Creates a handler that sends API requests over a Unix socket. If the connection fails, the response has status 0, and
 * its body is Go's error message.
 */
export function dialSocket(files: Files, path: string): ApiHandler {
	return dialThrough(function* () {
		try {
			return yield* connectToSocket(files, path);
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			return `dial unix ${path}: connect: ${error.text.toLowerCase()}`;
		}
	});
}

/**
 * Creates a handler that opens a new connection for each request.
 * @param open returns a connection or an error message
 */
export function dialThrough(open: (request: ApiRequest) => Process<Connection | string>): ApiHandler {
	return function* (request) {
		const connection = yield* open(request);
		if (typeof connection === 'string') return { status: 0, headers: {}, body: connection };
		let response: ApiResponse | undefined;
		try {
			yield* connection.write(requestText(request, 'api.moby.localhost', false));
			response = yield* readResponse(request, new MessageReader(connection), connection);
			return response ?? NO_RESPONSE;
		} finally {
			if (!response?.stream) connection.close();
		}
	};
}

/** A pool of keep-alive connections. */
class IdleConnections {
	private waiting: Connection[] = [];

	constructor(private readonly scope: Scope | undefined) {
		scope?.onEnd(() => this.close());
	}

	close(): void {
		for (const connection of this.waiting.splice(0)) connection.close();
	}

	/** Adds a connection to the pool. Returns false if pooling is disabled or the scope has ended. */
	keep(connection: Connection): boolean {
		if (!this.scope || this.scope.isEnded) return false;
		this.waiting.push(connection);
		return true;
	}

	/** Removes and returns a connection that is still open, or undefined if there is none. */
	take(): Connection | undefined {
		for (;;) {
			const connection = this.waiting.pop();
			if (!connection || connection.poll() === '') return connection;
			connection.close();
		}
	}
}

function requestText(request: ApiRequest, host: string, keepAlive: boolean): string {
	const { body, headers, method, path } = request;
	const text = body === undefined ? '' : typeof body === 'string' ? body : JSON.stringify(body);
	const hijacks = headers !== undefined && headerOf(headers, 'upgrade') !== undefined;
	return (
		headText(`${method} ${path} HTTP/1.1`, {
			Host: host,
			...headers,
			...(hijacks || keepAlive ? {} : { Connection: 'close' }),
			...(text === '' && method === 'GET' ? {} : { 'Content-Length': String(byteLength(text)) })
		}) + text
	);
}

function* readResponse(
	request: ApiRequest,
	reader: MessageReader,
	connection: Connection
): Process<ApiResponse | undefined> {
	const head = yield* reader.head();
	const status = Number(/^HTTP\/1\.[01] (\d{3})/.exec(head?.first ?? '')?.[1] ?? 0);
	if (!head || status === 0) return undefined;
	const headers = Object.fromEntries(head.headers);
	if (request.method === 'HEAD' || status === 204 || status === 304) return { status, headers };
	if (status === 101 || isChunked(head.headers)) {
		return { status, headers, stream: new WireStream(reader, connection, status !== 101) };
	}
	const { text } = yield* reader.body(head.headers, 'response');
	if (text === '') return { status, headers };
	if (!headerOf(headers, 'content-type')?.includes('json')) return { status, headers, body: text };
	const body = parseJson(text);
	return { status, headers, body: body === undefined ? text : body };
}

function dialError(error: NetError, { host, port }: TcpAddress, nameServer: string | undefined): ApiResponse {
	// Omit the body for a refused connection, because each client has its own message for that case.
	if (error.kind === 'refused') return { status: 0, headers: {} };
	const why = {
		reset: 'connection reset by peer',
		timeout: 'i/o timeout',
		unreachable: 'connect: no route to host',
		'no network': 'connect: network is unreachable',
		'unknown host': 'no such host'
	}[error.kind];
	const asked = nameServer === undefined ? '' : ` on ${nameServer}:53`;
	const what = error.kind === 'unknown host' ? `tcp: lookup ${host}${asked}` : `tcp ${host}:${port}`;
	return { status: 0, headers: {}, body: `dial ${what}: ${why}` };
}

/** Reads a streaming response body from a connection. */
class WireStream implements ApiStream {
	private readonly frames = new FrameReader();
	private waiting: StreamChunk[] = [];
	private isAtEnd = false;

	constructor(
		private readonly reader: MessageReader,
		private readonly connection: Connection,
		private readonly chunked: boolean
	) {}

	*read(): Process<StreamChunk | undefined> {
		while (this.waiting.length === 0) {
			if (this.isAtEnd) return undefined;
			const text = this.chunked ? yield* this.reader.chunk() : yield* this.reader.some();
			if (text === undefined) {
				this.isAtEnd = true;
				this.connection.close();
			} else this.waiting = this.frames.read(text);
		}
		return this.waiting.shift();
	}

	*write(text: string): Process<void> {
		yield* this.connection.write(text);
	}

	closeWrite(): void {
		this.connection.close();
	}

	close(): void {
		this.isAtEnd = true;
		this.connection.close();
	}
}
