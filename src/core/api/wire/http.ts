import type { Process } from '../../sim/process.ts';

/** An HTTP request to the Docker Engine API, as plain data. */
export interface ApiRequest {
	method: 'GET' | 'HEAD' | 'POST' | 'PUT' | 'DELETE';
	/** The path with version prefix and query, such as '/v1.24/services/web/update?version=12'. */
	path: string;
	headers?: Record<string, string>;
	/** A JSON value, or a string for raw bodies such as tar archives. */
	body?: unknown;
}

export interface ApiResponse {
	/** The HTTP status, or 0 if the connection failed. In that case, `body` may contain an error message. */
	status: number;
	headers: Record<string, string>;
	/** A JSON value or plain text. Undefined for empty and streaming responses. */
	body?: unknown;
	/** The body of a streaming response, such as logs, events, attach, exec or pull. */
	stream?: ApiStream;
}

export interface StreamChunk {
	/**
	 * 'stdout', 'stderr' and 'error' are the frame types 1 to 3 of a multiplexed stream. Clients stop reading at a daemon
	 * 'error'. 'raw' is unframed data: TTY output or JSON lines.
	 */
	kind: 'stdout' | 'stderr' | 'error' | 'raw';
	text: string;
}

export interface ApiStream {
	/** True if the stream carries TTY output, which is sent without frames. */
	readonly isTerminal?: boolean;
	/** Waits for the next chunk. Returns undefined at the end of the stream. */
	read(): Process<StreamChunk | undefined>;
	/** Writes to the container's stdin. Only hijacked streams support this. */
	write(text: string): Process<void>;
	/** Closes the container's stdin. */
	closeWrite(): void;
	/** Closes the stream from the client's side. */
	close(): void;
}

/**
 * Handles a Docker API request. Errors are returned as responses; it only throws a Signal if the process is
 * interrupted.
 */
export type ApiHandler = (request: ApiRequest) => Process<ApiResponse>;
