import { Signal, type Process } from '../../sim/process.ts';
import type { Task, TaskStatus } from '../objects.ts';
import { compareStates, isAtLeast, isAtMost, isBefore, type TaskState } from '../task-state.ts';
import { TaskError, type Controller } from './controller.ts';

export interface StepResult {
	/**
	 * What the caller should do: run the next step ('next'), wait for the task to change ('noop'), or repeat this step
	 * later ('retry').
	 */
	outcome: 'next' | 'noop' | 'retry';
	status: TaskStatus;
}

/**
 * Advances a task one step towards its desired state, calling at most one controller operation.
 *
 * In PREPARING, STARTING and RUNNING, the operation runs even if it takes the task past its desired state. A temporary
 * error or an interrupt results in a retry. Other errors make the task REJECTED before STARTING, and FAILED afterwards.
 *
 * Source: swarmkit agent/exec/controller.go, Do.
 */
export function* step(task: Task, controller: Controller, timestamp: () => string): Process<StepResult> {
	const { status, desiredState } = task;
	const { state } = status;
	if (isAtLeast(desiredState, 'SHUTDOWN')) {
		if (isAtLeast(state, 'COMPLETE')) return { outcome: 'noop', status };
		return yield* perform(task, controller, timestamp, () => controller.shutdown(), 'SHUTDOWN', 'shutdown');
	}
	if (compareStates(state, desiredState) > 0) return { outcome: 'noop', status };
	const isBehind = isBefore(state, desiredState);
	switch (state) {
		case 'NEW':
		case 'PENDING':
		case 'ASSIGNED':
			return isBehind ? advance(status, 'ACCEPTED', 'accepted', timestamp) : { outcome: 'noop', status };
		case 'ACCEPTED':
			return isBehind ? advance(status, 'PREPARING', 'preparing', timestamp) : { outcome: 'noop', status };
		case 'READY':
			return isBehind ? advance(status, 'STARTING', 'starting', timestamp) : { outcome: 'noop', status };
		case 'PREPARING':
			return yield* perform(task, controller, timestamp, () => controller.prepare(), 'READY', 'prepared');
		case 'STARTING':
			return yield* perform(task, controller, timestamp, () => controller.start(), 'RUNNING', 'started');
		case 'RUNNING':
			return yield* perform(task, controller, timestamp, () => controller.wait(), 'COMPLETE', 'finished');
		default:
			return { outcome: 'noop', status };
	}
}

function advance(status: TaskStatus, state: TaskState, message: string, timestamp: () => string): StepResult {
	return { outcome: 'next', status: { ...withoutError(status), timestamp: timestamp(), state, message } };
}

function* perform(
	task: Task,
	controller: Controller,
	timestamp: () => string,
	operation: () => Process<void>,
	state: TaskState,
	message: string
): Process<StepResult> {
	const { status } = task;
	try {
		yield* operation();
		return {
			outcome: 'next',
			status: { ...observe(withoutError(status), controller), timestamp: timestamp(), state, message }
		};
	} catch (error) {
		if (error instanceof Signal) return { outcome: 'retry', status: interrupted(status, timestamp) };
		if (!(error instanceof TaskError)) throw error;
		const failed = { ...observe(status, controller), timestamp: timestamp(), err: error.message };
		if (error.temporary) return { outcome: 'retry', status: failed };
		return {
			outcome: 'next',
			status: { ...failed, state: isBefore(status.state, 'STARTING') ? 'REJECTED' : 'FAILED' }
		};
	}
}

/**
 * Returns the status to report after an interrupted step. Like in SwarmKit, a running task loses its ports and gets a
 * new timestamp, so `service ps` shows "Running less than a second ago". Source: swarmkit agent/exec/controller.go, Do
 * (PortStatus on a cancelled context).
 */
function interrupted(status: TaskStatus, timestamp: () => string): TaskStatus {
	if (status.state !== 'RUNNING') return status;
	const { portStatus: _, ...rest } = status;
	return { ...rest, timestamp: timestamp() };
}

/** Returns `status` with the controller's current container and port details. */
function observe(status: TaskStatus, controller: Controller): TaskStatus {
	const { containerId, pid, exitCode, ports } = controller.status();
	const observed = { ...status };
	if (containerId) {
		observed.container = {
			containerId,
			...(pid === undefined ? {} : { pid }),
			...(exitCode === undefined ? {} : { exitCode })
		};
	}
	if (ports && ports.length > 0) observed.portStatus = { ports };
	else delete observed.portStatus;
	return observed;
}

function withoutError({ err: _, ...status }: TaskStatus): TaskStatus {
	return status;
}

/**
 * Creates a task's controller and advances the task to at least ACCEPTED. On error, the task becomes REJECTED, or
 * FAILED if it had already started.
 *
 * Source: swarmkit agent/exec/executor.go, Resolve.
 */
export function resolve(
	task: Task,
	createController: (task: Task) => Controller,
	timestamp: () => string
): { controller?: Controller; status: TaskStatus } {
	const { status } = task;
	try {
		const controller = createController(task);
		if (!isBefore(status.state, 'ACCEPTED')) return { controller, status };
		return { controller, status: advance(status, 'ACCEPTED', 'accepted', timestamp).status };
	} catch (error) {
		if (!(error instanceof TaskError)) throw error;
		const failed = { ...status, timestamp: timestamp(), message: 'resolving controller failed', err: error.message };
		if (isBefore(status.state, 'STARTING')) return { status: { ...failed, state: 'REJECTED' } };
		if (isAtMost(status.state, 'RUNNING')) return { status: { ...failed, state: 'FAILED' } };
		return { status: failed };
	}
}
