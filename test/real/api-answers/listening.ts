import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ResponseHook } from '../../../src/core/api/response-hook.ts';
import type { ApiRequest, ApiResponse, ApiStream } from '../../../src/core/api/wire/http.ts';
import type { KeptAnswer } from './global.ts';
import { shapeOf } from '../api-description/shape.ts';

/** Routes that stream JSON objects with a known schema: events, stats, and pull and push progress. */
const STREAMS = /\/(events|containers\/[^/]+\/stats|images\/create|images\/.+\/push)(\?|$)/;

/** Collects one sample of each shape of API response. */
export class Listening {
	private kept = new Map<string, KeptAnswer>();
	private count = 0;

	readonly listener: ResponseHook = (request, response, apiVersion) => {
		this.note(request, response, apiVersion);
		if (!response.stream || !STREAMS.test(request.path)) return response;
		return { ...response, stream: this.overheard(request, response, apiVersion) };
	};

	/** Writes the samples to a new file in `dir`. @param file the test file that produced them */
	save(dir: string, file: string): void {
		if (this.count === 0) return;
		const lines = [...this.kept].map(([key, answer]) => JSON.stringify([key, { ...answer, file }]));
		const name = `${process.pid}-${Math.round(performance.now() * 1000)}.jsonl`;
		writeFileSync(join(dir, name), [this.count, ...lines].join('\n'));
		this.kept = new Map();
		this.count = 0;
	}

	/** Passes a stream through unchanged, and collects each JSON object in it as a separate response. */
	private overheard(request: ApiRequest, { status, stream }: ApiResponse, version: string): ApiStream {
		const note = (body: unknown): void => this.note(request, { status, headers: {}, body }, version, true);
		let rest = '';
		return {
			*read() {
				const chunk = yield* stream!.read();
				if (chunk?.kind !== 'raw') return chunk;
				const lines = `${rest}${chunk.text}`.split('\n');
				rest = lines.pop()!;
				// Terminal output and archives have no schema to validate against.
				if (!rest.startsWith('{')) rest = '';
				for (const line of lines) {
					if (!line.startsWith('{')) continue;
					const body = parsed(line.trimEnd());
					if (body !== undefined) note(body);
				}
				return chunk;
			},
			write: (text) => stream!.write(text),
			closeWrite: () => stream!.closeWrite(),
			close: () => stream!.close()
		};
	}

	private note(
		{ method, path: full }: ApiRequest,
		{ status, body, stream }: ApiResponse,
		engineVersion: string,
		isLine = false
	): void {
		this.count++;
		if (status === 0 || stream) return;
		const prefixed = /^\/v(\d[\d.]*)(\/[^?]*)/.exec(full);
		const version = prefixed?.[1] ?? engineVersion;
		const path = prefixed?.[2] ?? full.split('?')[0]!;
		// Ignore the object's ID or name in the path, because it doesn't affect the response's schema.
		const route = `${version} ${method} ${path.replace(/^(\/\w+\/)(?!json$|create$|prune$|get$|df$|init$).+?(\/\w+)?$/, '$1*$2')} ${status}`;
		const parts: unknown[] = Array.isArray(body) && body.length > 0 ? body.map((part: unknown) => [part]) : [body];
		for (const part of parts) {
			const key = `${route}${isLine ? ' line' : ''} ${shapeOf(part)}`;
			if (this.kept.has(key)) continue;
			// Serialize now, because a client may modify the response object later.
			const answer = JSON.stringify({ version, method, path, status, body: part, isLine, file: '' });
			this.kept.set(key, JSON.parse(answer) as KeptAnswer);
		}
	}
}

function parsed(text: string): unknown {
	try {
		return JSON.parse(text) as unknown;
	} catch {
		return undefined;
	}
}
