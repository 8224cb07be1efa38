// Reads from a copy's trace what came of one span of a test.
import type { SeenEvent } from '../../view/cluster.ts';
import { ANSWERED } from './command-sighting.ts';
import { scriptIn } from './deeds.ts';
import { readsVisitors } from './report-test.ts';
import type { Span } from './spans.ts';
import type { Take, TestedGoal } from './test-log.ts';
import type { Outcome, TimedOutcome } from './trial.ts';

/** A stretch of virtual time, in ms, including both ends. */
type Stretch = Pick<Span, 'from' | 'to'>;

/** curl's exit code for an error status, with `-f`. */
const HTTP_ERROR = 22;
/** The number of successful visits in a row after which a site counts as working again. */
const RECOVERY_VISITS = 5;
const UPDATE_STATES: Readonly<Record<string, 'updated' | 'rollingBack' | 'rolledBack' | 'paused'>> = {
	completed: 'updated',
	rollback_started: 'rollingBack',
	rollback_completed: 'rolledBack',
	paused: 'paused',
	rollback_paused: 'paused'
};

const eventsIn = ({ events }: Take, { from, to }: Stretch): SeenEvent[] =>
	events.filter(({ t }) => t >= from && t <= to);

/** Returns how the managers and the services reacted, in order. */
export function reactionsIn(take: Take, stretch: Stretch): TimedOutcome[] {
	const events = eventsIn(take, stretch);
	const { from } = stretch;
	// Swarm also pauses an update when a one-off task finishes, which is no news.
	const ends = events.flatMap((event) =>
		event.type === 'task.state' && event.was === 'running' ? event.task.state : []
	);
	const isOneOff = ends.includes('complete') && !ends.includes('failed');
	const updates = updatesIn(events, from).filter(({ kind }) => kind !== 'paused' || !isOneOff);
	return [
		...leadersIn(take, stretch),
		...downIn(events, from),
		...(updates.length > 0 ? updates : startsIn(take, events, from))
	].sort((a, b) => a.afterMs - b.afterMs);
}

function leadersIn({ leaders, managers }: Take, { from, to }: Stretch): TimedOutcome[] {
	const last = leaders.findLast(({ t }) => t >= from && t <= to);
	// It's no news that the only manager leads again.
	if (!last || (last.machine && managers.length < 2)) return [];
	const afterMs = last.t - from;
	return [last.machine ? { kind: 'elected', machine: last.machine, afterMs } : { kind: 'leaderless', afterMs }];
}

function downIn(events: readonly SeenEvent[], from: number): TimedOutcome[] {
	const downs = events.flatMap((event) =>
		event.type === 'node.state' && event.node.state === 'down' && event.was !== 'down' ? [event] : []
	);
	const machines = [...new Set(downs.map(({ node }) => node.hostname))];
	return downs.length > 0 ? [{ kind: 'down', machines, afterMs: downs.at(-1)!.t - from }] : [];
}

/** Only counts updates that were seen running, because every change of a service repeats its last update's state. */
function updatesIn(events: readonly SeenEvent[], from: number): TimedOutcome[] {
	const states = new Map<string, string>();
	const found = new Map<string, TimedOutcome>();
	for (const event of events) {
		if (event.type !== 'store.apply' || !event.leader) continue;
		for (const change of event.changes) {
			if (change.op !== 'put' || change.kind !== 'service') continue;
			const { id, updateState } = change.object;
			const [was, kind] = [states.get(id), UPDATE_STATES[updateState]];
			states.set(id, updateState);
			if (kind && was !== updateState && (was === 'updating' || was === 'rollback_started'))
				found.set(kind, { kind, afterMs: event.t - from });
		}
	}
	// If several services are updated, one that finishes says nothing about the rest.
	const isUnfinished = [...states.values()].includes('updating') || found.size > 1;
	return [...found.values()].filter(({ kind }) => kind !== 'updated' || !isUnfinished);
}

function startsIn({ runner, isSecret }: Take, events: readonly SeenEvent[], from: number): TimedOutcome[] {
	const starts = events.flatMap((event) =>
		event.type === 'task.state' && event.task.state === 'running' && event.was !== 'running' ? [event] : []
	);
	if (starts.length === 0) return [];
	const hosts = starts.map(({ task }) => runner.view.machineOfNode(task.nodeId));
	const nodes = isSecret ? [] : [...runner.view.machines.keys()].filter((name) => hosts.includes(name));
	const count = new Set(starts.map(({ task }) => task.id)).size;
	return [{ kind: 'started', count, nodes, afterMs: starts.at(-1)!.t - from }];
}

/** Says that the leader has stayed, if the span took another manager away. */
export function steadyLeader({ leaders, managers }: Take, { deeds }: Span, { from, to }: Stretch): Outcome[] {
	const { t, machine } = leaders.findLast((one) => one.t <= to)!;
	const losesManager = deeds.some(
		({ kind, names }) => kind === 'powerOff' && managers.some((one) => names.includes(one))
	);
	return machine && t < from && losesManager ? [{ kind: 'stillLeads', machine }] : [];
}

/** Counts the requests of the test's own commands, or the visitors' if the goal asks about them. */
export function trafficIn(take: Take, { check, played }: TestedGoal, stretch: Stretch, hasFailed: boolean): Outcome[] {
	const events = eventsIn(take, stretch);
	const visits = events.filter((event) => event.type === 'visit');
	const requests = { failed: 0, total: 0 };
	for (const one of played) {
		const isInside = one.from >= stretch.from && one.from <= stretch.to;
		// A script may poll until a site is up, so its failed requests mean nothing.
		if (!isInside || one.action.type !== 'command' || scriptIn(one.action.text)) continue;
		const codes = one.programs.flatMap(({ name, code }) => (name === 'curl' ? [code] : []));
		const errors = one.statuses.filter((status) => status >= 400);
		const unanswered = codes.filter((code) => !ANSWERED.includes(code)).length;
		const refused = Math.max(errors.length, codes.filter((code) => code === HTTP_ERROR).length);
		requests.failed += Math.min(codes.length, unanswered + refused);
		requests.total += codes.length;
	}
	const isAboutRequests = requests.total > 0 && !readsVisitors(check);
	if (isAboutRequests || visits.length === 0) return requests.total > 0 ? [{ kind: 'requests', ...requests }] : [];
	const failed = visits.filter(({ failure }) => failure).length;
	const after = visits.slice(visits.findLastIndex(({ failure }) => failure) + 1);
	return failed > 0 && !hasFailed && after.length >= RECOVERY_VISITS
		? [{ kind: 'recovered', afterMs: after[0]!.t - stretch.from }]
		: [{ kind: 'visitors', failed, total: visits.length }];
}
