import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import type { ApiHandler, ApiRequest, ApiResponse } from '../../core/api/wire/http.ts';
import type { Process } from '../../core/sim/process.ts';
import type { World } from '../../core/world/world.ts';
import { relayStream, type ClientConnection } from './relay-stream.ts';
import { listen } from './listen.ts';
import { toText } from './text-bytes.ts';
import { bodyBytes } from './wire-format.ts';

/** Drives the simulation's clock in response to real I/O. */
export interface ClockDriver {
	/** Runs the callback inside the simulation at the current time, and processes any work that it triggers. */
	enter(callback: () => void): void;
	/** Called after data was sent to a client. */
	wrote?(): void;
	/** Called when part of a request body arrives. */
	received?(): void;
}

/** Serves one machine's Docker API on a socket. Like dockerd, it only listens while the daemon is up. */
export class NodeServer {
	private server: Server | undefined;
	private readonly connections = new Set<Duplex>();

	constructor(
		private readonly world: World,
		private readonly handler: ApiHandler,
		private readonly pace: ClockDriver,
		/** Path of a unix socket, or a port on 127.0.0.1; 0 picks a free port. */
		private where: string | number
	) {}

	/** The address for clients: the socket's path or 127.0.0.1:PORT. */
	get address(): string {
		return typeof this.where === 'number' ? `127.0.0.1:${this.where}` : this.where;
	}

	/** @throws InputError if the socket or port can't be used */
	async open(): Promise<void> {
		const server = createServer({ keepAliveTimeout: 0, requestTimeout: 0, headersTimeout: 0 });
		this.server = server;
		server.on('connection', (socket: Duplex) => {
			this.connections.add(socket);
			socket.on('close', () => this.connections.delete(socket));
			socket.on('drain', () => this.pace.wrote?.());
			socket.on('error', () => socket.destroy());
		});
		server.on('request', (request: IncomingMessage, response: ServerResponse) => this.onRequest(request, response));
		server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) =>
			this.upgrade(request, socket, head)
		);
		try {
			await listen(server, this.where);
		} catch (error) {
			if (this.server === server) this.server = undefined;
			throw error;
		}
		const bound = server.address();
		// Keep the port, so that clients find the daemon again after a restart.
		if (typeof bound === 'object' && bound) this.where = bound.port;
		// The daemon may have stopped in the meantime.
		if (this.server !== server) server.close();
	}

	/** Opens or closes the socket when the simulated daemon starts or stops. */
	listen(isUp: boolean): void {
		if (isUp === (this.server !== undefined)) return;
		if (!isUp) return this.close();
		this.open().catch((error: unknown) => {
			process.stderr.write(`The daemon has started, but nobody can connect to it: ${(error as Error).message}\n`);
		});
	}

	/** True if any connection still has buffered output. */
	get isSending(): boolean {
		return [...this.connections].some((connection) => connection.writableLength > 0);
	}

	/** Closes the connections abruptly, as when a process dies. */
	close(): void {
		this.server?.close();
		this.server = undefined;
		for (const connection of this.connections) connection.destroy();
	}

	private onRequest(request: IncomingMessage, response: ServerResponse): void {
		this.readBody(request, (sent) => {
			const client = plainConnection(request, response);
			this.handle(request, sent, client, (answer) => {
				if (answer.status === 0) return void request.socket.destroy();
				const { headers } = answer;
				response.sendDate = false;
				response.statusCode = answer.status === 101 ? 200 : answer.status;
				response.setHeader('Date', this.date());
				for (const [name, value] of Object.entries(headers)) {
					if (!/^(connection|upgrade)$/i.test(name)) response.setHeader(name, value);
				}
				if (answer.stream) {
					// Without an upgrade, the response ends when the connection closes, as with dockerd's hijacked connections.
					if (answer.status === 101) response.setHeader('Connection', 'close');
					response.flushHeaders();
					this.pace.wrote?.();
					return;
				}
				const body = bodyBytes(answer);
				if (answer.status !== 204 && answer.status !== 304 && request.method !== 'HEAD')
					response.setHeader('Content-Length', body.length);
				response.end(body);
				this.pace.wrote?.();
			});
		});
	}

	/** Handles a request that turns its connection into a raw stream. `head` is the part that has already arrived. */
	private upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
		socket.on('error', () => socket.destroy());
		this.readBody(request, (sent) => {
			this.handle(request, sent, upgradedConnection(socket, head), (answer) => {
				if (answer.status === 0) return void socket.destroy();
				const headers: Record<string, string> = { ...answer.headers, Date: this.date() };
				const isStream = answer.stream !== undefined;
				const body = bodyBytes(answer);
				if (!isStream) Object.assign(headers, { 'Content-Length': String(body.length), Connection: 'close' });
				const status = isStream ? '101 UPGRADED' : `${answer.status} ${reason(answer.status)}`;
				const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
				socket.write(`HTTP/1.1 ${status}\r\n${lines.join('')}\r\n`);
				if (!isStream) socket.end(body);
				this.pace.wrote?.();
			});
		});
	}

	/** Reads a request's body, and passes it to `done`. A container's stdin is streamed later, so it counts as empty. */
	private readBody(request: IncomingMessage, done: (body: Buffer) => void): void {
		if (isAttach(request)) return done(Buffer.alloc(0));
		const parts: Buffer[] = [];
		request.on('data', (bytes: Buffer) => {
			parts.push(bytes);
			this.pace.received?.();
		});
		request.on('end', () => done(Buffer.concat(parts)));
	}

	/** Runs the request in a process of the simulation, then passes the response's stream in both directions. */
	private handle(
		request: IncomingMessage,
		body: Buffer,
		client: ClientConnection,
		head: (answer: ApiResponse) => void
	): void {
		const { handler, world, pace } = this;
		const headers: Record<string, string> = {};
		for (const [name, value] of Object.entries(request.headers)) if (typeof value === 'string') headers[name] = value;
		const message: ApiRequest = {
			method: request.method as ApiRequest['method'],
			path: request.url!,
			headers,
			...(body.length > 0 && { body: toText(body) })
		};
		const run = function* (): Process {
			const answer = yield* handler(message);
			head(answer);
			if (answer.stream) yield* relayStream(answer.stream, client, pace, world.sim);
			return 0;
		};
		pace.enter(() => {
			const proc = world.sim.root.spawn(run(), { name: `${message.method} ${message.path}` });
			client.onGone(() => pace.enter(() => proc.kill('SIGKILL')));
		});
	}

	private date(): string {
		return new Date(this.world.sim.wallMs).toUTCString();
	}
}

