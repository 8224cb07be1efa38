import type { CommandContext } from '../../context.ts';
import { POLL } from '../../../api/wire/poll.ts';
import { encodeFilters } from '../../engine-client.ts';
import { CliError } from '../../errors.ts';
import { ProgressDisplay } from '../../format/progress-display.ts';
import type { Node } from '../../../api/wire/node.ts';
import type { Service } from '../../../api/wire/service.ts';
import type { Task } from '../../../api/wire/task.ts';
import { Signal, sleep, type Process } from '../../../sim/process.ts';
import { createUpdater, type ProgressUpdater } from './progress-updaters.ts';

/** The interval between progress requests, in ms. */
const POLL_MS = 200;
const MONITOR_MS = 5000;

/**
 * Shows a service's progress until it has converged and stayed stable for its monitor period. Source: docker/cli
 * service/progress.
 * @param name the service name or ID, which is repeated in the final message
 * @returns false if interrupted by Ctrl-C
 * @throws CliError if the update or rollback was paused
 */
export function* waitForService(context: CommandContext, name: string, quiet: boolean): Process<boolean> {
	const { show } = progressOutput(context, quiet);
	let updater: ProgressUpdater | undefined;
	let converged = false;
	let convergedAt: number | undefined;
	let monitorMs = MONITOR_MS;
	let rollingBack = false;
	let closing: string | undefined;
	for (;;) {
		const service = yield* context.engine.get<Service>(`/services/${name}`, { insertDefaults: 'false' }, POLL);
		const monitor = service.Spec.UpdateConfig?.Monitor;
		if (monitor) monitorMs = monitor / 1e6;
		updater ??= createUpdater(service, show);
		const status = service.UpdateStatus;
		switch (status?.State) {
			case 'updating':
				rollingBack = false;
				break;
			case 'completed':
				if (!converged) return true;
				break;
			case 'paused':
				throw new CliError(`service update paused: ${status.Message ?? ''}`);
			case 'rollback_started':
				if (!rollingBack && status.Message)
					yield* show({ id: 'rollback', status: status.Message, bar: { current: 0, total: 0 } });
				rollingBack = true;
				break;
			case 'rollback_paused':
				throw new CliError(`service rollback paused: ${status.Message ?? ''}`);
			case 'rollback_completed':
				if (!converged) closing = status.Message ?? '';
				rollingBack = true;
				break;
			case undefined:
		}
		if (converged && convergedAt !== undefined && context.nowMs - convergedAt >= monitorMs) {
			yield* show({
				id: 'verify',
				status: context.era.capabilities.sendsFullNames ? `Service ${name} converged` : 'Service converged',
				bar: { current: 0, total: 0 }
			});
			if (closing !== undefined) yield* show({ id: 'rollback', status: closing });
			return true;
		}
		const which = context.era.capabilities.sendsFullNames ? service.ID : name;
		const filters = encodeFilters({ service: [which], '_up-to-date': ['true'] });
		const tasks = yield* context.engine.get<Task[]>('/tasks', { filters }, POLL);
		const nodes = yield* context.engine.get<Node[]>('/nodes', {}, POLL);
		const active = new Set(nodes.filter((node) => node.Status.State !== 'down').map((node) => node.ID));
		converged = yield* updater.update(service, tasks, active, rollingBack);
		if (converged) {
			if (service.JobStatus) {
				yield* show({ status: 'job complete' });
				return true;
			}
			convergedAt ??= context.nowMs;
			const left = monitorMs - (context.nowMs - convergedAt);
			if (left >= 0) {
				// Round up, so that a five-second countdown starts at 5, as in the real client.
				const seconds = Math.max(1, Math.ceil(left / 1000));
				const text = `Waiting ${seconds} seconds to verify that tasks are stable...`;
				yield* show({ id: 'verify', status: text, bar: { current: 0, total: 0 } });
			}
		} else {
			if (convergedAt !== undefined)
				yield* show({ id: 'verify', status: 'Detected task failure', bar: { current: 0, total: 0 } });
			convergedAt = undefined;
		}
		if (yield* sleepUnlessInterrupted()) {
			if (!converged) {
				// Since Docker 28, a race in the real client sometimes drops these lines. We always print them.
				yield* show({ status: 'Operation continuing in background.' });
				yield* show({ status: `Use \`docker service ps ${name}\` to check progress.` });
			}
			// Ctrl-C isn't an error, because the operation continues in the swarm.
			return false;
		}
	}
}

/** The error that Docker 28 and later report for each remaining service after Ctrl-C. */
export const CANCELED = 'context canceled';

/** Waits for each service in turn. Returns the error messages, each prefixed with its service name. */
export function* waitForServices(context: CommandContext, names: readonly string[], quiet = false): Process<string[]> {
	const errors: string[] = [];
	let isCanceled = false;
	for (const name of names) {
		try {
			if (isCanceled) errors.push(`${name}: ${CANCELED}`);
			else if (!(yield* waitForService(context, name, quiet))) isCanceled = context.era.capabilities.cancels;
		} catch (error) {
			if (!(error instanceof CliError)) throw error;
			errors.push(`${name}: ${error.message}`);
		}
	}
	return errors;
}

/** Returns a progress display, which discards all messages if `quiet` is true. */
export function progressOutput(context: CommandContext, quiet: boolean): Pick<ProgressDisplay, 'show'> {
	const display = new ProgressDisplay(context);
	return {
		*show(message) {
			if (!quiet) yield* display.show(message);
		}
	};
}

/** Sleeps until the next poll. Returns true if Ctrl-C interrupted the sleep. */
export function* sleepUnlessInterrupted(): Process<boolean> {
	try {
		yield* sleep(POLL_MS);
		return false;
	} catch (error) {
		if (error instanceof Signal && error.signal === 'SIGINT') return true;
		throw error;
	}
}
