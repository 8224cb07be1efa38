import type { TaskSummary } from '../../../core/trace-events.ts';
import type { ClusterView, CommandView, SeenEvent } from '../../../core/view/cluster.ts';
import { currentRequest, failingSite, lastAction } from '../../../core/view/requests/current-request.ts';
import { reasonsOf } from '../../../core/view/diagnosis/reasons.ts';
import { FRESH_MS, standingOf } from '../../../core/view/lifetime.ts';
import { FOLLOW_MS } from '../../../core/view/moments/raft-past.ts';
import { isElsewhere } from '../../../core/view/reducers/rafts.ts';
import { visitorsState } from '../../../core/view/requests/visitors.ts';
import { isAside, NO_SUBJECT, type Subject } from '../../../core/view/subject.ts';
import { taskOfContainer } from '../../../core/view/text/names.ts';
import { isSignificant, isUrgent, type EventLog } from '../../simulation/session/event-log.ts';
import { dataLosses } from '../../../core/view/worst-news.ts';

/**
 * Chooses the event for the explanation line: a task's start without its data, the result of the learner's last action,
 * or a current failure. Returns undefined if there's none of these.
 * @param headline the most recent significant event
 * @param subject events of other services than these are passed over
 */
export function currentEvent(
	headline: SeenEvent | undefined,
	view: ClusterView,
	past: EventLog,
	subject: Subject = NO_SUBJECT
): SeenEvent | undefined {
	const loss = dataLosses(view).find(({ isNews }) => isNews);
	if (loss) return loss.event;
	const news = relevantEvent(headline, view, past, subject) ?? standingEvent(view, past, subject);
	const request = currentRequest(view);
	const outage = failingSite(view)?.typicalFailure?.visit;
	const isFresh = ({ t }: SeenEvent): boolean => view.now - t < FRESH_MS;
	if (request && (!news || news.seq < request.seq || (isFresh(request) && !isUrgent(news)))) return request;
	if (!news || !outage) return news ?? outage;
	// Prefer a task's error over the failed requests that it causes, because the error is more specific.
	return (isFresh(news) && news.type !== 'visit' && news.type !== 'visitors') || isOngoingProblem(news) ? news : outage;
}

/**
 * Returns `headline`, or an earlier event if `headline` is only a minor detail. Returns undefined if the event is no
 * longer relevant.
 */
function relevantEvent(
	headline: SeenEvent | undefined,
	view: ClusterView,
	past: EventLog,
	subject: Subject
): SeenEvent | undefined {
	if (!headline) return undefined;
	const action = lastAction(view);
	const since = Math.max(action?.seq ?? 0, view.lastFaultSeq - 1);
	const isIrrelevant = (event: SeenEvent): boolean =>
		isInternal(event) ||
		isOfOtherSwarm(event, view) ||
		isOfOtherService(event, subject) ||
		isBackOnItsVolume(event, past);
	const isMinor = (event: SeenEvent): boolean =>
		isIrrelevant(event) || isNoOpOrStale(event, since, past) || isElectionRoutine(event, since, past);
	let news = headline;
	if (isMinor(headline)) {
		const before = past.events.findLast(
			(one) => one.seq <= since || (one.seq < headline.seq && isSignificant(one) && !isMinor(one))
		);
		if (before && before.seq > since) news = before;
		else if (isIrrelevant(headline)) return undefined;
	}
	// Ignore the event when a lesson step stops its simulated visitors, because the sentence would read like an outage.
	if (news.type === 'visitors' && news.everyMs === 0 && reasonsOf(news, (seq) => past.find(seq)).length === 0)
		return undefined;
	// A failed deploy has often created a network or config first. Report the command's failure instead of that change.
	if (news.type === 'object.change' && news.seq > since && action?.code === 1) return endOf(action, past);
	if (news.type === 'visit') {
		const site = view.visitors.get(news.site);
		if (news.failure || !site || site.isHanging || visitorsState(site) !== 'served') return undefined;
		news = stillWaiting(since, view, past, subject) ?? news;
	}
	const isProblem = isOngoingProblem(news) && news.seq > view.step.seq;
	const holds = (isProblem || news.seq > since) && isStillTrue(news, view);
	return standingOf(news, view, view.now, { holds, isProblem }) === 'over' ? undefined : news;
}

/** Returns what's left to say without news: that Docker has refused the last action, or that the subject lacks a node. */
function standingEvent(view: ClusterView, past: EventLog, subject: Subject): SeenEvent | undefined {
	const action = lastAction(view);
	if (action?.hasWritten && action.code === 1 && action.seq > Math.max(view.step.seq, view.lastFaultSeq))
		return endOf(action, past);
	return subject.services.length > 0 ? stillWaiting(0, view, past, subject) : undefined;
}

const endOf = ({ id, machine }: CommandView, past: EventLog): SeenEvent | undefined =>
	past.events.findLast((one) => one.type === 'command.end' && one.id === id && one.where === machine);

