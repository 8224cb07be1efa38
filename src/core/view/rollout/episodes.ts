import type { ServiceSummary } from '../../trace-events.ts';
import { silentSince, type Rollouts, type ServiceHistory } from '../reducers/rollouts.ts';
import { hasStarted, phaseOf, waitOf, type TaskHistory, type Wait } from '../reducers/task-history.ts';
import { isWanted } from '../task-states.ts';

/** A period in which a service's tasks kept changing. `to` is in the future while a timer is running. */
export interface Episode {
	from: number;
	to: number;
	/** The episode's priority for display. See `WEIGHT`. */
	weight: number;
}

const WEIGHT = { routine: 0, update: 1, trouble: 2 } as const;
/** A gap of this length without changes ends an episode. */
const QUIET_MS = 12_000;
/** Maximum time for which a task that's still starting extends an episode. */
const MAX_STARTING_MS = 120_000;
/** Allowance for network latency before a heartbeat counts as missed. */
const GRACE_MS = 1000;

/** Returns true if the task ended unexpectedly. A job's successful exit doesn't count. */
export function hasDied({ end, task }: TaskHistory): boolean {
	if (end?.why === 'dropped') return task.state === 'rejected' || task.state === 'failed';
	if (end?.why === 'exited') return end.code !== 0 || task.desired !== 'complete';
	return end?.why === 'unhealthy' || end?.why === 'memory' || end?.why === 'interrupted';
}

/**
 * Returns true if the service's tasks are expected to listen on a port. This can't be detected on a real swarm, which
 * reports no listening or routing events.
 */
export function isServer({ ports }: ServiceSummary, histories: readonly TaskHistory[]): boolean {
	const isPublished = ports.some(({ protocol }) => protocol === 'tcp');
	return histories.some(
		({ phases, routed, nextCheck }) =>
			phases.some(({ phase }) => phase === 'listening') || (isPublished && (routed.length > 0 || nextCheck))
	);
}

/** Returns a task's past and running timers. The next health check is omitted once the task is healthy. */
export function waitsOf(rollouts: Rollouts, history: TaskHistory, now: number): Wait[] {
	const waits = [...history.waits];
	const { nextCheck, checks, end } = history;
	const since = silentSince(rollouts, history);
	const until = rollouts.heartbeats.get(history.task.nodeId)?.until ?? 0;
	if (until > now && since + (end?.why === 'power' ? 0 : GRACE_MS) <= now)
		waits.push(waitOf('unnoticed', since, until - since));
	const isChecked = !end && history.fate !== 'unhealthy' && phaseOf(history) !== 'stopping';
	if (nextCheck && nextCheck.to > now && isChecked && checks.at(-1)?.result !== 'passed') waits.push(nextCheck);
	return waits;
}

export const isManualRollback = ({ updateMessage }: ServiceSummary): boolean => updateMessage.startsWith('manually');

/**
 * Splits a service's history into episodes, oldest first. A new episode starts after a quiet period, with each update,
 * and with a power cut that doesn't interrupt an update or outage.
 */
