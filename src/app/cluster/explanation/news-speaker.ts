// All times are real ms.
/** How long a sentence has to stay in the line before it's read out. */
const SETTLE_MS = 1200;
/** The least time between two announcements. */
const GAP_MS = 3000;
/** How many milestones one announcement has at most. The oldest are dropped. */
const MOST_MILESTONES = 3;

/** News that's read out even if the line has moved on since. A later milestone of the same topic replaces it. */
export interface Milestone {
	topic: string;
	/** Tells this milestone from others of its topic, however it's worded. */
	id: string | number;
	text: string;
}

/** Returns a sentence without its numbers and numbered names, so that the rounds of a crash loop are all alike. */
export const gistOf = (text: string): string => text.replace(/[\w.-]+/g, (word) => (/\d/.test(word) ? '#' : word));

/** Decides which sentences of the explanation line a screen reader gets, and when. */
export class NewsSpeaker {
	private readonly milestones = new Map<string, Milestone>();
	/** The ID of each topic's last milestone that has been read out. */
	private readonly told = new Map<string, Milestone['id']>();
	/** The gists of the other sentences that have been read out since the learner's last action. */
	private readonly gists = new Set<string>();
	private shown = '';
	private settled = '';
	private isHeld = false;
	private settling: ReturnType<typeof setTimeout> | undefined;
	private waiting: ReturnType<typeof setTimeout> | undefined;

	/** @param initial what the line says already, which is no news */
	constructor(
		private readonly say: (text: string) => void,
		initial: string | Milestone
	) {
		if (typeof initial === 'string') this.shown = initial;
		else this.told.set(initial.topic, initial.id);
	}

	/** Takes what the line says now, which is '' if that's nothing to read out. */
	show(news: string | Milestone): void {
		if (typeof news !== 'string') this.add(news);
		const text = typeof news === 'string' ? news : '';
		if (text === this.shown) return;
		this.shown = text;
		this.settled = '';
		clearTimeout(this.settling);
		if (text === '') return;
		this.settling = setTimeout(() => {
			this.settled = text;
			this.speak();
		}, SETTLE_MS);
	}

	add(milestone: Milestone): void {
		this.milestones.delete(milestone.topic);
		if (this.told.get(milestone.topic) === milestone.id) return;
		this.milestones.set(milestone.topic, milestone);
		// The line may have a fuller wording by the end of this frame.
		this.waiting ??= this.speakIn(0);
	}

	/** Lets a kind of sentence be read out again, because the learner has done something that may cause it anew. */
	noteAction(): void {
		this.gists.clear();
	}

	/** While a command's result is awaited, news waits too. */
	hold(isHeld: boolean): void {
		this.isHeld = isHeld;
		// The command's end may change the line in this very frame.
		this.waiting ??= this.speakIn(0);
	}

	stop(): void {
		clearTimeout(this.settling);
		clearTimeout(this.waiting);
	}

	private speakIn(ms: number): ReturnType<typeof setTimeout> {
		return setTimeout(() => {
			this.waiting = undefined;
			this.speak();
		}, ms);
	}

	private speak(): void {
		if (this.isHeld || this.waiting !== undefined) return;
		const due = this.take();
		if (due.length === 0) return;
		this.say(due.join('\n'));
		this.waiting = this.speakIn(GAP_MS);
	}

	private take(): string[] {
		const milestones = [...this.milestones.values()];
		this.milestones.clear();
		for (const { topic, id } of milestones) this.told.set(topic, id);
		const due = milestones.slice(-MOST_MILESTONES).map(({ text }) => text);
		const gist = gistOf(this.settled);
		if (gist !== '' && !this.gists.has(gist)) due.push(this.settled);
		this.gists.add(gist);
		this.settled = '';
		return due;
	}
}
