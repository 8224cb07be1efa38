import type { LifecycleDetail, TaskSummary } from '../../trace-events.ts';
import { isWanted } from '../task-states.ts';

/** A phase of a task's lifecycle. 'started' means that the container is running but not listening on any port. */
export type TaskPhase = 'waiting' | 'pulling' | 'started' | 'listening' | 'stopping';

/** The interval of a timer. `to` is earlier than `from + ms` if the timer was cancelled. */
export interface Wait {
	kind: 'delay' | 'monitor' | 'grace' | 'restart' | 'unnoticed' | 'check';
	from: number;
	to: number;
	ms: number;
}

/** Returns true if a timer was cancelled at least a second before it would have expired. */
export const isCutShort = ({ from, to, ms }: Wait): boolean => from + ms - to >= 1000;

export interface Ending {
	t: number;
	/**
	 * Why the task ended:
	 * - 'interrupted': something other than Swarm stopped it.
	 * - 'killed': its stop grace period expired.
	 * - 'dropped': it never started.
	 */
	why: 'stopped' | 'interrupted' | 'killed' | 'exited' | 'unhealthy' | 'memory' | 'power' | 'dropped';
	code: number;
}

/** A task's actual history, including events that the managers haven't seen. */
export interface TaskHistory {
	/** The task's latest state in the managers' store. */
	task: TaskSummary;
	machine: string;
	container: string;
	/** The digest that the task's image had on its node when the container was created. */
	digest?: string | undefined;
	/** The task's phases in order. Each lasts until the next one starts or the task ends. */
	phases: { t: number; phase: TaskPhase }[];
	ports: number;
	/** The ports that the container listens on. */
	portNumbers?: number[] | undefined;
	/** The intervals in which the task was in the load balancer. `to` is Infinity for an ongoing interval. */
	routed: { from: number; to: number }[];
	/** The intervals in which the task's machine or container was paused. `to` is Infinity for an ongoing interval. */
	pauses?: { from: number; to: number }[];
	/** The machines that are still sending requests to the task after its node lost power. */
	senders: string[];
	/** Health check results. Only the first of several consecutive passes is recorded. */
	checks: { t: number; result: Extract<LifecycleDetail, { what: 'check' }>['result'] }[];
	nextCheck?: Wait;
	waits: Wait[];
	/** The reason why the task is about to end, if it's already known. */
	fate?: Ending['why'];
	/** Output of the health check that marked the task unhealthy. */
	output?: string;
	/** The scheduler's reason for leaving the task pending, and the time at which that ended. */
	pending?: { why: string; to: number };
	/** True if the task was shut down because its node was drained. */
	isEvicted?: true;
	/** True if the task was removed because its service was scaled down. */
	isSurplus?: true;
	end?: Ending;
}

const MAX_ENTRIES = 24;
const SIGKILL_CODE = 137;

/**
 * Appends to a bounded list. When it's full, drops the second entry, so that the first and the newest entries remain.
 */
export function append<Item>(list: Item[], item: Item, max = MAX_ENTRIES): void {
	if (list.push(item) > max) list.splice(1, 1);
}

export const waitOf = (kind: Wait['kind'], from: number, ms: number): Wait => ({ kind, from, to: from + ms, ms });

export const phaseOf = ({ phases }: TaskHistory): TaskPhase => phases.at(-1)!.phase;

export const hasStarted = (history: TaskHistory): boolean =>
	phaseOf(history) !== 'waiting' && phaseOf(history) !== 'pulling';

export function enter(history: TaskHistory, phase: TaskPhase, t: number): void {
	if (!history.end && phaseOf(history) !== phase && phaseOf(history) !== 'stopping')
		append(history.phases, { t, phase });
}

/**
 * Records that a task's container has started. This can happen after the task ended, if its node missed the update or
 * the user started the container manually.
 */
export function start(history: TaskHistory, t: number): void {
	if (history.end) {
		append(history.phases, { t: history.end.t, phase: 'waiting' });
		history.ports = 0;
		delete history.end;
		delete history.fate;
	}
	enter(history, history.ports > 0 ? 'listening' : 'started', t);
}

export function setPaused(history: TaskHistory, isPaused: boolean, t: number): void {
	const last = history.pauses?.at(-1);
	if (last?.to === Infinity) last.to = isPaused ? Infinity : t;
	else if (isPaused && !history.end) append((history.pauses ??= []), { from: t, to: Infinity });
}

export const isPausedAt = ({ pauses = [] }: TaskHistory, t: number): boolean =>
	pauses.some(({ from, to }) => from <= t && t < to);

export function unroute({ routed }: TaskHistory, t: number): void {
	const last = routed.at(-1);
	if (last) last.to = Math.min(last.to, t);
}

export function endTask(history: TaskHistory, t: number, why: Ending['why'], code = 0): void {
	if (history.end) return;
	history.end = { t, why, code };
	for (const wait of history.waits) if (wait.kind === 'grace') wait.to = Math.min(wait.to, t);
	if (history.senders.length === 0) unroute(history, t);
}

export function exit(history: TaskHistory, t: number, code: number): void {
	// Only blame an OOM kill or a stop timeout if the exit code shows SIGKILL. A container can survive when one of its
	// processes is killed.
	const fate = history.fate === 'unhealthy' || code === SIGKILL_CODE ? history.fate : undefined;
	const stop = isWanted(history.task) ? 'interrupted' : 'stopped';
	endTask(history, t, fate ?? (phaseOf(history) === 'stopping' ? stop : 'exited'), code);
}

export function reduceDetail(
	history: TaskHistory,
	detail: Extract<LifecycleDetail, { taskId: string } | { container: string }>,
	t: number
): void {
	if (history.end) return;
	switch (detail.what) {
		case 'pulling':
			return enter(history, 'pulling', t);
		case 'pulled':
			return enter(history, 'waiting', t);
		case 'routed':
			if (history.routed.at(-1)?.to !== Infinity) append(history.routed, { from: t, to: Infinity });
			return;
		case 'unrouted':
			return unroute(history, t);
		case 'listening':
			history.ports = detail.ports;
			history.portNumbers = detail.numbers?.value;
			return enter(history, detail.ports > 0 ? 'listening' : 'started', t);
		case 'next check':
			history.nextCheck = waitOf('check', t, detail.ms);
			return;
		case 'check':
			if (phaseOf(history) === 'stopping') return;
			if (detail.result !== 'passed' || history.checks.at(-1)?.result !== 'passed')
				append(history.checks, { t, result: detail.result });
			return;
		case 'grace':
			if (detail.ms > 0 && phaseOf(history) !== 'stopping') append(history.waits, waitOf('grace', t, detail.ms));
			return enter(history, 'stopping', t);
		case 'grace over':
			if (history.fate !== 'unhealthy') history.fate = 'killed';
			return;
		case 'out of memory':
			history.fate = 'memory';
	}
}
