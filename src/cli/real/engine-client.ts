import { spawn } from 'node:child_process';
import {
	Agent,
	request as httpRequest,
	type ClientRequest,
	type IncomingMessage,
	type RequestOptions
} from 'node:http';
import { request as httpsRequest } from 'node:https';
import { Duplex } from 'node:stream';
import type { Endpoint } from './endpoint.ts';

/** The engine has answered with an error. */
export class ApiError extends Error {
	override name = 'ApiError';

	constructor(
		readonly status: number,
		message: string
	) {
		super(message);
	}
}

/** Talks to one engine in Docker's HTTP API, wherever the engine is. */
export class EngineClient {
	private readonly agent: Agent | undefined;
	private readonly open = new Set<ClientRequest>();

	constructor(private readonly endpoint: Endpoint) {
		if (endpoint.host.startsWith('ssh://')) this.agent = new SshAgent(sshArguments(endpoint.host));
	}

	/** @throws ApiError if the engine refuses, Error if it doesn't answer in time */
	async get<T>(path: string, patienceMs: number): Promise<T> {
		return JSON.parse(await this.text('GET', path, undefined, patienceMs)) as T;
	}

	/** @throws ApiError if the engine refuses, Error if it doesn't answer in time */
	text(method: 'GET' | 'POST' | 'DELETE', path: string, body: unknown, patienceMs: number): Promise<string> {
		return new Promise((resolve, reject) => {
			const timer = setTimeout(() => call.destroy(new Error(`no answer within ${patienceMs / 1000} s`)), patienceMs);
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
					if (status < 400) resolve(text);
					else reject(new ApiError(status, messageIn(text)));
				});
			});
			call.on('error', fail);
		});
	}

	/** Reads JSON lines until the engine or the returned function ends it. @param onEnd isn't called after that function */
	lines<T>(path: string, onLine: (line: T) => void, onEnd: () => void): () => void {
		let isOver = false;
		const end = (): void => {
			if (!isOver) onEnd();
			isOver = true;
		};
		const call = this.request('GET', path, undefined, (response) => {
			let rest = '';
			response.setEncoding('utf8');
			response.on('data', (chunk: string) => {
				const lines = (rest + chunk).split('\n');
				rest = lines.pop()!;
				for (const line of lines) if (!isOver && line.trim() !== '') onLine(JSON.parse(line) as T);
			});
			response.on('error', end);
			response.on('close', end);
		});
		call.on('error', end);
		return () => {
			isOver = true;
			call.destroy();
		};
	}

	close(): void {
		for (const call of this.open) call.destroy();
		this.agent?.destroy();
	}

	private request(
		method: string,
		path: string,
		body: unknown,
		onResponse: (response: IncomingMessage) => void
	): ClientRequest {
		const { host, tls } = this.endpoint;
		const options: RequestOptions = {
			method,
			path,
			headers: body === undefined ? {} : { 'Content-Type': 'application/json' }
		};
		if (this.agent) options.agent = this.agent;
		else if (host.startsWith('unix://')) options.socketPath = host.slice('unix://'.length);
		else {
			const { hostname, port } = new URL(host.replace(/^tcp:/, 'http:'));
			options.host = hostname.replace(/^\[|\]$/g, '');
			options.port = port || (tls ? 2376 : 2375);
		}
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

function messageIn(text: string): string {
	try {
		return (JSON.parse(text) as { message: string }).message;
	} catch {
		return text.trim();
	}
}

/** ssh://user@host:port as arguments for the ssh program. The double hyphen keeps names from being taken for options. */
export function sshArguments(host: string): string[] {
	const { username, hostname, port } = new URL(host);
	const name = hostname.replace(/^\[|\]$/g, '');
	return [
		...(username ? ['-l', decodeURIComponent(username)] : []),
		...(port ? ['-p', port] : []),
		'-o',
		'ConnectTimeout=30',
		'--',
		name
	];
}

/** Connects as the docker client does with ssh:// addresses: the client on the other machine passes the bytes on. */
class SshAgent extends Agent {
	constructor(private readonly argv: readonly string[]) {
		super({ keepAlive: true });
	}

	override createConnection(): Duplex {
		const child = spawn('ssh', [...this.argv, 'docker', 'system', 'dial-stdio'], { stdio: ['pipe', 'pipe', 'pipe'] });
		const line = new ProcessStream(child.stdin, child.stdout, () => child.kill());
		let said = '';
		child.stderr.on('data', (bytes: Buffer) => (said += bytes.toString()));
		child.on('error', (error) => line.destroy(error));
		child.on('close', (code) =>
			line.destroy(code ? new Error(said.trim() || `ssh ended with code ${code}`) : undefined)
		);
		return line;
	}
}

/** A process as Node's HTTP client wants a socket to be. */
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
