import type { TaskSummary } from '../../trace-events.ts';
import { isEnded, isWanted } from '../../view/task-states.ts';
import { TICK_MS, type SwarmCopy, type Steps } from './swarm-copy.ts';
import type { Service } from '../stack/services.ts';

/** A service's startup status. 'done' means that it exited as intended, and 'stuck' that it won't start. */
export type StartupStatus = 'up' | 'done' | 'starting' | 'stuck';

const LIMIT_MS = 900_000;
const JOB_MS = 120_000;
/** Extra time to wait after a program's expected startup time. */
const MARGIN_MS = 2000;
/** How long a task may be pending before its service counts as stuck. */
const PENDING_MS = 5000;
/** A service with a restart delay of at least this long is treated as a periodic job. */
const TIMER_NS = 30e9;

/**
 * Waits until each service is running, has finished, or clearly won't start. Programs often exit until their database
 * is ready, so a failure only counts if the task started after the other services were up.
 * @param steadyMs minimum time that a task must run to count as up
 */
export function* settle(
	copy: SwarmCopy,
	services: readonly Service[],
	steadyMs = 0
): Steps<Map<Service, StartupStatus>> {
	const end = copy.now + LIMIT_MS;
	const statuses = new Map<Service, StartupStatus>();
	let calmSince = copy.now;
	for (;;) {
		for (const service of services) {
			const status = startupStatusOf(copy, service, calmSince, steadyMs);
			const isFirstTry = status === 'starting' && !copy.tasks(service.name).some(hasFailed);
			if (isFirstTry || (status === 'up' && statuses.get(service) !== 'up')) calmSince = copy.now;
			statuses.set(service, status);
		}
		const isOver = services.every((service) => startupStatusOf(copy, service, calmSince, steadyMs) !== 'starting');
		if (isOver || copy.now >= end) return statuses;
		yield* copy.wait(TICK_MS);
	}
}

export const hasFailed = ({ state }: TaskSummary): boolean => ['failed', 'rejected', 'complete'].includes(state);

/** Returns true if the task is pending because the scheduler found no suitable node. */
export const isWaiting = (task: TaskSummary): boolean => isWanted(task) && task.state === 'pending' && task.err !== '';

function startupStatusOf(copy: SwarmCopy, service: Service, calmSince: number, steadyMs: number): StartupStatus {
	const { now } = copy;
	const summary = copy.service(service.name);
	if (!summary) return 'stuck';
	const tasks = copy.tasks(service.name);
	const live = tasks.filter((task) => isWanted(task) && !isEnded(task.state));
	const isOld = now - (copy.view.changedAt.get(summary.id) ?? 0) >= PENDING_MS;
	if (!service.isGlobal && service.config.deploy?.replicas === 0) return 'done';
	const isTimer = (service.config.deploy?.restart_policy?.delay ?? 0) >= TIMER_NS;
	const last = tasks.findLast(({ state }) => isEnded(state));
	const hasFinished = last?.state === 'complete' && !copy.isUnhealthy(last);
	if (hasFinished && (live.length === 0 || isTimer) && (service.isJob || !service.config.ports)) return 'done';

	const startsMs = Math.max(steadyMs, service.image.startsMs + MARGIN_MS);
	const running = copy.running(service.name).filter(isWanted);
	const steady = running.filter(({ stateAt }) => now - stateAt >= startsMs);
	// Stop waiting for a long-running job, because it may depend on something that the drill doesn't provide.
	if (service.isJob && running.some(({ stateAt }) => now - stateAt >= JOB_MS)) return 'done';
	const wanted = service.isGlobal ? Math.max(1, live.length) : summary.replicas;
	const isChanging = /^(updating|rollback_started)$/.test(summary.updateState);
	if (steady.length >= wanted && !isChanging && !service.isJob) return 'up';

	const missing = live.filter((task) => !steady.includes(task));
	// Swarm has no task left that could still start.
	if (missing.length === 0) return !isOld || ((isChanging || service.isJob) && live.length > 0) ? 'starting' : 'stuck';
	if (missing.every((task) => isWaiting(task) && now - task.createdAt >= PENDING_MS)) return 'stuck';
	const failures = tasks.filter(hasFailed);
	return failures.length >= 2 && failures.some(({ createdAt }) => createdAt >= calmSince) ? 'stuck' : 'starting';
}
