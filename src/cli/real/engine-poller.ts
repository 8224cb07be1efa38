import { parseResponse, type Responses } from './responses.ts';
import { ProxyError, Refusal, type EngineClient } from './engine-client.ts';

/** Polls an engine's API, tolerating requests that the engine or a proxy refuses. */
export class EnginePoller {
	/** Descriptions of the requests whose last attempt was refused, by path. Example: 'GET /secrets (403 Forbidden)'. */
	readonly gaps = new Map<string, string>();
	private readonly last: Partial<Responses> = {};

	constructor(
		private readonly client: EngineClient,
		private readonly timeoutMs: number
	) {}

	/**
	 * Awaits a response, and returns undefined if the request was refused. Proxy errors are thrown, because they may mean
	 * that the engine is down.
	 */
	async unlessRefused<T>(path: string, response: Promise<T>): Promise<T | undefined> {
		try {
			const value = await response;
			this.gaps.delete(path);
			return value;
		} catch (error) {
			if (error instanceof Refusal) return void this.gaps.set(path, error.request);
			this.gaps.delete(path);
			throw error;
		}
	}

	/** Sends a GET request. Returns undefined if it's refused, or if a proxy reports an error. */
	async get<Path extends keyof Responses>(path: Path): Promise<Responses[Path] | undefined> {
		try {
			return await this.unlessRefused(path, this.client.get(path, this.timeoutMs));
		} catch (error) {
			if (error instanceof ProxyError) return void this.gaps.set(path, error.request);
			throw error;
		}
	}

	/**
	 * Like `get`, but falls back to the last response, or an empty one. A refused request doesn't mean that the objects
	 * were deleted.
	 */
	async getOrLast<Path extends keyof Responses>(path: Path): Promise<Responses[Path]> {
		const response: Responses[Path] = (await this.get(path)) ?? this.last[path] ?? parseResponse(path);
		this.last[path] = response;
		return response;
	}
}