/** True for an attach request with a chunked body, which carries the container's stdin instead of JSON. */
function isAttach(request: IncomingMessage): boolean {
	return /\/containers\/[^/]+\/attach\?/.test(request.url!) && request.headers['transfer-encoding'] === 'chunked';
}

function reason(status: number): string {
	return { 400: 'Bad Request', 404: 'Not Found', 409: 'Conflict', 500: 'Internal Server Error' }[status] ?? 'OK';
}

function plainConnection(request: IncomingMessage, response: ServerResponse): ClientConnection {
	return {
		write: (bytes) => response.write(bytes),
		end: () => response.end(),
		onDrain: (listener) => response.on('drain', listener),
		onInput: (listener) => {
			if (isAttach(request)) request.on('data', listener);
		},
		onInputEnd: (listener) => {
			if (isAttach(request)) request.on('end', listener);
		},
		onGone: (listener) =>
			response.on('close', () => {
				if (!response.writableFinished) listener();
			})
	};
}

function upgradedConnection(socket: Duplex, first: Buffer): ClientConnection {
	let isOver = false;
	return {
		write: (bytes) => socket.write(bytes),
		end: () => {
			isOver = true;
			socket.end();
		},
		onDrain: (listener) => socket.on('drain', listener),
		onInput: (listener) => {
			if (first.length > 0) listener(first);
			socket.on('data', listener);
			socket.resume();
		},
		onInputEnd: (listener) => socket.on('end', listener),
		onGone: (listener) =>
			socket.on('close', () => {
				if (!isOver) listener();
			})
	};
}
