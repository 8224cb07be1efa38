import type { ClusterView, SeenEvent } from '../../../core/view/cluster.ts';
import type { Statement, Story } from '../../../core/view/moments/story.ts';
import type { Storyteller } from '../../../core/view/moments/storyteller.ts';
import type { Subject } from '../../../core/view/subject.ts';
import type { EventLog } from '../../simulation/session/event-log.ts';
import { currentEvent, isOngoingProblem } from './current-event.ts';

/** What the explanation line says, and the moments that it offers. */
export interface News {
	/** The latest event worth mentioning. */
	event: SeenEvent;
	/** The result of the story that `event` is part of, or else `event` itself. */
	headline: Statement;
	story: Story | undefined;
}

/** @param teller undefined if no story should be offered */
export function currentNews(
	latest: SeenEvent | undefined,
	view: ClusterView,
	past: EventLog,
	teller: Storyteller | undefined,
	subject?: Subject
): News | undefined {
	const event = currentEvent(latest, view, past, subject);
	if (!event) return undefined;
	const story = teller?.storyOf(event, view);
	// A failure matters more than the story's result, unless it's a lost node, which the story accounts for.
	const isFailure = event.type === 'visit' ? event.failure : event.type !== 'node.state' && isOngoingProblem(event);
	return { event, headline: (isFailure ? undefined : story?.result) ?? { is: 'event', event }, story };
}
