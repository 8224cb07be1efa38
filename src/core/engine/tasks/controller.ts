import { ApiError } from '../../api/error.ts';
import { park, sleep, type Process } from '../../sim/process.ts';
import { TaskError, type Controller, type LogReader } from '../../swarm/agent/controller.ts';
import type { LogSubscribeOptions } from '../../swarm/swarm.ts';
import { isAtLeast } from '../../swarm/task-state.ts';
import type { ContainerSpec, PortConfig, Task } from '../../swarm/objects.ts';
import { expandContainerSpec, hasPlaceholders, PlaceholderError } from '../../swarm/placeholders.ts';
import { AttachmentController } from './attachment.ts';
import { isRunning, type ContainerRecord } from '../containers/record.ts';
import { credentialsOf } from '../../formats/registry-auth.ts';
import { checkResources } from '../containers/resources.ts';
import { waitsForHealth } from '../containers/health.ts';
import { canReadLogs } from '../logs/log-config.ts';
import { noteLostPorts, noteStaleRecords } from '../networks/update-notes.ts';
import { taskFiles } from './files.ts';
import { checkMounts } from './mounts.ts';
import { readTaskLog } from './log.ts';
import {
	containerRequest,
	endpointOf,
	hasServiceBinding,
	hostPorts,
	stopTimeout,
	taskExtras,
	taskName
} from './container.ts';
import { NO_ASSIGNMENT, type EngineExecutor } from './executor.ts';

/**
 * Delay between removing a task from load balancing and stopping it, so that gossip reaches every node. Source: moby
 * executor/container/controller.go.
 */
const GOSSIP_CONVERGE_MS = 2_000;
/**
 * Delay before a running task is shut down. The real agent treats its cancelled wait as an error, and retries after a
 * second. Measured: SIGTERM arrives 1.1 s after a scale-down, or 3.1 s with a virtual IP.
 */
const RETRY_MS = 1_000;

/** Polling interval while a log subscription waits for a task's container to be created. */
const LOG_POLL_MS = 100;

export function controllerOf(executor: EngineExecutor, task: Task): Controller {
	const { attachment } = task.spec;
	if (attachment) return new AttachmentController(executor, task, attachment.containerId);
	const spec = task.spec.container;
	if (!spec) throw new TaskError('unsupported task runtime');
	checkMounts(spec.mounts ?? []);
	if (!hasPlaceholders(spec)) return new TaskController(executor, task, spec);
	try {
		return new TaskController(executor, task, expandContainerSpec(spec, task, executor.describe()));
	} catch (error) {
		throw error instanceof PlaceholderError ? new TaskError(error.message) : error;
	}
}

/**
 * Prepares, starts, stops and removes the container of one task. Source: moby
 * daemon/cluster/executor/container/controller.go.
 */
class TaskController implements Controller {
	private isUnhealthy = false;

	constructor(
		private readonly executor: EngineExecutor,
		private task: Task,
		private readonly spec: ContainerSpec
	) {}

	update(task: Task): void {
		this.task = task;
	}

	*prepare(): Process<void> {
		const { executor, task, spec } = this;
		const { containers } = executor;
		if (this.record()) return;
		yield* executor.waitForAddresses(task);
		const { trace } = executor.context.sim;
		const own = trace.cause;
		let fault = 0;
		trace.emit({ type: 'life', what: 'pulling', taskId: task.id });
		try {
			const credentials = credentialsOf(spec.pullOptions?.registryAuth ?? '');
			yield* containers.images.ensure(spec.image, credentials);
		} catch (error) {
			// A failed pull isn't fatal, because the image may exist locally. If it doesn't, container creation fails below.
			if (!(error instanceof ApiError)) throw error;
			trace.error(executor.context.where, error.message, taskName(task));
			trace.logDaemonEvent({ what: 'pull failed', task, why: error.message });
			fault = trace.cause;
			trace.cause = own;
		}
		trace.emit({ type: 'life', what: 'pulled', taskId: task.id });
		executor.ensureNetworks(task);
		const extras = taskExtras(task, executor.assignment);
		try {
			const request = containerRequest(task, spec, executor.assignment.nodeId, extras);
			const { era } = executor.context;
			if (era.capabilities.checksContainers) checkResources(request.HostConfig ?? {}, era, false);
			yield* containers.create(taskName(task), request, extras);
		} catch (error) {
			if (fault > 0) trace.cause = fault;
			throw asTaskError(error);
		}
		// The host network can't be combined with others, including ingress for published ports. As in Docker, the created
		// container is left behind.
		if (extras.networks.length > 1 && extras.networks.some(({ network }) => network === 'host'))
			throw new TaskError('container cannot be disconnected from host network or connected to host network');
	}

	*start(): Process<void> {
		const record = this.required();
		try {
			const { assignment, containers } = this.executor;
			record.taskFiles = taskFiles(this.task, this.spec, assignment);
			yield* containers.start(record);
		} catch (error) {
			if (error instanceof ApiError) throw new TaskError(`starting container failed: ${error.message}`);
			throw error;
		}
		if (!waitsForHealth(record.config.Healthcheck)) {
			this.activate();
			return;
		}
		for (;;) {
			if (!isRunning(record)) {
				this.setContainerAsCause();
				if (record.exitCode === 0) return;
				throw this.exitError(record);
			}
			const health = record.reportedHealth;
			if (health === 'healthy') {
				this.activate();
				return;
			}
			if (health === 'unhealthy') {
				this.isUnhealthy = true;
				yield* this.stop(record);
				continue;
			}
			yield* park(record.changed);
		}
	}

