import { FileError } from '../../../sim/fs/files.ts';
import { NetError, type Connection } from '../../../sim/net/connection.ts';
import type { Process } from '../../../sim/process.ts';
import { lineBuffered } from '../../../sim/stream.ts';
import type { ContainerSys } from '../../../engine/runtime/program.ts';
import { parseJson } from '../../../formats/lenient.ts';

const CONNECT_MS = 10_000;

/**
 * Creates a connection handler for the simulated database protocol, in which each request and response is one line of
 * JSON. The handler closes the connection on malformed input or a file error.
 */
export function jsonLineHandler(
	sys: ContainerSys,
	handle: (request: unknown, remote: string) => unknown
): (connection: Connection) => Process<number> {
	return function* (connection) {
		const input = lineBuffered(connection);
		let rest = '';
		for (;;) {
			const end = rest.indexOf('\n');
			if (end < 0) {
				const chunk = yield* input.read();
				if (chunk === undefined) return 0;
				rest += chunk;
				continue;
			}
			const request = parseJson(rest.slice(0, end));
			rest = rest.slice(end + 1);
			if (typeof request !== 'object' || request === null) return 0;
			try {
				yield* connection.write(`${JSON.stringify(handle(request, connection.remote))}\n`);
			} catch (error) {
				if (!(error instanceof FileError)) throw error;
				yield* sys.stderr.write(`swarmlab: the database can't use ${error.path}: ${error.text}\n`);
				return 0;
			}
		}
	};
}

/**
 * Key of the database server's port in the container's `memory` map. Local clients use that port in place of a Unix
 * socket.
 */
export const SOCKET_PORT = 'socket';

export function socketPort({ memory }: ContainerSys, defaultPort: number): number {
	return (memory.get(SOCKET_PORT) as number | undefined) ?? defaultPort;
}

/** The reason why a connection attempt failed. */
export type Failure = NetError['kind'];

/** The client side of a database connection. */
export class DatabaseConnection {
	private rest = '';

	private constructor(private readonly connection: Connection) {}

	static *open(
		{ machine: { net, hostname } }: Pick<ContainerSys, 'machine'>,
		host: string,
		port: number,
		timeoutMs = CONNECT_MS
	): Process<DatabaseConnection | Failure> {
		const to = net.find(host, hostname)?.name;
		if (to === undefined) return 'unknown host';
		try {
			return new DatabaseConnection(yield* net.connect(hostname, to, `tcp/${port}`, timeoutMs));
		} catch (error) {
			if (error instanceof NetError) return error.kind;
			throw error;
		}
	}

	/** Sends a request and returns the response, or undefined if the server has closed the connection. */
	*request<Answer>(request: object): Process<Answer | undefined> {
		yield* this.connection.write(`${JSON.stringify(request)}\n`);
		for (;;) {
			const end = this.rest.indexOf('\n');
			if (end >= 0) {
				const line = this.rest.slice(0, end);
				this.rest = this.rest.slice(end + 1);
				return parseJson(line) as Answer;
			}
			const chunk = yield* this.connection.read();
			if (chunk === undefined) return undefined;
			this.rest += chunk;
		}
	}

	/**
	 * Waits until the server closes the connection. Don't send requests while waiting, because their responses would be
	 * discarded.
	 */
	*closed(): Process<void> {
		while ((yield* this.connection.read()) !== undefined);
	}

	close(): void {
		this.connection.close();
	}
}
