/**
 * Limits of the class server, documented in docs/reference/classes.md. Per-address limits are generous, because a whole class
 * may share one IP address.
 */
export const LIMITS = {
	learners: 500,
	learnersOfAddress: 250,
	/** Maximum size of one learner's progress data. */
	bytes: 128_000,
	/** Maximum nesting of a request's JSON. Saving a very deep value would overflow the stack. */
	depth: 100,
	/** Maximum size of one hand-in or request for help. */
	handInBytes: 4_000_000,
	allHandInBytes: 500_000_000,
	/** Maximum size of the files, codes and corrections that the teacher adds. They're in the class file itself. */
	tableBytes: 100_000_000,
	/** Maximum requests per second from one learner. */
	requestsOfLearner: 10,
	requestsOfAddress: 1000,
	connections: 4000
} as const;

/** Rejects a request with an HTTP status code. */
export class HttpError extends Error {
	override name = 'HttpError';
	constructor(
		readonly status: number,
		message: string
	) {
		super(message);
	}
}

const WINDOW_SECONDS = 3;

/** A fixed-window rate limiter. All counts are cleared every few seconds, which bounds memory use. */
export class RateLimiter {
	private readonly counts = new Map<string, number>();
	private windowStart = -Infinity;

	constructor(private readonly perSecond: number) {}

	/**
	 * Counts a request.
	 * @throws HttpError if the sender has exceeded the limit
	 */
	count(sender: string): void {
		if (performance.now() - this.windowStart > WINDOW_SECONDS * 1000) {
			this.counts.clear();
			this.windowStart = performance.now();
		}
		const count = (this.counts.get(sender) ?? 0) + 1;
		this.counts.set(sender, count);
		if (count > this.perSecond * WINDOW_SECONDS)
			throw new HttpError(429, `more than ${this.perSecond} requests a second`);
	}
}