	*wait(): Process<void> {
		const record = this.required();
		if (isRunning(record) && this.executor.gossip.ownRecord(this.task.id) === undefined) this.activate();
		while (isRunning(record)) {
			if (record.reportedHealth === 'unhealthy' && !this.isUnhealthy) {
				this.isUnhealthy = true;
				yield* this.stop(record);
				continue;
			}
			yield* park(record.changed);
		}
		this.executor.gossip.remove(this.task.id);
		this.setContainerAsCause();
		if (record.exitCode !== 0) throw this.exitError(record);
	}

	*shutdown(): Process<void> {
		const record = this.record();
		if (!record) return;
		if (isRunning(record)) yield* sleep(RETRY_MS);
		yield* this.stop(record);
	}

	*remove(): Process<void> {
		const record = this.record();
		// Docker removes a task's container by name, so a renamed container is left behind (confirmed on a real swarm).
		if (record?.name === taskName(this.task)) {
			// Docker shuts the task down again before removal, so the gossip delay keeps its container listed for two more
			// seconds.
			yield* this.stop(record);
			try {
				yield* this.executor.containers.remove(record, { force: true, volumes: true });
			} catch (error) {
				throw asTaskError(error);
			}
		}
		this.executor.dropUnusedOverlays();
	}

	/**
	 * Waits for the container to start, then returns a log reader. Returns undefined if the task ends first or its logs
	 * are unreadable.
	 */
	*logs(options: LogSubscribeOptions): Process<LogReader | undefined> {
		const { context } = this.executor;
		let record = this.record();
		while (!record?.startedMs) {
			if (isAtLeast(this.task.desiredState, 'SHUTDOWN') || isAtLeast(this.task.status.state, 'COMPLETE'))
				return undefined;
			if (record) yield* park(record.changed);
			else yield* sleep(LOG_POLL_MS);
			record = this.record();
		}
		return canReadLogs(record, context.era) ? readTaskLog(record, context.scope, options) : undefined;
	}

	status(): ReturnType<Controller['status']> {
		const record = this.record();
		if (!record) return {};
		return { containerId: record.id, pid: record.pid, exitCode: record.exitCode, ports: this.openPorts(record) };
	}

	/** Removes the task from load balancing, waits for gossip to converge, and stops the container. */
	private *stop(record: ContainerRecord): Process<void> {
		const { gossip, containers } = this.executor;
		if (hasServiceBinding(this.task)) {
			const known = gossip.ownRecord(this.task.id);
			if (known?.isActive) gossip.put({ ...known, isActive: false });
			yield* sleep(GOSSIP_CONVERGE_MS);
		}
		yield* containers.stop(record, { timeout: stopTimeout(this.spec) });
		gossip.remove(this.task.id);
	}

	/** Adds the task to its service's load balancing and DNS records. */
	private activate(): void {
		const { context, gossip, assignment } = this.executor;
		if ((this.task.networks?.length ?? 0) === 0 && hostPorts(this.task).length === 0) return;
		const { id, config } = this.required();
		const endpoint = endpointOf(this.task, assignment, true);
		const others = gossip.known();
		noteStaleRecords(context, endpoint, others);
		noteLostPorts(context, endpoint, others);
		gossip.put({ ...endpoint, containerNames: [id.slice(0, 12), config.Hostname] });
	}

	private record(): ContainerRecord | undefined {
		return this.executor.containers.byTask(this.task.id);
	}

	private required(): ContainerRecord {
		const record = this.record();
		// The error is temporary until the first assignment arrives. The task then becomes Shutdown if it's no longer
		// wanted, or Failed otherwise. Observed after stopping dockerd for 30 s and for 4 s.
		if (!record) {
			this.setContainerAsCause();
			throw new TaskError(`No such container: ${taskName(this.task)}`, this.executor.assignment === NO_ASSIGNMENT);
		}
		return record;
	}

	/**
	 * Makes the container's last trace event the cause of the next task status, even if the exit happened much earlier.
	 */
	private setContainerAsCause(): void {
		const { trace } = this.executor.context.sim;
		trace.cause = trace.latest.get(`${this.task.id} container`) ?? trace.cause;
	}

	private exitError(record: ContainerRecord): TaskError {
		const cause = this.isUnhealthy ? ': dockerexec: unhealthy container' : '';
		return new TaskError(`task: non-zero exit (${record.exitCode})${cause}`);
	}

	/** Returns the task's bound host-mode ports. Like Docker, lists a port once for IPv4 and once for IPv6. */
	private openPorts(record: ContainerRecord): PortConfig[] {
		if (!isRunning(record)) return [];
		return hostPorts(this.task).flatMap(({ target, protocol }) =>
			(record.bindings[`${target}/${protocol}`] ?? []).map(({ HostPort }): PortConfig => ({
				protocol: protocol.toUpperCase() as PortConfig['protocol'],
				targetPort: target,
				publishedPort: Number(HostPort),
				publishMode: 'HOST'
			}))
		);
	}
}

function asTaskError(error: unknown): unknown {
	return error instanceof ApiError ? new TaskError(error.message) : error;
}
