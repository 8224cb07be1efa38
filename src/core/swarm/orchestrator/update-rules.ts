import type { Service, UpdateConfig, UpdateStatus } from '../objects.ts';
import { milliseconds } from './task.ts';

/** The update settings for services that don't specify any. Source: swarmkit api/defaults/service.go. */
export const DEFAULT_UPDATE: UpdateConfig = { parallelism: 1, failureAction: 'PAUSE', order: 'STOP_FIRST' };
const DEFAULT_MONITOR_MS = 5_000;

/** Returns the service's rollback config during a rollback, and its update config otherwise. */
export function updateConfigOf(service: Service): UpdateConfig {
	const config = isRollingBack(service.updateStatus) ? service.spec.rollback : service.spec.update;
	return config ?? DEFAULT_UPDATE;
}

/** Returns how long a new task is monitored for failure after it starts running. */
export function monitorMs(config: UpdateConfig): number {
	return config.monitor === undefined ? DEFAULT_MONITOR_MS : milliseconds(config.monitor);
}

/** Returns the monitoring period after the last slot has been updated. It's always longer than the update delay. */
export function finalMonitorMs(config: UpdateConfig): number {
	const delayMs = milliseconds(config.delay ?? 0);
	return delayMs >= monitorMs(config) ? delayMs + 1_000 : monitorMs(config);
}

/**
 * Returns true if the failure ratio exceeds the configured maximum. Like SwarmKit, compares 32-bit floats, so 1 failure
 * in 10 doesn't exceed 0.1. Source: swarmkit manager/orchestrator/update/updater.go, failureTriggersAction.
 */
export function tooManyFailures(failures: number, dirtySlots: number, config: UpdateConfig): boolean {
	return Math.fround(Math.fround(failures) / Math.fround(dirtySlots)) > Math.fround(config.maxFailureRatio ?? 0);
}

export function isRollingBack(status: UpdateStatus | undefined): boolean {
	return status?.state === 'ROLLBACK_STARTED';
}

/** Returns true if an update or rollback is paused. */
export function isPaused(status: UpdateStatus | undefined): boolean {
	return status?.state === 'PAUSED' || status?.state === 'ROLLBACK_PAUSED';
}

/** Returns the initial UPDATING status, or undefined if the service already has an update status. */
export function started(status: UpdateStatus | undefined, now: string): UpdateStatus | undefined {
	return status ? undefined : { state: 'UPDATING', startedAt: now, message: 'update in progress' };
}

export function completed(status: UpdateStatus, now: string): UpdateStatus {
	return isRollingBack(status)
		? { ...status, state: 'ROLLBACK_COMPLETED', message: 'rollback completed', completedAt: now }
		: { ...status, state: 'COMPLETED', message: 'update completed', completedAt: now };
}

/** The action to take when an update exceeds its failure ratio. */
export type FailureOutcome = { action: 'none' } | { action: 'pause' | 'rollback'; message: string };

/**
 * Chooses the action and message for a failed update. A failed rollback is paused instead of being rolled back again.
 * With failure action PAUSE, the message always says "update paused".
 */
export function failureOutcome(config: UpdateConfig, rollingBack: boolean, taskId: string): FailureOutcome {
	const because = `due to failure or early termination of task ${taskId}`;
	switch (config.failureAction) {
		case 'CONTINUE':
			return { action: 'none' };
		case 'PAUSE':
			return { action: 'pause', message: `update paused ${because}` };
		case 'ROLLBACK':
			if (rollingBack) return { action: 'pause', message: `rollback paused ${because}` };
			return { action: 'rollback', message: `update rolled back ${because}` };
	}
}

/** Returns a copy of the service with its update or rollback paused. */
export function paused(service: Service, message: string): Service {
	if (!service.updateStatus) return service;
	const state = isRollingBack(service.updateStatus) ? 'ROLLBACK_PAUSED' : 'PAUSED';
	return { ...service, updateStatus: { ...service.updateStatus, state, message } };
}

/**
 * Returns the service reverted to its previous spec, or undefined if it has none. The failed spec is discarded, so an
 * automatic rollback can't be undone.
 */
export function rolledBack(service: Service, message: string): Service | undefined {
	const { previousSpec, previousSpecVersion, specVersion: _, ...rest } = service;
	if (!service.updateStatus || !previousSpec) return undefined;
	return {
		...rest,
		spec: previousSpec,
		...(previousSpecVersion ? { specVersion: previousSpecVersion } : {}),
		updateStatus: { ...service.updateStatus, state: 'ROLLBACK_STARTED', message }
	};
}
