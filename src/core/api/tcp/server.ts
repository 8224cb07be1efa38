import type { Files } from '../../sim/fs/files.ts';
import { byteLength } from '../../sim/utf8.ts';
import type { Connection } from '../../sim/net/connection.ts';
import type { Host } from '../../sim/net/host.ts';
import type { Process } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import { listenOnSocket } from '../../sim/fs/unix-socket.ts';
import type { ApiHandler, ApiRequest, ApiResponse, ApiStream } from '../wire/http.ts';
import { chunkOf, MessageReader, type Head, LAST_CHUNK } from '../../formats/http/message.ts';
import { frame } from './frame.ts';
import { headerOf, headText, REASONS } from './message.ts';

/**
 * Serves the API as HTTP/1.1 on a simulated TCP port, for clients such as `docker -H tcp://…` and `curl`.
 * @param handlerFor returns the handler for a client, given its machine name
 * @returns a function that stops listening
 */
export function serveTcp(host: Host, port: number, scope: Scope, handlerFor: (from: string) => ApiHandler): () => void {
	return host.listen(`tcp/${port}`, scope, (connection) =>
		serveConnection(connection, scope, handlerFor(connection.remote))
	);
}

/**
 * Serves the API on a Unix socket.
 * @throws FileError
 */
export function serveSocket(files: Files, path: string, scope: Scope, handler: ApiHandler): void {
	listenOnSocket(files, path, scope, (connection) => serveConnection(connection, scope, handler));
}

/** Handles the requests on one connection until it closes. */
function* serveConnection(connection: Connection, scope: Scope, handler: ApiHandler): Process {
	const reader = new MessageReader(connection);
	for (;;) {
		const head = yield* reader.head();
		if (!head) return 0;
		const request = yield* readRequest(head, reader);
		if (!request) {
			yield* connection.write(headText('HTTP/1.1 400 Bad Request', { Connection: 'close', 'Content-Length': '0' }));
			return 0;
		}
		const response = yield* handler(request);
		// Status 0 means that the daemon stopped, so close the connection without a response.
		if (response.status === 0) return 0;
		if (response.stream) {
			yield* streamResponse(connection, scope, reader, response, response.stream);
			return 0;
		}
		yield* connection.write(responseText(request, response));
		if (headerOf(request.headers ?? {}, 'connection')?.toLowerCase() === 'close') return 0;
	}
}

function* readRequest(head: Head, reader: MessageReader): Process<ApiRequest | undefined> {
	const [method = '', path = '', version = ''] = head.first.split(' ');
	if (!/^(GET|HEAD|POST|PUT|DELETE)$/.test(method) || !path.startsWith('/') || !/^HTTP\/1\.[01]$/.test(version)) {
		return undefined;
	}
	const { text: body } = yield* reader.body(head.headers, 'request');
	return {
		method: method as ApiRequest['method'],
		path,
		headers: Object.fromEntries(head.headers),
		...(body === '' ? {} : { body })
	};
}

function responseText(request: ApiRequest, { status, headers, body }: ApiResponse): string {
	const first = `HTTP/1.1 ${status} ${REASONS[status] ?? 'Unknown'}`;
	if (status === 204 || status === 304) return headText(first, headers);
	const isText = typeof body === 'string' && !headerOf(headers, 'content-type')?.includes('json');
	const text = body === undefined ? '' : isText ? body : `${JSON.stringify(body)}\n`;
	const head = headText(first, { ...headers, 'Content-Length': String(byteLength(text)) });
	return request.method === 'HEAD' ? head : head + text;
}

/** Sends a streaming response (logs, events, attach) until either side closes the stream. */
function* streamResponse(
	connection: Connection,
	scope: Scope,
	reader: MessageReader,
	{ status, headers }: ApiResponse,
	stream: ApiStream
): Process<void> {
	const isHijacked = status === 101;
	const first = `HTTP/1.1 ${status} ${REASONS[status] ?? 'OK'}`;
	yield* connection.write(headText(first, isHijacked ? headers : { ...headers, 'Transfer-Encoding': 'chunked' }));
	const listener = scope.spawn(
		(function* () {
			for (;;) {
				const text = yield* reader.some();
				if (text === undefined) break;
				if (isHijacked) yield* stream.write(text);
			}
			// An attached client can close its input and go on reading.
			if (isHijacked) stream.closeWrite();
			else stream.close();
			return 0;
		})(),
		{ name: 'connection input' }
	);
	try {
		for (;;) {
			const chunk = yield* stream.read();
			if (!chunk) break;
			yield* connection.write(isHijacked ? frame(chunk) : chunkOf(frame(chunk)));
		}
		if (!isHijacked) yield* connection.write(LAST_CHUNK);
	} finally {
		stream.close();
		if (!listener.isOver) listener.kill('SIGKILL');
	}
}
