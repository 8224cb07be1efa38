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
		const reasons = reasonsOf(event, (seq) => this.find(seq));
		// The command behind a rejected task isn't what got its replacement running.
		const isRetry = reasons.some(
			(one) => one.type === 'task.state' && one.task.state === 'rejected' && isEarlierAttempt(one, event)
		);
		const causes = reasons
			.filter((cause) => !isRetry && !isEarlierAttempt(cause, event))
			.map((cause) => {
				const text = explainCause(this.narrowed(cause, event), before, language);
				before = cause;
				return { event: cause, text };
			});
		return {
			event,
			text: explain(this.attributed(event), language),
			causes,
			hasStory: causes.length > 0 || this.hasStory(event)
		};
	}

	/** Marks a request as somebody else's if the command before it was a test's, or part of an incident's history. */
	private attributed(event: SeenEvent): SeenEvent {
		if (event.type !== 'journey' || event.by !== 'command') return event;
		const command = this.events.findLast((one) => one.type === 'command' && one.seq < event.seq);
		return command?.isHistory ? { ...event, isHistory: true } : event;
	}

	/** If `cause` is a line of several commands, narrows it to the one that led to `effect`. */
	private narrowed(cause: SeenEvent, effect: SeenEvent): SeenEvent {
		if (cause.type !== 'command' || !/[;&|\n]/.test(cause.line)) return cause;
		// The commands of a line share one chain of causes, so the last call to Docker on it tells them apart.
		let link = effect;
		while (link.type !== 'api.request' && link.cause > cause.seq) link = this.find(link.cause) ?? cause;
		const part = this.events.findLast(
			(one) => one.type === 'command.part' && one.id === cause.id && one.seq < link.seq
		);
		return part?.type === 'command.part' ? { ...cause, line: part.line } : cause;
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
			return link ? [{ event: link, text: explain(this.attributed(this.narrowed(link, event)), language) }] : [];
		});
	}
}

/** A task isn't running because an earlier attempt to start it went wrong. */
function isEarlierAttempt(cause: SeenEvent, effect: SeenEvent): boolean {
	const isRunning = effect.type === 'task.state' && effect.task.state === 'running';
	return (
		isRunning &&
		cause.type === 'task.state' &&
		(cause.task.state === 'rejected' || (cause.task.name !== effect.task.name && effect.task.slot > 0))
	);
}

/** Tells these events, also those that are added later. */
export const storyOf = ({ events }: StoryEvents): Story => new Story(events);
