import type { ClusterView, SeenEvent } from '../../../core/view/cluster.ts';
import type { Statement, Story } from '../../../core/view/moments/story.ts';
import type { Storyteller } from '../../../core/view/moments/storyteller.ts';
import type { Subject } from '../../../core/view/subject.ts';
import type { EventLog } from '../../simulation/session/event-log.ts';
import { currentEvent, isOngoingProblem } from './current-event.ts';
import { lostQuorumIn } from '../../../core/view/worst-news.ts';

/** What the explanation line says, and the moments that it offers. */
export interface News {
	/** The latest event worth mentioning. */
	event: SeenEvent;
	/** The quorum's loss, the result of the story that `event` is part of, or else `event` itself. */
	headline: Statement;
	story: Story | undefined;
}

/** Results of the user's own actions that need no quorum. */
const WITHOUT_MANAGERS: ReadonlySet<SeenEvent['type']> = new Set(['container', 'image.transfer']);

/** @param teller undefined if no story should be offered */
export function currentNews(
	latest: SeenEvent | undefined,
	view: ClusterView,
	past: EventLog,
	teller: Storyteller | undefined,
	subject?: Subject
): News | undefined {
	const quorum = lostQuorumIn(view);
	const current = currentEvent(latest, view, past, subject);
	const event = current ?? (quorum && latest);
	if (!event) return undefined;
	const story = teller?.storyOf(event, view);
	const isOwnResult =
		current?.type === 'journey' ||
		(WITHOUT_MANAGERS.has(event.type) && view.action?.effects.some(({ seq }) => seq === event.seq));
	if (quorum && !isOwnResult) return { event, headline: { is: 'no quorum', ...quorum }, story };
	// A failure matters more than the story's result, unless it's a lost node, which the story accounts for.
	const isFailure = event.type === 'visit' ? event.failure : event.type !== 'node.state' && isOngoingProblem(event);
	return { event, headline: (isFailure ? undefined : story?.result) ?? { is: 'event', event }, story };
}
