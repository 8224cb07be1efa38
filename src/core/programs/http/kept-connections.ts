import { headerOf, isChunked } from '../../formats/http/message.ts';
import type { HttpResponse } from '../../formats/http/response.ts';
import type { Connection } from '../../sim/net/connection.ts';
import { journeyOf, type Journey } from '../../sim/net/journey.ts';
import type { Sim } from '../../sim/sim.ts';
import type { Url } from './url.ts';

/**
 * The connections that one run of curl or wget keeps open between requests. Swarm balances connections, not requests,
 * so all requests on a kept connection reach the same task.
 */
export class KeptConnections<Entry extends { connection: Connection }> {
	/** The idle connections by origin, least recently used first. */
	private readonly idle = new Map<string, { entry: Entry; journey: Journey | undefined }>();

	constructor(
		private readonly sim: Sim,
		private readonly capacity: number
	) {}

	/** Removes and returns the idle connection for a URL, if any. The server may have closed it in the meantime. */
	take({ origin }: Url): Entry | undefined {
		const kept = this.idle.get(origin);
		this.idle.delete(origin);
		const journey = journeyOf(this.sim.trace);
		if (journey) journey.follows = kept?.journey;
		return kept?.entry;
	}

	keep({ origin }: Url, entry: Entry): void {
		this.idle.set(origin, { entry, journey: journeyOf(this.sim.trace) });
		this.shrinkTo(this.capacity);
	}

	close(): void {
		this.shrinkTo(0);
	}

	private shrinkTo(size: number): void {
		for (const [origin, { entry }] of this.idle) {
			if (this.idle.size <= size) return;
			this.idle.delete(origin);
			entry.connection.close();
		}
	}
}

/** True if a connection can carry another request after this response (RFC 9112, 9.3). */
export function isPersistent({ lines, headers, status, length, problem }: HttpResponse, method: string): boolean {
	const option = headerOf(headers, 'connection') ?? '';
	const hasKnownEnd =
		length !== undefined || isChunked(headers) || method === 'HEAD' || status === 204 || status === 304;
	if (problem || !hasKnownEnd) return false;
	return lines[0]?.startsWith('HTTP/1.0') ? /keep-alive/i.test(option) : !/close/i.test(option);
}
