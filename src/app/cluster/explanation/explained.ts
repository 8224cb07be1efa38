import { chain, explain, explainCause, isStory } from '../../../core/view/explain.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import { reasonsOf } from '../../../core/view/reasons.ts';
import type { Language } from '../../../languages/table.ts';
import { StoryEvents } from '../../simulation/session/story-events.ts';

export { isTelling, isUrgent } from '../../simulation/session/story-events.ts';

/** One sentence about one event. */
export interface Explained {
	event: SeenEvent;
	text: string;
	/** Nearest causes, at most two, the nearest first. */
	causes: { event: SeenEvent; text: string }[];
	/** Something that tells a learner more led to it, named as a cause or not. */
	hasStory: boolean;
}

/** The story so far, in sentences. */
export class Story extends StoryEvents {
	explain(event: SeenEvent, language: Language): Explained {
		let before = event;
		const causes = reasonsOf(event, (seq) => this.find(seq)).map((cause) => {
			const text = explainCause(cause, before, language);
			before = cause;
			return { event: cause, text };
		});
		return { event, text: explain(event, language), causes, hasStory: causes.length > 0 || this.hasStory(event) };
	}

	private hasStory(event: SeenEvent): boolean {
		let cause = this.find(event.cause);
		while (cause && !isStory(cause)) cause = this.find(cause.cause);
		return cause !== undefined;
	}

	/** From the first cause over `event` to its last consequence. */
	chain(event: SeenEvent, language: Language): { event: SeenEvent; text: string }[] {
		return chain(this.events, event.seq).flatMap((seq) => {
			const link = this.find(seq);
			return link ? [{ event: link, text: explain(link, language) }] : [];
		});
	}
}

/** Tells these events, also those that are added later. */
export const storyOf = ({ events }: StoryEvents): Story => new Story(events);
