/** Time in ms during which announcements join one paragraph. Orca drops or reorders paragraphs added together. */
const COLLECT_MS = 300;
/** How long a paragraph stays in the live region. Screen readers pick it up much sooner. */
const RETAIN_MS = 10_000;
/** How many live regions take turns. A busy Orca skips an addition if the same region has had another one since. */
export const REGIONS = 6;

/** Puts what screen readers should say in order. */
export class Speech {
	paragraphs = $state.raw<readonly { text: string; region: number }[]>([]);
	/** True while reactions are waiting for a command's result. */
	isHeld = $state(false);
	private count = 0;
	private texts: string[] = [];
	private reactions: string[] = [];
	private timer: ReturnType<typeof setTimeout> | undefined;

	say(text: string): void {
		this.texts.push(text);
		this.schedule();
	}

	/** Says `text` after the results of the running commands, which may have caused it. */
	react(text: string): void {
		this.reactions.push(text);
		this.schedule();
	}

	hold(isHeld: boolean): void {
		this.isHeld = isHeld;
		if (!isHeld && this.reactions.length > 0) this.schedule();
	}

	dropReactions(): void {
		this.reactions = [];
	}

	private schedule(): void {
		this.timer ??= setTimeout(() => {
			this.timer = undefined;
			const due = [...this.texts.splice(0), ...(this.isHeld ? [] : this.reactions.splice(0))];
			const text = due.flatMap(sentencesOf).join(' ');
			if (text === '') return;
			this.paragraphs = [...this.paragraphs, { text, region: this.count++ % REGIONS }];
			setTimeout(() => (this.paragraphs = this.paragraphs.slice(1)), RETAIN_MS);
		}, COLLECT_MS);
	}
}

/** Ends each line with punctuation, so that a voice pauses there. */
function sentencesOf(text: string): string[] {
	const lines = text.split('\n').map((line) => line.trim());
	return lines.filter(Boolean).map((line) => (/[.,:;!?。，：；！？]$/.test(line) ? line : `${line}.`));
}

export const speech = new Speech();
