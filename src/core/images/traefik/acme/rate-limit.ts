import { Problem } from './validation.ts';

const HOUR_MS = 3_600_000;

/**
 * A token bucket rate limiter, with one bucket per key. For example, a limit of 5 per 168 hours refills one token about
 * every 34 hours.
 */
export class RateLimit {
	private readonly fullAt = new Map<string, number>();

	/** @param anchor the URL fragment of this limit in Let's Encrypt's documentation */
	constructor(
		readonly count: number,
		private readonly hours: number,
		private readonly anchor: string
	) {}

	/**
	 * Checks that `key` has a token left, without using it.
	 * @throws Problem if the limit is exceeded
	 */
	check(key: string, nowMs: number, what: string): void {
		const nextMs = (this.fullAt.get(key) ?? 0) - (this.count - 1) * this.refillMs;
		if (nextMs <= nowMs) return;
		const time = new Date(nextMs).toISOString().slice(0, 19).replace('T', ' ');
		throw new Problem(
			429,
			'rateLimited',
			`too many ${what} in the last ${this.hours}h0m0s, retry after ${time} UTC: see https://letsencrypt.org/docs/rate-limits/#${this.anchor}`
		);
	}

	spend(key: string, nowMs: number): void {
		this.fullAt.set(key, Math.max(nowMs, this.fullAt.get(key) ?? 0) + this.refillMs);
	}

	private get refillMs(): number {
		return (this.hours * HOUR_MS) / this.count;
	}
}
