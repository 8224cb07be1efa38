import type { ClusterView, SeenEvent } from '../../../core/view/cluster.ts';
import { currentRequest, failingSite, lastAction } from '../../../core/view/current-request.ts';
import { reasonsOf } from '../../../core/view/reasons.ts';
import { visitorsState } from '../../../core/view/visitors.ts';
import { isTelling, isUrgent, type StoryEvents } from '../../simulation/session/story-events.ts';

/** Virtual milliseconds for which news keeps the line against less important news. */
const FRESH_MS = 10_000;

/**
 * The event that the explanation line is about: the learner's last action, or what's failing now. It's undefined if there's neither.
 * @param headline the last event that was news (`Headline`)
 */
export function currentEvent(
	headline: SeenEvent | undefined,
	view: ClusterView,
	past: StoryEvents
): SeenEvent | undefined {
	const news = newsOf(headline, view, past);
	const request = currentRequest(view);
	const outage = failingSite(view)?.typicalFailure?.visit;
	const isFresh = ({ t }: SeenEvent): boolean => view.now - t < FRESH_MS;
	if (request && (!news || news.seq < request.seq || (isFresh(request) && !isUrgent(news)))) return request;
	if (!news || !outage) return news ?? outage;
	// A task's own error says more than that visitors find no task.
	return (isFresh(news) && news.type !== 'visit' && news.type !== 'visitors') || isTrouble(news) ? news : outage;
}

/** The headline, or the event before it if that says more. It's undefined once it's out of date. */
function newsOf(headline: SeenEvent | undefined, view: ClusterView, past: StoryEvents): SeenEvent | undefined {
	if (!headline) return undefined;
	const action = lastAction(view);
	const since = Math.max(action?.seq ?? 0, view.lastFaultSeq - 1);
	const isMinor = (event: SeenEvent): boolean => isPlumbing(event) || isAfterthought(event, since, past);
	let news = headline;
	if (isMinor(headline)) {
		const before = past.events.findLast(
			(one) => one.seq <= since || (one.seq < headline.seq && isTelling(one) && !isMinor(one))
		);
		if (before && before.seq > since) news = before;
		else if (isPlumbing(headline)) return undefined;
	}
	// A step that sends its visitors away would sound like an outage.
	if (news.type === 'visitors' && news.everyMs === 0 && reasonsOf(news, (seq) => past.find(seq)).length === 0)
		return undefined;
	// A refused deploy has often created a network or a config first.
	if (news.type === 'object.change' && news.seq > since && action?.code === 1)
		return past.events.findLast(
			(one) => one.type === 'command.end' && one.id === action.id && one.where === action.machine
		);
	if (news.type === 'visit') {
		const site = view.visitors.get(news.site);
		if (news.failure || !site || visitorsState(site) !== 'served') return undefined;
	}
	return news.seq > since || (isTrouble(news) && news.seq > view.step.seq) ? news : undefined;
}

/** One hop of a request, or a task that only attaches a plain container to a network. */
function isPlumbing(event: SeenEvent): boolean {
	return event.type.startsWith('ingress.') || (event.type === 'task.state' && event.service === '');
}

/** A service that a deployment has left as it was, or a task that's only now stopping because of a command before event `since`. */
function isAfterthought(event: SeenEvent, since: number, past: StoryEvents): boolean {
	if (event.type === 'service.change') return event.what === 'updated' && event.detail === 'no changes';
	if (event.type !== 'task.state' || event.task.state !== 'shutdown') return false;
	return (reasonsOf(event, (seq) => past.find(seq)).at(-1)?.seq ?? since) < since;
}

/** Whether an event leaves something broken until another event replaces it. */
function isTrouble(event: SeenEvent): boolean {
	if (event.type === 'task.state') return ['failed', 'rejected'].includes(event.task.state);
	if (event.type === 'node.state') return event.node.state === 'down' && !event.gone;
	return ['scheduler.wait', 'service.pause', 'health', 'volume.empty'].includes(event.type);
}
