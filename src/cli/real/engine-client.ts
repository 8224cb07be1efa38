import { spawn } from 'node:child_process';
import {
	Agent,
	request as httpRequest,
	STATUS_CODES,
	type ClientRequest,
	type IncomingMessage,
	type RequestOptions
} from 'node:http';
import { request as httpsRequest } from 'node:https';
import { Duplex } from 'node:stream';
import type { EventMessage } from '../../core/api/wire/system.ts';
import { singleQuoted } from '../../core/formats/shell-quote.ts';
import { parseAddress, sshArguments, type Address, type SshAddress } from './address.ts';
import { parseResponse, type Responses } from './responses.ts';
import type { Endpoint } from './endpoint.ts';

const NOT_MODIFIED = 304;
const NOT_IMPLEMENTED = 501;

/** An error response from the Docker engine. */
export class ApiError extends Error {
	override name = 'ApiError';

	constructor(
		readonly status: number,
		message: string
	) {
		super(message);
	}
}

/** The request is forbidden or unsupported. This doesn't indicate a problem with the swarm. */
export class Refusal extends ApiError {
	override name = 'Refusal';

	/** @param request the request and status, without any text from the server: 'GET /secrets (403 Forbidden)' */
	constructor(
		status: number,
		readonly request: string,
		message: string | undefined
	) {
		super(status, `it refuses ${request}${message === undefined ? '' : `: ${message}`}`);
	}
}

/** An error response from a proxy. The request may not have reached the engine. */
export class ProxyError extends Error {
	override name = 'ProxyError';

	/** @param request the request and status, such as 'GET /nodes (502 Bad Gateway)' */
	constructor(
		status: number,
		readonly request: string
	) {
		super(`a proxy answers ${statusText(status)}`);
	}
}

/** A Docker API client for one engine, over a socket, named pipe, TCP or ssh. */
export class EngineClient {
	private readonly address: Address;
	private readonly agent: Agent | undefined;
	private readonly open = new Set<ClientRequest>();
	private isClosed = false;

	constructor(private readonly endpoint: Endpoint) {
		this.address = parseAddress(endpoint.host);
		if (this.address.scheme === 'ssh') this.agent = new SshAgent(this.address);
	}

	/**
	 * Sends a GET request, and parses the response.
	 * @throws ApiError for an error response, or Error on timeout
	 */
	async get<Path extends keyof Responses>(path: Path, timeoutMs: number): Promise<Responses[Path]> {
		const text = await this.text('GET', path, undefined, timeoutMs);
		try {
			return parseResponse(path, text);
		} catch {
			throw new Refusal(200, requestText('GET', path, "200 OK, but it isn't JSON"), undefined);
		}
	}

	/**
	 * Sends a request, and returns the response body.
	 * @throws ApiError for an error response, or Error on timeout
	 */
	text(method: 'GET' | 'POST' | 'DELETE', path: string, body: unknown, timeoutMs: number): Promise<string> {
		return new Promise((resolve, reject) => {
			const timer = setTimeout(() => call.destroy(new Error(`no answer within ${timeoutMs / 1000} s`)), timeoutMs);
			const fail = (error: Error): void => {
				clearTimeout(timer);
				reject(error);
			};
			const call = this.request(method, path, body, (response) => {
				let text = '';
				response.setEncoding('utf8');
				response.on('data', (chunk: string) => (text += chunk));
				response.on('error', fail);
				response.on('end', () => {
					clearTimeout(timer);
					const status = response.statusCode ?? 0;
					if (status < 300 || status === NOT_MODIFIED) resolve(text);
					else reject(failure(method, path, status, messageIn(text)));
				});
			});
			call.on('error', (error: NodeJS.ErrnoException) => {
				// Retry a GET if the server closed an idle connection just as we reused it.
				const isStale = call.reusedSocket && (error.code === 'ECONNRESET' || error.code === 'EPIPE');
				if (!isStale || method !== 'GET' || this.isClosed) return fail(error);
				clearTimeout(timer);
				resolve(this.text(method, path, body, timeoutMs));
			});
		});
	}

	/**
	 * Streams the engine's events. Returns a function that cancels the stream.
	 * @param onEnd called when the stream ends without being cancelled; receives a description if the request was refused
	 */
	events(onEvent: (event: EventMessage) => void, onEnd: (refusal: string | undefined) => void): () => void {
		let isOver = false;
		const end = (refusal?: string): void => {
			if (isOver) return;
			isOver = true;
			call.destroy();
			onEnd(refusal);
		};
		const call = this.request('GET', '/events', undefined, (response) => {
			response.on('error', () => end());
			response.on('close', () => end());
			const { statusCode = 0 } = response;
			if (statusCode !== 200) return end(requestText('GET', '/events', statusText(statusCode)));
			let rest = '';
			response.setEncoding('utf8');
			response.on('data', (chunk: string) => {
				const lines = (rest + chunk).split('\n');
				rest = lines.pop()!;
				for (const line of lines) {
					if (isOver || line.trim() === '') continue;
					const event = eventIn(line);
					if (event) onEvent(event);
					else end(requestText('GET', '/events', "200 OK, but it isn't JSON"));
				}
			});
		});
		call.on('error', () => end());
		return () => {
			isOver = true;
			call.destroy();
		};
	}

