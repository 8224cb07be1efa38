import { byteLength } from '../../sim/utf8.ts';
import { readResponse } from './response.ts';
import { appendChecked } from '../../sim/limits/limits.ts';
import { NetError, type Connection } from '../../sim/net/connection.ts';
import { noteLocalhost } from '../../sim/net/localhost.ts';
import type { Process } from '../../sim/process.ts';
import type { MachineApi } from '../../sim/sys.ts';
import { parseHeader, type Header } from './message.ts';

export interface ClientRequest {
	method: string;
	/** The path and query, such as '/index.html?x=1'. */
	target: string;
	/** The request headers, which must include Host. Content-Length is added automatically. */
	headers: readonly Header[];
	body?: string;
	/** The HTTP version. Defaults to 'HTTP/1.1'. */
	version?: string;
}

export interface ClientResponse {
	status: number;
	/** The response headers, in their original order and case. */
	headers: readonly Header[];
	body: string;
}

/** Resolves `host` and opens a TCP connection to its first address. @throws NetError */
export function* dial(
	{ net, hostname }: Pick<MachineApi, 'net' | 'hostname'>,
	host: string,
	port: number,
	timeoutMs?: number
): Process<Connection> {
	const found = net.find(host, hostname);
	if (!found) throw new NetError('unknown host');
	const connection = yield* net.connect(hostname, found.name, `tcp/${port}`, timeoutMs);
	if (host === 'localhost') noteLocalhost({ net, hostname }, port);
	return connection;
}

/**
 * Sends one request and reads the whole response, leaving the connection open.
 * @returns the response, or 'empty' if nothing arrived, 'garbage' if the data wasn't HTTP, or 'short' if the body was
 * truncated
 * @throws NetError
 */
export function* sendHttpRequest(
	connection: Pick<Connection, 'read' | 'write'>,
	{ method, target, headers, body = '', version = 'HTTP/1.1' }: ClientRequest
): Process<ClientResponse | 'empty' | 'garbage' | 'short'> {
	const hasLength = body !== '' || method === 'POST' || method === 'PUT';
	let head = `${method} ${target} ${version}\r\n`;
	for (const [name, value] of headers) if (name.toLowerCase() !== 'content-length') head += `${name}: ${value}\r\n`;
	if (hasLength) head += `Content-Length: ${byteLength(body)}\r\n`;
	yield* connection.write(`${head}\r\n${body}`);
	let text = '';
	const response = yield* readResponse({
		read: () => connection.read(),
		hasBody: method !== 'HEAD',
		onBody: (piece) => {
			text = appendChecked(text, piece);
		}
	});
	const { status, lines, headers: named, problem } = response;
	const all = named.length === lines.length - 1 ? named : lines.slice(1).map(parseHeader);
	return problem ?? { status, headers: all, body: text };
}
