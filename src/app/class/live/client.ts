import type { ClassStatus, Results, Seat, Work } from '../../../classroom/live-protocol.ts';

/** Polling interval. A learner's change reaches the teacher within two intervals. */
const TICK_MS = 400;
/** Polling interval of a learner's page while it has nothing to send. */
const IDLE_POLL_MS = 2000;
/** Request timeout, for networks that silently drop packets. */
const TIMEOUT_MS = 8000;
/** The slowest upload that doesn't time out, in characters per ms. A whole room may be sharing one access point. */
const SLOWEST_UPLOAD = 50;
/**
 * Maximum body length for `keepalive` requests. Browsers limit these to 64 KiB, and a character can take three bytes.
 */
const KEEPALIVE_CHARACTERS = 20_000;

export type RequestFailure = 'lost' | 'refused' | 'ended' | 'full' | 'large' | 'unsaved' | 'changed';
const FAILURE_BY_STATUS: Readonly<Record<number, RequestFailure>> = {
	400: 'refused',
	403: 'refused',
	409: 'full',
	410: 'ended',
	412: 'changed',
	413: 'large',
	507: 'unsaved'
};

/** What has become of a learner's request for help. After `large` and `failed`, it isn't sent again. */
export type HelpState = 'sending' | 'waiting' | 'withdrawing' | 'large' | 'failed';

/** A page's connection to the `swarmlab class` server. It uses polling, so it needs no reconnection logic. */
abstract class ClassClient {
	/** The reason why the last request failed, or undefined if it succeeded. */
	failure: RequestFailure | undefined;

	/** @param base the class's base URL, ending in `live/CLASS/` */
	constructor(
		private readonly base: string,
		private readonly key: string
	) {}

	/** Starts polling, and calls `onTick` after each poll. Returns a function that stops polling. */
	start(onTick: () => void | Promise<void> = () => {}): () => void {
		let isOn = true;
		void (async () => {
			while (isOn) {
				await this.tick();
				if (isOn) await onTick();
				await new Promise((resolve) => setTimeout(resolve, TICK_MS));
			}
		})();
		return () => (isOn = false);
	}

	abstract tick(): Promise<void>;

	/** Sends a GET request, or a PUT request if there is a body. Returns the parsed response, or undefined on failure. */
	async request<T>(path: string, body?: string): Promise<T | undefined> {
		try {
			const response = await fetch(this.base + path, {
				headers: { authorization: `Bearer ${this.key}` },
				cache: 'no-store',
				signal: AbortSignal.timeout(TIMEOUT_MS + Math.ceil((body?.length ?? 0) / SLOWEST_UPLOAD)),
				...(body && { method: 'PUT', body, keepalive: body.length < KEEPALIVE_CHARACTERS })
			});
			const answer = (await response.json()) as T;
			this.failure = response.ok ? undefined : (FAILURE_BY_STATUS[response.status] ?? 'lost');
			return response.ok ? answer : undefined;
		} catch {
			this.failure = 'lost';
			return undefined;
		}
	}
}

/**
 * Uploads the learner's complete progress whenever the server's copy differs. This also recovers from lost requests.
 */
export class LearnerClient extends ClassClient {
	news: ClassStatus | undefined;
	private sent: { text: string; receipt: string | undefined } | undefined;
	private requestedAt = -Infinity;
	helpFailure: 'large' | 'failed' | undefined;
	/** The request for help that the server hasn't confirmed yet, or null for a withdrawal. */
	private unsentHelp: string | null | undefined;
	private isSendingHelp = false;

	/** @param work returns the learner's progress, or undefined if they haven't joined the class */
	constructor(
		base: string,
		key: string,
		private readonly work: () => Work | undefined
	) {
		super(base, key);
	}

	get help(): HelpState | undefined {
		if (this.unsentHelp !== undefined) return this.unsentHelp === null ? 'withdrawing' : 'sending';
		return this.helpFailure ?? (this.news?.hasAsked ? 'waiting' : undefined);
	}

	/** Queues a request for help, or its withdrawal if `file` is null. It's sent until the server has saved or refused it. */
	setHelp(file: string | null): void {
		this.unsentHelp = file;
		this.helpFailure = undefined;
		this.requestedAt = -Infinity;
	}

	async tick(): Promise<void> {
		const work = this.work();
		const text = work && JSON.stringify(work);
		const isDue = text !== undefined && (text !== this.sent?.text || this.sent.receipt !== this.news?.receipt);
		const isUrgent = this.failure ? this.failure === 'lost' : isDue;
		if (!isUrgent && performance.now() - this.requestedAt < IDLE_POLL_MS) return;
		this.requestedAt = performance.now();
		const news = await (isDue ? this.request<ClassStatus>('work', text) : this.request<ClassStatus>('news'));
		if (!news) return;
		this.news = news;
		if (isDue) this.sent = { text, receipt: news.receipt };
		await this.sendHelp();
	}

	/** Uploads run one at a time, so that a withdrawal can't overtake its request. */
	private async sendHelp(): Promise<void> {
		const file = this.unsentHelp;
		if (file === undefined || this.isSendingHelp) return;
		this.isSendingHelp = true;
		this.news = (await this.request<ClassStatus>('help', file ?? 'null')) ?? this.news;
		this.isSendingHelp = false;
		const { failure } = this;
		if (this.unsentHelp !== file || failure === 'lost' || failure === 'unsaved') return;
		this.helpFailure = failure && (failure === 'large' ? failure : 'failed');
		// A refused request says nothing about the learner's progress, which has just been accepted.
		this.unsentHelp = this.failure = undefined;
	}
}

/**
 * Uploads a progress file to the class server. Returns the server's time once it has saved the file, or the reason
 * for the failure.
 */
export async function handIn(base: string, key: string, file: string): Promise<RequestFailure | number> {
	const client = new LearnerClient(base, key, () => undefined);
	return (await client.request<ClassStatus>('hand-in', file))?.now ?? client.failure ?? 'lost';
}

/** Polls the class server for the results of all learners. */
export class TeacherClient extends ClassClient {
	results: Results | undefined;
	/** The latest state of each learner. The array is only replaced when an element changes. */
	seats: readonly Seat[] = [];

	async tick(): Promise<void> {
		const results = await this.request<Results>(`results?after=${this.results?.after ?? ''}`);
		if (!results) return;
		this.results = results;
		if (results.changed.length > 0)
			this.seats = [...new Map([...this.seats, ...results.changed].map((one) => [one.seat, one])).values()];
	}
}
