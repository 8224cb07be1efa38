import { explain, explainCause } from '../../../languages/narration/explain.ts';
import { statementText, type TwoParts } from '../../../languages/narration/moment-text.ts';
import type { Statement, Story } from '../../../core/view/moments/story.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import { reasonsOf } from '../../../core/view/diagnosis/reasons.ts';
import type { Language } from '../../../core/locale/languages.ts';
import { EventLog } from '../../simulation/session/event-log.ts';
import { attributed } from '../../../core/view/attribution.ts';
import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';

export { isSignificant, isUrgent } from '../../simulation/session/event-log.ts';

/** A one-sentence explanation of a trace event. */
export interface Explained {
	event: SeenEvent;
	text: string;
	/** Up to two causes of the event, with the most direct cause first. */
	causes: { event: SeenEvent; text: string }[];
}

/** Explains trace events and their causes in plain sentences. */
export class EventExplainer extends EventLog {
	explain(event: SeenEvent, language: Language): Explained {
		let before = event;
		const reasons = reasonsOf(event, (seq) => this.find(seq));
		// If the task replaces a rejected task, list no causes. The command that created the rejected task isn't why the
		// new task is running.
		const isRetry = reasons.some(
			(one) => one.type === 'task.state' && one.task.state === 'rejected' && isEarlierAttempt(one, event)
		);
		const causes = reasons
			.filter((cause) => !isRetry && !isEarlierAttempt(cause, event))
			.map((cause) => {
				const text = explainCause(attributed(this.narrowed(cause, event), this.ownSince), before, language);
				before = cause;
				return { event: cause, text };
			});
		return { event, text: explain(this.attributed(event), language), causes };
	}

	/** Words a headline, or a moment of `story`. */
	word(statement: Statement, story: Story | undefined, language: Language): TwoParts {
		const shown = story?.moments.flatMap(({ at }) => this.find(at.seq) ?? []) ?? [];
		const describe = (event: SeenEvent): string => {
			const effect = shown.find(({ seq }) => seq > event.seq);
			return explain(this.attributed(effect ? this.narrowed(event, effect) : event), language);
		};
		const [main, rest] = statementText(statement, language, describe);
		const isShared = statement.is === 'sent' && (story?.moments[0]?.at.t ?? Infinity) < this.ownSince;
		return [isShared ? CLUSTER_TEXTS[language].bySomebody(main) : main, rest];
	}

	/**
	 * Sets `isHistory` on a request that was sent by a test or by an incident's setup, and on what came with a shared session,
	 * so that it isn't attributed to the learner.
	 */
	private attributed(event: SeenEvent): SeenEvent {
		if (event.type !== 'journey' || event.by !== 'command') return attributed(event, this.ownSince);
		const command = this.events.findLast((one) => one.type === 'command' && one.seq < event.seq);
		return command && attributed(command, this.ownSince).isHistory ? { ...event, isHistory: true } : event;
	}

	/** If `cause` is a command line with several commands, returns a copy with only the command that led to `effect`. */
	private narrowed(cause: SeenEvent, effect: SeenEvent): SeenEvent {
		if (cause.type !== 'command' || !/[;&|\n]/.test(cause.line)) return cause;
		// All commands on a line share the same cause. Use the nearest Docker API request in the chain to find out which
		// command was running.
		let link = effect;
		while (link.type !== 'api.request' && link.cause > cause.seq) link = this.find(link.cause) ?? cause;
		const part = this.events.findLast(
			(one) => one.type === 'command.part' && one.id === cause.id && one.seq < link.seq
		);
		return part?.type === 'command.part' ? { ...cause, line: part.line } : cause;
	}
}

/**
 * Returns true if `effect` reports a running task and `cause` is an earlier attempt to start it. Such attempts
 * shouldn't be presented as causes.
 */
function isEarlierAttempt(cause: SeenEvent, effect: SeenEvent): boolean {
	const isRunning = effect.type === 'task.state' && effect.task.state === 'running';
	return (
		isRunning &&
		cause.type === 'task.state' &&
		(cause.task.state === 'rejected' || (cause.task.name !== effect.task.name && effect.task.slot > 0))
	);
}

/** Creates an explainer that shares the given event array, so it also sees events that are appended later. */
export const explainerFor = ({ events, ownSince }: EventLog): EventExplainer => new EventExplainer(events, ownSince);