	close(): void {
		this.isClosed = true;
		for (const call of this.open) call.destroy();
		this.agent?.destroy();
	}

	private request(
		method: string,
		path: string,
		body: unknown,
		onResponse: (response: IncomingMessage) => void
	): ClientRequest {
		const { address } = this;
		const { tls } = this.endpoint;
		const options: RequestOptions = {
			method,
			path,
			headers: body === undefined ? {} : { 'Content-Type': 'application/json' }
		};
		if (address.scheme === 'ssh') options.agent = this.agent;
		else if (address.scheme === 'tcp') {
			options.host = address.hostname;
			options.port = address.port;
			options.path = `${encodeURI(address.path)}${path}`;
		} else options.socketPath = address.path;
		const { verify, ...certificates } = tls ?? { verify: true };
		const call = tls
			? httpsRequest({ ...options, ...certificates, rejectUnauthorized: verify }, onResponse)
			: httpRequest(options, onResponse);
		this.open.add(call);
		call.on('close', () => this.open.delete(call));
		call.end(body === undefined ? undefined : JSON.stringify(body));
		return call;
	}
}

const statusText = (status: number): string => `${status} ${STATUS_CODES[status] ?? ''}`.trim();
const requestText = (method: string, path: string, outcome: string): string =>
	`${method} ${path.replace(/\?.*/, '')} (${outcome})`;

/**
 * Creates the error for a failed request.
 * @param message Docker's error message, or undefined if the response didn't come from Docker
 */
function failure(method: string, path: string, status: number, message: string | undefined): Error {
	const request = requestText(method, path, statusText(status));
	if (status < 500 || status === NOT_IMPLEMENTED) return new Refusal(status, request, message);
	return message === undefined ? new ProxyError(status, request) : new ApiError(status, message);
}

/** Extracts the message from Docker's JSON error. Returns undefined for other bodies, such as a proxy's HTML page. */
function messageIn(text: string): string | undefined {
	try {
		const { message } = JSON.parse(text) as { message: unknown };
		return typeof message === 'string' ? message : undefined;
	} catch {
		return undefined;
	}
}

function eventIn(line: string): EventMessage | undefined {
	try {
		return parseResponse('/events', line);
	} catch {
		return undefined;
	}
}

/** Tunnels HTTP through `ssh … docker system dial-stdio`, as the docker client does for ssh:// addresses. */
class SshAgent extends Agent {
	constructor(private readonly address: SshAddress) {
		super({ keepAlive: true });
	}

	override createConnection(): Duplex {
		const { path } = this.address;
		const engine = path === '' ? [] : [singleQuoted(`--host=unix://${path}`)];
		const child = spawn('ssh', [...sshArguments(this.address), 'docker', ...engine, 'system', 'dial-stdio']);
		const line = new ProcessStream(child.stdin, child.stdout, () => child.kill());
		let message = '';
		child.stderr.on('data', (bytes: Buffer) => (message += bytes.toString()));
		child.on('error', (error) => line.destroy(error));
		child.on('close', (code) =>
			line.destroy(code ? new Error(message.trim() || `ssh ended with code ${code}`) : undefined)
		);
		return line;
	}
}

/** Adapts a child process's stdin and stdout to the socket interface that Node's HTTP client expects. */
class ProcessStream extends Duplex {
	constructor(
		private readonly into: NodeJS.WritableStream,
		private readonly from: NodeJS.ReadableStream,
		private readonly kill: () => void
	) {
		super();
		from.on('data', (bytes: Buffer) => {
			if (!this.push(bytes)) from.pause();
		});
		from.on('end', () => this.push(null));
		into.on('error', () => this.destroy());
	}

	override _read(): void {
		this.from.resume();
	}

	override _write(chunk: Buffer, _encoding: BufferEncoding, done: () => void): void {
		if (this.into.write(chunk)) done();
		else this.into.once('drain', done);
	}

	override _final(done: () => void): void {
		this.into.end(done);
	}

	override _destroy(error: Error | null, done: (error: Error | null) => void): void {
		this.kill();
		done(error);
	}

	setKeepAlive(): this {
		return this;
	}

	setNoDelay(): this {
		return this;
	}

	setTimeout(): this {
		return this;
	}

	ref(): this {
		return this;
	}

	unref(): this {
		return this;
	}
}
