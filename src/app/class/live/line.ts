import type { News, Results, Seat, Work } from '../../../classroom/live-protocol.ts';

/** How often pages look for changes. One takes two of these at most to reach the teacher. */
const TICK_MS = 400;
/** How often a learner's page asks for news while it has nothing to send. */
const NEWS_MS = 2000;
/** Some networks neither answer nor refuse. */
const PATIENCE_MS = 8000;
/** Browsers only finish a request for a closed page if it has less than 64 KiB, and a character can take three bytes. */
const KEEPALIVE_CHARACTERS = 20_000;

export type Trouble = 'lost' | 'refused' | 'ended' | 'full' | 'large' | 'unsaved' | 'changed';
const TROUBLES: Readonly<Record<number, Trouble>> = {
	403: 'refused',
	409: 'full',
	410: 'ended',
	412: 'changed',
	413: 'large',
	507: 'unsaved'
};

/** A page's connection to `swarmlab class`. It polls, so there's nothing to set up again after an interruption. */
abstract class Line {
	/** Why the last request failed, if it did. */
	trouble: Trouble | undefined;

	/** @param base ends with live/CLASS/ */
	constructor(
		private readonly base: string,
		private readonly key: string
	) {}

	/** @returns stops it */
	start(onTick: () => void = () => {}): () => void {
		let isOn = true;
		void (async () => {
			while (isOn) {
				await this.tick();
				if (isOn) onTick();
				await new Promise((resolve) => setTimeout(resolve, TICK_MS));
			}
		})();
		return () => (isOn = false);
	}

	abstract tick(): Promise<void>;

	/** @returns undefined if there's trouble */
	async request<T>(path: string, body?: string): Promise<T | undefined> {
		try {
			const response = await fetch(this.base + path, {
				headers: { authorization: `Bearer ${this.key}` },
				cache: 'no-store',
				signal: AbortSignal.timeout(PATIENCE_MS),
				...(body && { method: 'PUT', body, keepalive: body.length < KEEPALIVE_CHARACTERS })
			});
			const answer = (await response.json()) as T;
			this.trouble = response.ok ? undefined : (TROUBLES[response.status] ?? 'lost');
			return response.ok ? answer : undefined;
		} catch {
			this.trouble = 'lost';
			return undefined;
		}
	}
}

/** Sends all of a learner's work whenever the server has anything else. That's also how it catches up. */
export class LearnerLine extends Line {
	news: News | undefined;
	private sent: { text: string; receipt: string | undefined } | undefined;
	private askedAt = -Infinity;

	/** @param work undefined for somebody who hasn't joined */
	constructor(
		base: string,
		key: string,
		private readonly work: () => Work | undefined
	) {
		super(base, key);
	}

	async tick(): Promise<void> {
		const work = this.work();
		const text = work && JSON.stringify(work);
		const isDue = text !== undefined && (text !== this.sent?.text || this.sent.receipt !== this.news?.receipt);
		const isUrgent = this.trouble ? this.trouble === 'lost' : isDue;
		if (!isUrgent && performance.now() - this.askedAt < NEWS_MS) return;
		this.askedAt = performance.now();
		const news = await (isDue ? this.request<News>('work', text) : this.request<News>('news'));
		if (!news) return;
		this.news = news;
		if (isDue) this.sent = { text, receipt: news.receipt };
	}
}

/** @returns why the file hasn't arrived; undefined once it's on the server's disk */
export async function handIn(base: string, key: string, file: string): Promise<Trouble | undefined> {
	const line = new LearnerLine(base, key, () => undefined);
	await line.request('hand-in', file);
	return line.trouble;
}

/** Follows everybody's results. */
export class TeacherLine extends Line {
	results: Results | undefined;
	/** It's only replaced when one of them has changed. */
	seats: readonly Seat[] = [];

	async tick(): Promise<void> {
		const results = await this.request<Results>(`results?after=${this.results?.after ?? ''}`);
		if (!results) return;
		this.results = results;
		if (results.changed.length > 0)
			this.seats = [...new Map([...this.seats, ...results.changed].map((one) => [one.seat, one])).values()];
	}
}
