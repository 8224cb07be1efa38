/** docs/teachers.md lists these. A whole room can be behind one address, so what an address may do is generous. */
export const MOST = {
	learners: 500,
	learnersOfAddress: 250,
	/** Of one learner's work. */
	bytes: 128_000,
	/** Of a file that's handed in, and of all of them together. */
	handInBytes: 4_000_000,
	allHandInBytes: 500_000_000,
	/** Per second. */
	requestsOfLearner: 10,
	requestsOfAddress: 1000,
	connections: 4000
} as const;

/** A request that isn't carried out. */
export class Refusal extends Error {
	override name = 'Refusal';
	constructor(
		readonly status: number,
		message: string
	) {
		super(message);
	}
}

const WINDOW_SECONDS = 3;

/** Counts requests for a few seconds at a time, so it never remembers many senders. */
export class Rate {
	private readonly counts = new Map<string, number>();
	private begunAt = -Infinity;

	constructor(private readonly perSecond: number) {}

	/** @throws Refusal */
	count(sender: string): void {
		if (performance.now() - this.begunAt > WINDOW_SECONDS * 1000) {
			this.counts.clear();
			this.begunAt = performance.now();
		}
		const count = (this.counts.get(sender) ?? 0) + 1;
		this.counts.set(sender, count);
		if (count > this.perSecond * WINDOW_SECONDS)
			throw new Refusal(429, `more than ${this.perSecond} requests a second`);
	}
}