export function episodesOf(rollouts: Rollouts, known: ServiceHistory, service: ServiceSummary, now: number): Episode[] {
	const spans: (Episode & { role?: 'update' | 'completion' | 'power cut' })[] = [];
	const add = (from: number, to: number, weight: number = WEIGHT.routine): void =>
		void spans.push({ from, to, weight });
	for (const { t, service: then } of known.milestones) {
		const isAskedFor =
			then.updateState === 'updating' || (then.updateState === 'rollback_started' && isManualRollback(then));
		const role = isAskedFor ? 'update' : then.updateState.endsWith('completed') && 'completion';
		spans.push({ from: t, to: t, weight: WEIGHT.update, ...(role && { role }) });
	}
	for (const { from, to } of known.waits) add(from, to);
	const listens = isServer(service, [...known.slots.values()].flat());
	for (const slot of known.slots.values()) {
		for (const [i, history] of slot.entries()) {
			const { phases, checks, end } = history;
			const born = phases[0]!.t;
			if (end?.why === 'power') spans.push({ from: end.t, to: end.t, weight: WEIGHT.trouble, role: 'power cut' });
			else if (end && hasDied(history)) add(i > 0 && hasDied(slot[i - 1]!) ? born : end.t, end.t, WEIGHT.trouble);
			else if (end) add(end.t, end.t);
			else if (!hasStarted(history) && history.task.err !== '') add(born, born, WEIGHT.trouble);
			for (const [n, { t, phase }] of phases.entries()) {
				const isBusy = phase === 'pulling' || (phase === 'started' && listens);
				const until = phases[n + 1]?.t ?? end?.t ?? Math.min(now, t + MAX_STARTING_MS);
				add(t, isBusy ? until : t);
			}
			for (const [n, { t, result }] of checks.entries()) {
				const before = checks[n - 1];
				add(
					before?.result === 'passed' ? t : (before?.t ?? born),
					t,
					result === 'failed' ? WEIGHT.update : WEIGHT.routine
				);
			}
			for (const { from, to, kind } of waitsOf(rollouts, history, now))
				add(from, to, kind === 'unnoticed' ? WEIGHT.trouble : WEIGHT.routine);
			if (history.pending && history.pending.to <= now) add(history.pending.to, history.pending.to);
			for (const { to } of history.routed) if (to <= now) add(to, to);
		}
	}
	const episodes: Episode[] = [];
	let isCalm = true;
	for (const { from, to, weight, role } of spans.sort((a, b) => a.from - b.from)) {
		const last = episodes.at(-1);
		const isNew = role === 'update' || (role === 'power cut' && (isCalm || last?.weight === WEIGHT.routine));
		if (role) isCalm = role === 'completion';
		if (!last || isNew || from > last.to + QUIET_MS) episodes.push({ from, to, weight });
		else Object.assign(last, { to: Math.max(last.to, to), weight: Math.max(last.weight, weight) });
	}
	return episodes;
}

/** Returns true if a replica's last task has died and the managers won't replace it. */
export function isGivenUp({ slots }: ServiceHistory, { mode, replicas }: ServiceSummary): boolean {
	const empty = [...slots.values()].filter((slot) => !slot.some(({ task }) => isWanted(task)));
	const isLast = (history: TaskHistory): boolean =>
		history.task.desired === 'shutdown' && (hasDied(history) || history.end?.why === 'power');
	return mode === 'replicated' && slots.size - empty.length < replicas && empty.some((slot) => isLast(slot.at(-1)!));
}

/** How much longer a service counts as recently changed if Swarm has stopped restarting its tasks. */
const GIVEN_UP_MS = 180_000;
/** An episode counts as recent if it ended at most this long before the latest episode. */
const RECENT_MS = 30_000;
/**
 * Episodes that start within this interval count as simultaneous, because a stack's services are deployed one after
 * another.
 */
const TOGETHER_MS = 5000;

/**
 * Picks the service to show by default from those that changed recently. Prefers failures, then updates, then the
 * newest change, then the most tasks. Until something changes in the step, its visitors' service beats the newest change.
 */
export function mostRelevant<One extends { episode: Episode; size: number; isGivenUp: boolean; isVisited: boolean }>(
	all: One[],
	stepAt: number
): One | undefined {
	const keepNear = (some: One[], score: (one: One) => number, slack = 0): One[] => {
		const best = Math.max(...some.map(score));
		return some.filter((one) => score(one) >= best - slack);
	};
	const ofStep = keepNear(all, ({ episode }) => Number(episode.to >= stepAt));
	const recent = keepNear(ofStep, (one) => one.episode.to + (one.isGivenUp ? GIVEN_UP_MS : 0), RECENT_MS);
	const weighty = keepNear(recent, ({ episode }) => episode.weight);
	const visited = keepNear(weighty, ({ episode, isVisited }) => Number(isVisited && episode.to < stepAt));
	const newest = keepNear(visited, ({ episode }) => episode.from, TOGETHER_MS);
	return keepNear(newest, ({ size }) => size).at(-1);
}
