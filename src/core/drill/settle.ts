import type { TaskSummary } from '../trace-events.ts';
import { isEnded, isWanted } from '../view/task-states.ts';
import { TICK_MS, type Copy, type Steps } from './copy.ts';
import type { Service } from './services.ts';

/** 'done': it has ended as it should. 'stuck': it won't start. */
export type Standing = 'up' | 'done' | 'starting' | 'stuck';

const LIMIT_MS = 900_000;
const JOB_MS = 120_000;
/** After its program should be listening. */
const MARGIN_MS = 2000;
/** For a task that no node takes. */
const PENDING_MS = 5000;
/** A service that exits and is started again this much later is somebody's timer. */
const TIMER_NS = 30e9;

/**
 * Waits until each service is running, has done its job, or clearly won't start. Programs often exit until their database is there,
 * so a failure only counts if the task began after all others were up.
 * @param steadyMs how long a task has to run at least
 */
export function* settle(copy: Copy, services: readonly Service[], steadyMs = 0): Steps<Map<Service, Standing>> {
	const end = copy.now + LIMIT_MS;
	const standings = new Map<Service, Standing>();
	let calmSince = copy.now;
	for (;;) {
		for (const service of services) {
			const standing = standingOf(copy, service, calmSince, steadyMs);
			const isFirstTry = standing === 'starting' && !copy.tasks(service.name).some(hasFailed);
			if (isFirstTry || (standing === 'up' && standings.get(service) !== 'up')) calmSince = copy.now;
			standings.set(service, standing);
		}
		const isOver = services.every((service) => standingOf(copy, service, calmSince, steadyMs) !== 'starting');
		if (isOver || copy.now >= end) return standings;
		yield* copy.wait(TICK_MS);
	}
}

export const hasFailed = ({ state }: TaskSummary): boolean => ['failed', 'rejected', 'complete'].includes(state);

/** No node takes it. */
export const isWaiting = (task: TaskSummary): boolean => isWanted(task) && task.state === 'pending' && task.err !== '';

function standingOf(copy: Copy, service: Service, calmSince: number, steadyMs: number): Standing {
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
	// It may be waiting for something that the drill doesn't have.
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
