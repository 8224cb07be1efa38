import type { ApiHandler, ApiRequest, ApiResponse, StreamChunk } from '../../../src/core/api/wire/http.ts';
import type { Process } from '../../../src/core/sim/process.ts';
import type { Sim } from '../../../src/core/sim/sim.ts';

/** A request and its response; times are virtual milliseconds since the command started. */
export interface Exchange {
	method: ApiRequest['method'];
	path: string;
	/** When the response arrived. */
	at: number;
	status: number;
	headers: Record<string, string>;
	body?: unknown;
	/** Index of an earlier exchange with the same body. Only used in the saved file. */
	sameAs?: number;
	chunks?: (StreamChunk & { at: number })[];
}

/** A command from a script, as the real client ran it. */
export interface RecordedCommand {
	line: number;
	machine: string;
	command: string;
	/** The wall clock when the command started. */
	nowMs: number;
	code: number;
	stdout: string;
	stderr: string;
	exchanges: Exchange[];
}

/** Sits in front of an engine and records the requests and responses of one command at a time. */
export class Recorder {
	private exchanges: Exchange[] = [];
	private start = 0;

	constructor(private readonly sim: Sim) {}

	begin(): void {
		this.exchanges = [];
		this.start = this.sim.now;
	}

	taken(): Exchange[] {
		return this.exchanges;
	}

	before(handler: ApiHandler): ApiHandler {
		return (request) => this.pass(handler, request);
	}

	private *pass(handler: ApiHandler, request: ApiRequest): Process<ApiResponse> {
		const { exchanges, start, sim } = this;
		const response = yield* handler(request);
		const { status, headers, body, stream } = response;
		const exchange: Exchange = { method: request.method, path: request.path, at: sim.now - start, status, headers };
		if (body !== undefined) exchange.body = structuredClone(body);
		exchanges.push(exchange);
		if (!stream) return response;
		const chunks: (StreamChunk & { at: number })[] = [];
		exchange.chunks = chunks;
		const read = function* (): Process<StreamChunk | undefined> {
			const chunk = yield* stream.read();
			if (chunk) chunks.push({ ...chunk, at: sim.now - start });
			return chunk;
		};
		return {
			...response,
			stream: {
				read,
				write: (text) => stream.write(text),
				closeWrite: () => stream.closeWrite(),
				close: () => stream.close()
			}
		};
	}
}

/** Whether the line is a single docker command, which also works without a shell. */
export function isPlainDocker(command: string): boolean {
	return /^docker( [^|;&<>$`\n\\]*)?$/.test(command);
}

/** Serializes a command as one line. Repeated bodies, which are common while progress is drawn, are stored once. */
export function printRecorded(recorded: RecordedCommand): string {
	const texts: string[] = [];
	const exchanges = recorded.exchanges.map(({ body, ...rest }) => {
		const text = body === undefined ? '' : JSON.stringify(body);
		const sameAs = text.length > 20 ? texts.indexOf(text) : -1;
		texts.push(text);
		if (sameAs >= 0) return { ...rest, sameAs };
		return body === undefined ? rest : { ...rest, body };
	});
	return `${JSON.stringify({ ...recorded, exchanges })}\n`;
}

export function parseRecorded(line: string): RecordedCommand {
	const recorded = JSON.parse(line) as RecordedCommand;
	for (const exchange of recorded.exchanges)
		if (exchange.sameAs !== undefined) exchange.body = recorded.exchanges[exchange.sameAs]!.body;
	return recorded;
}