/** Returns false if the problem that an event reports has ended. */
function isStillTrue(event: SeenEvent, view: ClusterView): boolean {
	const store = view.bestStore();
	if (event.type === 'scheduler.wait') return isWaiting(store?.tasks.get(event.taskId));
	if (event.type === 'node.state' && event.node.state === 'down' && !event.gone)
		return store?.nodes.get(event.node.id)?.state !== 'ready';
	return true;
}

const isWaiting = (task: TaskSummary | undefined): boolean =>
	task?.state === 'pending' && ['ready', 'running'].includes(task.desired);

/** Returns true for news about a manager that `--force-new-cluster` has dropped, which isn't about this swarm. */
function isOfOtherSwarm(event: SeenEvent, view: ClusterView): boolean {
	const isMembership = event.type === 'raft.role' || (event.type === 'engine.swarm' && event.state !== 'inactive');
	return isMembership && isElsewhere(view.rafts, event.where);
}

/** Returns true for what happens to the tasks of a service that isn't the subject. */
function isOfOtherService(event: SeenEvent, subject: Subject): boolean {
	const ofTask = (name: string): boolean => name !== '' && isAside(subject, name.replace(/\..*/, ''));
	switch (event.type) {
		case 'task.state':
		case 'service.pause':
			return isAside(subject, event.service);
		case 'scheduler.wait':
		case 'restart':
		case 'volume.empty':
			return ofTask(event.task);
		case 'health':
			return ofTask(taskOfContainer(event));
		default:
			return false;
	}
}

/** Returns true if a task finds the same named volume as the one before it, which is no news even if it's empty. */
function isBackOnItsVolume(event: SeenEvent, past: EventLog): boolean {
	if (event.type !== 'volume.empty' || event.kind === 'anonymous') return false;
	const starts = past.events.filter(
		(one) => one.type === 'container' && one.mounts && one.seq < event.seq && taskOfContainer(one) === event.task
	);
	const before = starts.at(-2);
	return (
		before?.type === 'container' &&
		before.where === event.where &&
		before.mounts!.some(({ name }) => name === event.name)
	);
}

/** Returns the scheduler's last report after the event numbered `since` about a task that still fits nowhere. */
function stillWaiting(since: number, view: ClusterView, past: EventLog, subject: Subject): SeenEvent | undefined {
	const tasks = view.bestStore()?.tasks;
	// Don't search the whole trace in a healthy swarm.
	if (![...(tasks?.values() ?? [])].some(isWaiting)) return undefined;
	const found = past.events.findLast(
		(one) =>
			one.seq <= since ||
			(one.type === 'scheduler.wait' && isWaiting(tasks?.get(one.taskId)) && !isOfOtherService(one, subject))
	);
	return found && found.seq > since ? found : undefined;
}

/**
 * Returns true for internal details: a single hop of a request, or a task that only attaches a plain container to a
 * network.
 */
function isInternal(event: SeenEvent): boolean {
	return event.type.startsWith('ingress.') || (event.type === 'task.state' && event.service === '');
}

/**
 * Returns true if the event is a service update that changed nothing, or a delayed task shutdown that was caused before
 * the event numbered `since`.
 */
function isNoOpOrStale(event: SeenEvent, since: number, past: EventLog): boolean {
	if (event.type === 'service.change') return event.what === 'updated' && event.detail === 'no changes';
	if (event.type !== 'task.state') return false;
	// A node that comes back reports its old tasks as failed, although they were replaced long ago.
	const isGivenUp = event.task.state === 'failed' && event.wasDesired === 'shutdown';
	if (event.task.state !== 'shutdown' && !isGivenUp) return false;
	return (reasonsOf(event, (seq) => past.find(seq)).at(-1)?.seq ?? since) < since;
}

/**
 * Returns true for the routine after an election: the other managers follow the new leader, which marks each node
 * Unknown, and then Ready once it has reported.
 */
function isElectionRoutine(event: SeenEvent, since: number, past: EventLog): boolean {
	if (event.type === 'raft.role' && event.role === 'follower') {
		const won = past.events.findLast(
			(one) => one.type === 'raft.role' && one.role === 'leader' && one.term === event.term
		);
		return won !== undefined && won.seq > since && event.t - won.t < FOLLOW_MS;
	}
	if (event.type !== 'node.state' || event.gone) return false;
	const isReset = (one?: SeenEvent): boolean =>
		one?.type === 'node.state' && one.was === 'ready' && one.node.state === 'unknown';
	if (event.was !== 'unknown' || event.node.state !== 'ready') return isReset(event);
	return isReset(
		past.events.findLast(
			(one) =>
				one.seq < event.seq && one.type === 'node.state' && one.node.id === event.node.id && one.was !== one.node.state
		)
	);
}

/** Returns true if the event reports an ongoing problem, such as a failed task or a node that is down. */
export function isOngoingProblem(event: SeenEvent): boolean {
	if (event.type === 'task.state') return ['failed', 'rejected'].includes(event.task.state);
	if (event.type === 'node.state') return event.node.state === 'down' && !event.gone;
	return ['scheduler.wait', 'service.pause', 'health', 'volume.empty'].includes(event.type);
}
