// Decides which of the learner's requests still say something about the present, and sums up the last command's.
import type { Hop, HopFailure, Party } from '../../trace-events.ts';
import type { ClusterView } from '../cluster.ts';
import { standingOf } from '../lifetime.ts';
import { MAX_RECENT, type JourneyView } from '../reducers/journeys.ts';
import type { RequestView } from '../reducers/requests.ts';
import { hasLostReceiver, isOutdated } from '../requests/request-journey.ts';
import { withoutId } from '../text/names.ts';
import { isStillBlocked } from './access.ts';
import { failureOf, pathOf } from './port-requests.ts';

/** The requests of one command, or of several reloads in the browser. */
export interface Burst {
	/** The sequence number of the first request. */
	since: number;
	/** When the last request ended. */
	t: number;
	/** The addresses that the requests were sent to. */
	addresses: string[];
	/** How each request has ended, oldest first. */
	results: ('answered' | 'failed' | 'waiting')[];
	connections: number;
	/** True if the command may have sent more requests than these. */
	isTail: boolean;
	/** Who has answered: the tasks, or their versions if those differ. */
	answers: { by: string; count: number }[];
	failures: { failure: HopFailure; count: number }[];
	/** Set if the command has tried several ports, as a scan does. */
	ports?: { reached: number[]; missed: number[] };
}

export function addressOf({ host, hops }: JourneyView): string {
	const { port } = hops[0]!;
	return port === 80 || port === 0 ? host : `${host}:${port}`;
}

/** Returns what the published port has recorded about a request. */
export const requestOf = ({ hops: [first], seq, t, ms }: JourneyView, view: ClusterView): RequestView | undefined =>
	view.requests.findLast(
		(one) => one.seqs[0]! <= seq && one.at >= t - ms && one.to === first!.to?.name && one.port === first!.port
	);

const precedesRules = ({ seq }: JourneyView, view: ClusterView): boolean =>
	seq < Math.max(view.lastFaultSeq, view.journeys.firewallSeq);

const linkOf = ({ from, to, port }: Hop): string => `${from.machine} ${from.name} ${to?.machine} ${to?.name} ${port}`;

/** Returns true if the same request would still take the same path, and end in the same way. */
function holds(journey: JourneyView, later: readonly JourneyView[], view: ClusterView): boolean {
	const failure = failureOf(journey);
	if (hasLostReceiver(journey.hops, view)) return false;
	if (precedesRules(journey, view) && !isStillBlocked(journey, view)) return false;
	// An error that its client expects, such as Docker's probe of a registry, is neither a success nor a failure.
	if (!failure && journey.status >= 400) return false;
	if (!failure) return later.length === 0 || !isOutdated(journey, view);
	// The ports of standalone containers aren't tracked, so any later change may have opened one.
	if (failure === 'closed' && view.commands.some(({ hasWritten, at }) => hasWritten && at > journey.t)) return false;
	const link = linkOf(pathOf(journey).at(-1)!);
	const isRepaired = later.some(
		(one) => one.count > 0 && !failureOf(one) && one.url === journey.url && one.hops.some((hop) => linkOf(hop) === link)
	);
	return !isRepaired && !isOutdated(journey, view);
}

/**
 * Returns the requests to the port of the learner's last request whose paths are still true, newest first.
 * @param recent the learner's requests, newest first
 */
export function standingRequests(recent: readonly JourneyView[], view: ClusterView): JourneyView[] {
	const [last] = recent;
	if (!last) return [];
	const isInside = ({ from }: JourneyView): boolean => from.kind === 'container';
	return recent.filter(
		(one, i) =>
			one.hops[0]!.port === last.hops[0]!.port &&
			isInside(one) === isInside(last) &&
			// Sending another request isn't moving on, so all of them are as old as the last.
			standingOf(last, view, view.now, {
				holds: holds(one, recent.slice(0, i), view),
				isProblem: isStillBlocked(one, view)
			}) !== 'over'
	);
}

/** Sums up the requests that came with the last one. Returns undefined if it came alone, or if they're out of date. */
export function burstOf(recent: readonly JourneyView[], view: ClusterView): Burst | undefined {
	const [last] = recent;
	if (!last || standingOf(last, view, view.now, { holds: !precedesRules(last, view) }) === 'over') return undefined;
	const command = view.commands.findLast(({ machine, seq }) => machine === last.from.machine && seq < last.seq);
	// Docker's own requests, such as a node's pull from a registry, aren't those of a command.
	const isClient =
		command && !command.hasWritten && (command.code === undefined || last.t - last.ms <= command.endedAt);
	if (!isClient && requestOf(last, view)?.isFollowed === false) return undefined;
	const belongs = (one: JourneyView): boolean =>
		one.by === last.by &&
		one.from.name === last.from.name &&
		(last.by === 'browser'
			? addressOf(one) === addressOf(last) && !precedesRules(one, view)
			: one.seq > (command?.seq ?? last.seq));
	const end = recent.findIndex((one) => !belongs(one));
	const own = (end < 0 ? [...recent] : recent.slice(0, end)).reverse();
	if (own.length < 2) return undefined;
	const resultOf = (one: JourneyView): Burst['results'][number] =>
		one.count === 0 ? 'waiting' : failureOf(one) ? 'failed' : 'answered';
	const receivers = own
		.filter((one) => resultOf(one) === 'answered')
		.flatMap((one) => (pathOf(one).findLast(({ status }) => status > 0) ?? pathOf(one).at(-1)!).to ?? []);
	const tasks = receivers.map(({ taskId }) => view.bestStore()?.tasks.get(taskId) ?? view.gone.get(taskId));
	const tags = tasks.map((task) => /:([\w.-]+)(?:@|$)/.exec(task?.image ?? '')?.[1]);
	const isUpdate =
		new Set(tags).size > 1 && !tags.includes(undefined) && new Set(receivers.map(({ service }) => service)).size === 1;
	const nameOf = ({ name, taskId, machine }: Party): string => {
		const hasNamesake = receivers.some((other) => other.taskId !== taskId && withoutId(other.name) === withoutId(name));
		return withoutId(name) + (hasNamesake ? ` (${machine})` : '');
	};
	const names = receivers.map((one, i) => (isUpdate ? `${one.service}:${tags[i]}` : nameOf(one)));
	const failures = own.flatMap((one) => failureOf(one) ?? []);
	const portsOf = (result: Burst['results'][number]): number[] => [
		...new Set(own.filter((one) => resultOf(one) === result).map(({ hops }) => hops[0]!.port))
	];
	const isScan = own.some(({ hops }) => hops[0]!.port !== last.hops[0]!.port);
	return {
		...(isScan && { ports: { reached: portsOf('answered'), missed: portsOf('failed') } }),
		since: own[0]!.seq,
		t: last.t,
		addresses: [...new Set(own.map(addressOf))],
		results: own.map(resultOf),
		connections: own.filter((one, i) => i === 0 || !requestOf(one, view)?.isKept).length,
		isTail: own.length >= MAX_RECENT,
		answers: [...Map.groupBy(names, (name) => name)].map(([by, { length }]) => ({ by, count: length })),
		failures: [...Map.groupBy(failures, (one) => one).values()].map((same) => ({
			failure: same[0]!,
			count: same.length
		}))
	};
}
