import { ApiError } from '../../api/error.ts';
import type { Era } from '../../era/era.ts';
import type { ContainerCreateRequest } from '../../api/wire/container.ts';
import { Deferred, park, sleep, SIGNAL_NUMBER, WaitQueue, type Process, type SignalName } from '../../sim/process.ts';
import type { Files } from '../../sim/fs/files.ts';
import type { User } from '../../sim/sys.ts';
import type { VolumeMount } from '../../trace-events.ts';
import { environment, unprivilegedPortStart } from './config.ts';
import { writeHosts } from './filesystem/rootfs.ts';
import { mountRequestAt } from './filesystem/mount-points.ts';
import { isValidName } from './name.ts';
import type { Containers } from './containers.ts';
import type { ContainerNetworking } from './networking.ts';
import { isRunning, publishedPorts, taskOf, type ContainerRecord } from './record.ts';
import { checkDiskSpace } from '../daemon/disk-space.ts';
import { checkDevices } from './devices.ts';
import type { EngineContext } from '../engine-context.ts';
import { eventAttributes, HealthMonitor } from './health.ts';
import { canReadLogs } from '../logs/log-config.ts';
import { openLog } from '../logs/open.ts';
import { restartDelay } from './restart-policy.ts';
import { checkSignal, isLinuxSignal, parseSignal } from '../runtime/signals.ts';
import { NoExecutableError } from '../runtime/executable.ts';
import type { ContainerInstance, Output } from '../runtime/container-instance.ts';
import { draw, TIMING } from '../timings.ts';
import { newContainer, type TaskExtras } from './create.ts';
import { removeContainerDirectory, writeContainerDirectory } from './filesystem/directory.ts';
import { noteIgnoredOptions } from './ignored-options.ts';
import { oomReport } from './oom-report.ts';
import { populateVolumes } from './filesystem/populate.ts';
import { mountForRun, RuncMountError, type MountedFiles } from './filesystem/mount.ts';
import { addedGroups, findUser } from './user.ts';
import { joinNetwork } from './joined-network.ts';
import { lacksCapability } from './capabilities.ts';
import { refusedSysctl } from './sysctls.ts';

/** Default grace period between SIGTERM and SIGKILL, in seconds. */
const STOP_TIMEOUT_S = 10;

const WRONG_KIND =
	': Are you trying to mount a directory onto a file (or vice-versa)? Check if the specified host path exists and is the expected type';

/** The daemon's state for one run of a container. */
interface Run {
	instance: ContainerInstance;
	/** Resolved once the container has exited and its networks have been released. */
	released: Deferred<void>;
	/** True if the container is being stopped on purpose, so its restart policy doesn't apply. */
	isStopping: boolean;
	lastDelayMs: number;
}

/**
 * Creates, starts, stops and removes an engine's containers, and handles their exits. Source: moby
 * daemon/{create,start,stop,kill,monitor,delete}.go.
 */
export class ContainerLifecycle {
	/** Listeners for live output, by container ID. */
	private readonly watchers = new Map<string, Set<Output>>();
	private readonly context: EngineContext;
	private readonly health: HealthMonitor;
	private readonly launched = new WaitQueue();
	private readonly runs = new Map<string, Run>();
	private readonly extras = new Map<string, TaskExtras>();

	constructor(
		private readonly containers: Containers,
		private readonly networking: ContainerNetworking
	) {
		this.context = containers.context;
		this.health = new HealthMonitor(containers.context, ({ id }) => this.runs.get(id)?.isStopping === true);
	}

	/** Returns the running container, first waiting for it to start if it has only been created. */
	*waitForStart(record: ContainerRecord): Process<ContainerInstance | undefined> {
		while (record.status === 'created' && !this.containers.instanceOf(record)) yield* park(this.launched);
		return this.containers.instanceOf(record);
	}

	/** Returns the service that a container belongs to, or undefined for a standalone container. */
	serviceOf(record: ContainerRecord): string | undefined {
		return this.extras.get(record.id)?.service;
	}

	*create(name: string, request: ContainerCreateRequest, extras?: TaskExtras): Process<ContainerRecord> {
		const { context } = this;
		const image = this.containers.images.get(request.Image ?? '');
		if (name !== '' && !isValidName(name.replace(/^\//, ''))) {
			throw new ApiError('invalid', `Invalid container name (${name}), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed`);
		}
		yield* sleep(draw(context.rng, TIMING.create));
		checkDiskSpace(context, 'mkdir', 'overlay2/@-init');
		const record = newContainer(
			{ containers: this.containers, checkNameAvailable: (taken) => this.checkNameAvailable(taken), image },
			name,
			request,
			extras
		);
		if (extras) this.extras.set(record.id, extras);
		this.containers.disk.containers.add(record);
		try {
			yield* populateVolumes(this.containers, record, image.source);
		} catch (error) {
			this.containers.disk.containers.delete(record);
			this.extras.delete(record.id);
			throw error;
		}
		noteIgnoredOptions(context.sim.notes, record.hostConfig);
		this.emitEvent(record, 'create');
		this.trace(record, 'created');
		return record;
	}

	/**
	 * Starts a container. Returns false if it's already running.
	 * @throws ApiError
	 */
	*start(record: ContainerRecord): Process<boolean> {
		if (record.status === 'paused')
			throw new ApiError('conflict', 'cannot start a paused container, try unpause instead');
		if (record.status === 'running') return false;
		if (record.status === 'removing' || record.status === 'dead') {
			throw new ApiError('conflict', 'container is marked for removal and cannot be started');
		}
		yield* sleep(draw(this.context.rng, TIMING.start));
		if (record.isRemoved) throw new ApiError('notFound', `No such container: ${record.id}`);
		if (isRunning(record) && record.status !== 'restarting') return false;
		// Only the first start needs free disk space. Later starts reuse the space that stopping freed.
		if (record.startedMs === 0) checkDiskSpace(this.context, 'mkdir', 'overlay2/@/merged');
		record.stoppedByHand = false;
		record.restartCount = 0;
		try {
			yield* this.networking.attachSwarmNetworks(record);
			yield* this.launch(record, 0);
		} catch (error) {
			this.networking.detachAll(record);
			if (error instanceof ApiError && record.status === 'created') record.exitCode ||= 128;
			// With --rm, the container is removed even if it fails to start (moby daemon/start.go).
			if (error instanceof ApiError && record.hostConfig.AutoRemove) this.deleteRecord(record, true);
			throw error;
		}
		return true;
	}

	/** Stops a container, and kills it if the grace period expires. Returns false if it wasn't running. */
	*stop(record: ContainerRecord, options: { signal?: string; timeout?: number } = {}): Process<boolean> {
		if (record.status === 'restarting') {
			record.stoppedByHand = true;
			this.setStopped(record, 'exited');
			this.emitEvent(record, 'stop');
			return true;
		}
		const run = this.runs.get(record.id);
		if (!isRunning(record) || !run) return false;
		record.stoppedByHand = true;
		run.isStopping = true;
		const signal = parseSignal(options.signal || record.config.StopSignal || 'SIGTERM') ?? 'SIGTERM';
		const seconds = options.timeout ?? record.config.StopTimeout ?? STOP_TIMEOUT_S;
		const { trace } = this.context.sim;
		trace.emit({ type: 'life', what: 'grace', container: record.id, ms: seconds * 1000 });
		this.signal(record, run, signal);
		const isGone =
			seconds < 0 ? (yield* run.released.wait(), true) : yield* waitWithTimeout(run.released, seconds * 1000);
		if (!isGone) {
			trace.emit({ type: 'life', what: 'grace over', container: record.id });
			this.signal(record, run, 'SIGKILL');
			yield* run.released.wait();
		}
		this.emitEvent(record, 'stop');
		return true;
	}

	*restart(record: ContainerRecord, options: { signal?: string; timeout?: number }): Process<void> {
		yield* this.stop(record, options);
		yield* this.start(record);
		this.emitEvent(record, 'restart');
	}

	/** @param text the signal's name or number, or '' for SIGKILL */
	*kill(record: ContainerRecord, text: string): Process<void> {
		checkSignal(text);
		const signal = text === '' ? 'SIGKILL' : parseSignal(text);
		if (!signal) {
			if (isLinuxSignal(text)) return;
			throw new ApiError(
				'system',
				`Cannot kill container: ${record.name}: The linux daemon does not support signal ${text}`
			);
		}
		const own = record.config.StopSignal ? parseSignal(record.config.StopSignal) : signal;
		const isStopSignal = signal === own || signal === 'SIGKILL';
		if (record.status === 'restarting') {
			// There is no process to signal, but a stop signal cancels the pending restart. Source: test/support/data/engine/lives.
			record.stoppedByHand = true;
			if (isStopSignal) this.setStopped(record, 'exited');
			return;
		}
		const run = this.runs.get(record.id);
		if (!isRunning(record) || !run) {
			throw new ApiError('conflict', `Cannot kill container: ${record.name}: Container ${record.id} is not running`);
		}
		// Only the stop signal and SIGKILL disable the restart policy. Source: moby daemon/kill.go.
		if (isStopSignal) run.isStopping = true;
		record.stoppedByHand = true;
		this.signal(record, run, signal);
		if (signal === 'SIGKILL') yield* run.released.wait();
	}

	*pause(record: ContainerRecord): Process<void> {
		const instance = this.containers.instanceOf(record);
		if (record.status === 'paused') throw new ApiError('conflict', `Container ${record.id} is already paused`);
		if (record.status === 'restarting')
			throw new ApiError('conflict', `Container ${record.id} is restarting, wait until the container is running`);
		if (record.status !== 'running' || !instance)
			throw new ApiError('conflict', `Container ${record.id} is not running`);
		yield* sleep(draw(this.context.rng, TIMING.pause));
		instance.scope.freeze();
		this.health.stop(record);
		this.setStatus(record, 'paused');
		this.emitEvent(record, 'pause');
		this.trace(record, 'paused');
	}

	*unpause(record: ContainerRecord): Process<void> {
		const instance = this.containers.instanceOf(record);
		if (record.status !== 'paused' || !instance) throw new ApiError('system', `Container ${record.id} is not paused`);
		yield* sleep(draw(this.context.rng, TIMING.pause));
		this.thaw(record, instance);
	}

	private thaw(record: ContainerRecord, instance: ContainerInstance): void {
		instance.scope.thaw();
		this.health.resume(record, instance);
		this.setStatus(record, 'running');
		this.emitEvent(record, 'unpause');
		this.trace(record, 'running');
	}

	rename(record: ContainerRecord, name: string): void {
		const wanted = name.replace(/^\//, '');
		if (wanted === '') throw new ApiError('invalid', 'Neither old nor new names may be empty');
		if (wanted === record.name)
			throw new ApiError('invalid', 'Renaming a container with the same name as its current name');
		if (!isValidName(wanted)) {
			throw new ApiError(
				'invalid',
				`Error when allocating new name: Invalid container name (/${wanted}), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed`
			);
		}
		this.checkNameAvailable(wanted, 'Error when allocating new name: ');
		const old = record.name;
		this.containers.disk.containers.rename(record, wanted);
		this.emitEvent(record, 'rename', { oldName: `/${old}` });
	}

	/**
	 * Removes a container. With `options.volumes`, its anonymous volumes are removed too. `options.term` is the name or ID
	 * in the request.
	 */
	*remove(record: ContainerRecord, options: { force: boolean; volumes: boolean; term?: string }): Process<void> {
		if (record.isRemoved) return;
		if (record.status === 'removing')
			throw new ApiError('conflict', `removal of container ${record.id} is already in progress`);
		if (isRunning(record)) {
			if (!options.force)
				throw new ApiError('conflict', whyNotRemovable(record, options.term ?? record.id, this.context.era));
			if (record.status === 'restarting') {
				record.stoppedByHand = true;
				this.setStopped(record, 'exited');
			} else yield* this.kill(record, '');
			if (record.isRemoved) return;
		}
		this.setStatus(record, 'removing');
		yield* sleep(draw(this.context.rng, TIMING.remove));
		this.deleteRecord(record, options.volumes);
	}

	/** Waits until the container meets `condition`, and returns its last exit code. */
	*wait(record: ContainerRecord, condition: 'not-running' | 'next-exit' | 'removed'): Process<number> {
		const exits = record.exits;
		for (;;) {
			if (record.isRemoved) return record.exitCode;
			if (condition === 'not-running' && !isRunning(record)) return record.exitCode;
			if (condition === 'next-exit' && record.exits > exits) return record.exitCode;
			yield* park(record.changed);
		}
	}

	/** Kills and removes a container immediately. Used for orphaned tasks and build steps. */
	discard(record: ContainerRecord): void {
		const run = this.runs.get(record.id);
		this.runs.delete(record.id);
		if (run) run.instance.onExit = undefined;
		run?.instance.kill('SIGKILL');
		this.networking.detachAll(record);
		this.deleteRecord(record, true);
	}

	/** Emits a container event for `docker events`. */
	emitEvent(record: ContainerRecord, action: string, more: Record<string, string> = {}): void {
		this.context.events.emit('container', action, record.id, { ...eventAttributes(record), ...more });
	}

	/** @internal */
	*launch(record: ContainerRecord, lastDelayMs: number): Process<void> {
		writeContainerDirectory(this.context.files, record);
		let mounted: MountedFiles | undefined;
		try {
			mounted = yield* mountForRun(this.containers, record);
			// Check the state again, because it may have changed while we waited for an NFS mount.
			if (record.isRemoved) throw new ApiError('notFound', `No such container: ${record.id}`);
			if (this.containers.runtime.instances.get(record.id)?.isOver === false) return mounted.release();
			this.run(record, mounted, lastDelayMs);
		} catch (error) {
			mounted?.release();
			throw runcFailure(record, error, this.context.era);
		}
	}

	private run(record: ContainerRecord, mounted: MountedFiles, lastDelayMs: number): void {
		const { context } = this;
		const image = this.containers.images.find(record.imageId);
		if (!image) throw new ApiError('notFound', `No such image: ${record.imageId}`);
		const planned = record.networks.map((endpointConfig) => ({
			endpointConfig,
			network: this.networking.networkAtStart(endpointConfig)
		}));
		const joined = joinNetwork(this.containers, record);
		this.networking.checkPortsAvailable(record);
		record.log.open(openLog(context, record), canReadLogs(record, context.era));
		checkDevices(record.hostConfig, context.files);
		const user = this.userOf(record, mounted.files);
		const hostNetwork = joined?.instance.spec.hostNetwork ?? planned.some(({ network }) => network.driver === 'host');
		const [refusal] = Object.keys(record.hostConfig.Sysctls ?? {}).flatMap(
			(name) => refusedSysctl(name, hostNetwork) ?? []
		);
		if (refusal) throw createFailure(record, refusal + context.era.capabilities.runcErrorEnd, 128, context.era);
		const watchers = this.watchersOf(record.id);
		const { sim, scope } = context;
		const isExplicitMount = (target: string): boolean => mountRequestAt(record.hostConfig, target) !== undefined;
		const mounts = this.containers.volumes.watch.mounted(record.mounts, mounted.files, isExplicitMount);
		const instance = this.containers.runtime.start(
			{
				id: record.id,
				hostname: record.config.Hostname,
				argv: [record.path, ...record.args],
				env: environment(record, user),
				cwd: record.config.WorkingDir || '/',
				files: mounted.files,
				image: image.source,
				tty: record.config.Tty,
				openStdin: record.config.OpenStdin,
				init: record.hostConfig.Init === true,
				hostNetwork,
				networkOf: joined?.instance,
				published: publishedPorts(record),
				standInStartMs: context.standInStartMs,
				isPrivileged: record.hostConfig.Privileged === true,
				lacks: (capability) => lacksCapability(capability, record.hostConfig),
				unprivilegedPortStart: unprivilegedPortStart(record.hostConfig, hostNetwork, context.era),
				user,
				hasIpv6Loopback: context.era.capabilities.ipv6Loopback,
				refusedCode: context.era.capabilities.refusedExecCode,
				memoryLimit: record.hostConfig.Memory ?? 0,
				...(record.hostConfig.ConsoleSize?.[1]
					? { size: { rows: record.hostConfig.ConsoleSize[0], columns: record.hostConfig.ConsoleSize[1] } }
					: {})
			},
			joined?.routes ?? this.containers.routesOf(record),
			function* (stream, text) {
				// Discard the output if the daemon has stopped.
				if (scope.isEnded) return;
				record.log.append(stream, text, sim.wallMs);
				for (const watch of [...watchers]) yield* watch(stream, text);
			}
		);
		instance.scope.onEnd(mounted.release);
		for (const filesystem of mounted.tmpfs) instance.memoryGroup.addTmpfs(filesystem);
		const run: Run = { instance, released: new Deferred<void>(), isStopping: false, lastDelayMs };
		this.runs.set(record.id, run);
		this.launched.notifyAll();
		for (const { endpointConfig, network } of planned)
			this.networking.attach(record, instance, endpointConfig, network);
		if (planned.some(({ network }) => network.driver === 'overlay')) this.networking.attachGateway(record, instance);
		this.networking.publishPorts(record, instance);
		record.error = '';
		record.exitCode = 0;
		record.isOomKilled = false;
		record.pid = instance.pid;
		record.startedMs = sim.wallMs;
		if (!joined) this.networking.writeResolver(record);
		if (!joined)
			writeHosts(
				record,
				this.networking.hostAddresses(record, instance),
				context.era,
				this.containers.networks.extraHosts(record)
			);
		this.trace(record, 'running', mounts);
		this.setStatus(record, 'running');
		this.emitEvent(record, 'start');
		this.health.start(record, instance);
		this.monitor(record, run);
	}

	/**
	 * Resolves the user that the container runs as.
	 * @throws ApiError if the user doesn't exist. The error is also stored in the record.
	 */
	private userOf(record: ContainerRecord, files: Files): User {
		try {
			const allowsAnyUser = this.containers.images.find(record.imageId)?.source.anyProgram !== undefined;
			return findUser(record.config.User, files, allowsAnyUser, addedGroups(record.hostConfig));
		} catch (error) {
			if (!(error instanceof ApiError)) throw error;
			record.exitCode = 128;
			record.error = error.message;
			throw error;
		}
	}

	/** Registers the daemon's handlers for the container's exit and for OOM kills. */
	private monitor(record: ContainerRecord, run: Run): void {
		const ended = this.handleExit.bind(this);
		run.instance.memoryGroup.onOutOfMemory = (kill) => {
			const { hostLog, era } = this.context;
			for (const line of oomReport(kill, run.instance, record.id, era.capabilities.cgroups)) hostLog.kernel(line);
			record.isOomKilled = true;
			this.context.sim.trace.emit({ type: 'life', what: 'out of memory', container: record.id });
			if (!this.context.scope.isEnded) this.emitEvent(record, 'oom');
		};
		run.instance.onExit = (code) => {
			this.context.scope.spawn(ended(record, run, code), { name: `end of ${record.name}` });
		};
	}

	private *handleExit(record: ContainerRecord, run: Run, code: number): Process {
		const { context } = this;
		yield* sleep(draw(context.rng, TIMING.exitNotice));
		record.exitCode = code;
		record.pid = 0;
		record.log.flush(context.sim.wallMs);
		// Trace unexpected failures. Skip exit codes of 128 and above, which indicate a signal.
		if (code > 0 && code < 128 && !run.isStopping)
			context.sim.trace.error(context.where, record.log.lastErrorLine(), record.name);
		const ranMs = context.sim.wallMs - record.startedMs;
		const delay = run.isStopping ? undefined : restartDelay(record, ranMs, run.lastDelayMs);
		if (delay !== undefined) record.restartCount++;
		this.health.stop(record);
		record.finishedMs = context.sim.wallMs;
		record.exits++;
		this.emitEvent(record, 'die', {
			...(context.era.capabilities.execDuration ? { execDuration: String(Math.trunc(ranMs / 1000)) } : {}),
			exitCode: String(code)
		});
		this.setStopped(record, delay === undefined ? 'exited' : 'restarting');
		yield* sleep(draw(context.rng, TIMING.cleanup));
		this.networking.detachAll(record);
		this.runs.delete(record.id);
		run.released.resolve();
		if (delay !== undefined && record.status === 'restarting') {
			yield* sleep(delay);
			if (record.status !== 'restarting') return 0;
			try {
				yield* this.networking.attachSwarmNetworks(record);
				yield* this.launch(record, delay);
			} catch (error) {
				if (!(error instanceof ApiError)) throw error;
				this.setStopped(record, 'exited');
			}
			return 0;
		}
		if (record.hostConfig.AutoRemove && !record.isRemoved && record.status === 'exited')
			this.deleteRecord(record, true);
		return 0;
	}

	/**
	 * Monitors a container that a previous daemon started.
	 * @returns a Deferred that resolves after the container exits
	 * @internal
	 */
	adopt(record: ContainerRecord, instance: ContainerInstance): Deferred<void> {
		const run: Run = { instance, released: new Deferred<void>(), isStopping: true, lastDelayMs: 0 };
		this.runs.set(record.id, run);
		this.monitor(record, run);
		return run.released;
	}

	private signal(record: ContainerRecord, run: Run, signal: SignalName): void {
		this.emitEvent(record, 'kill', { signal: String(SIGNAL_NUMBER[signal]) });
		run.instance.kill(signal);
		// A paused container is resumed, so that it can handle its stop signal. Source: moby daemon/kill.go.
		if (run.isStopping && record.status === 'paused' && signal !== 'SIGKILL') this.thaw(record, run.instance);
	}

	/** @internal */
	setStopped(record: ContainerRecord, status: 'exited' | 'restarting'): void {
		record.pid = 0;
		if (record.finishedMs < record.startedMs || record.finishedMs === 0) record.finishedMs = this.context.sim.wallMs;
		if (isRunning(record)) {
			// Emit the trace event first, because `setStatus` wakes waiting processes.
			this.trace(record, 'exited');
			this.setStatus(record, status);
		}
	}

	private setStatus(record: ContainerRecord, status: ContainerRecord['status']): void {
		record.status = status;
		if (status === 'running') record.leftBehind = undefined;
		record.changed.notifyAll();
	}

	private deleteRecord(record: ContainerRecord, withVolumes: boolean): void {
		this.containers.disk.containers.delete(record);
		this.containers.runtime.instances.delete(record.id);
		removeContainerDirectory(this.context.files, record.id);
		this.extras.delete(record.id);
		this.watchers.delete(record.id);
		record.isRemoved = true;
		if (withVolumes)
			for (const mount of record.mounts)
				if (mount.Name !== undefined) this.containers.volumes.removeAnonymous(mount.Name);
		this.emitEvent(record, 'destroy');
		this.trace(record, 'removed');
		record.changed.notifyAll();
	}

	private watchersOf(id: string): Set<Output> {
		const known = this.watchers.get(id);
		if (known) return known;
		const made = new Set<Output>();
		this.watchers.set(id, made);
		return made;
	}

	/** Subscribes to a container's live output. Returns a function that unsubscribes. */
	watch(record: ContainerRecord, output: Output): () => void {
		const watchers = this.watchersOf(record.id);
		watchers.add(output);
		return () => watchers.delete(output);
	}

	/** @throws ApiError (409) if another container has this name */
	private checkNameAvailable(name: string, prefix = ''): void {
		const holder = this.containers.disk.containers.named(name);
		if (!holder) return;
		throw new ApiError(
			'conflict',
			`${prefix}Conflict. The container name "/${name}" is already in use by container "${holder.id}". You have to remove (or rename) that container to be able to reuse that name.`
		);
	}

	private trace(
		record: ContainerRecord,
		state: 'created' | 'running' | 'paused' | 'exited' | 'removed',
		mounts: VolumeMount[] = []
	): void {
		const { trace } = this.context.sim;
		const taskId = taskOf(record);
		const { id, name, image, exitCode } = record;
		trace.emit({
			type: 'container',
			where: this.context.where,
			id,
			name,
			image,
			state,
			exitCode,
			taskId,
			...(mounts.length > 0 && { mounts })
		});
		if (taskId !== '') trace.latest.set(`${taskId} container`, trace.cause);
	}
}

/** Returns the error for removing a running, paused or restarting container. Source: moby daemon/delete.go. */
function whyNotRemovable({ id, status }: ContainerRecord, term: string, era: Era): string {
	const isPaused = status === 'paused';
	if (!era.capabilities.namesRemoval)
		return `You cannot remove a ${status} container ${id}. ${isPaused ? 'Unpause and then stop' : 'Stop'} the container before attempting removal or force remove`;
	const advice = isPaused ? ' and must be unpaused first' : ': stop the container before removing or force remove';
	return `cannot remove container "${term}": container is ${status}${advice}`;
}

/** Converts a runc error to the daemon's ApiError, and stores it in the record. Other errors are returned unchanged. */
function runcFailure(record: ContainerRecord, error: unknown, era: Era): unknown {
	if (!(error instanceof NoExecutableError || error instanceof RuncMountError)) return error;
	const isMount = error instanceof RuncMountError;
	const isWrongKind = isMount && error.message.endsWith('not a directory');
	const why = `${isMount ? 'error during container init: ' : ''}${error.message}${era.capabilities.runcErrorEnd}${isWrongKind ? WRONG_KIND : ''}`;
	const code = isMount ? (isWrongKind ? 127 : 128) : error.exitCode;
	return createFailure(record, `unable to start container process: ${why}`, code, era);
}

/** Stores the reason why `runc create` has failed in the record, and returns the daemon's error. */
function createFailure(record: ContainerRecord, why: string, exitCode: number, { capabilities }: Era): ApiError {
	record.exitCode = exitCode;
	record.error = `${capabilities.namesTask ? 'failed to create task for container: ' : ''}failed to create shim task: OCI runtime create failed: runc create failed: ${why}`;
	return new ApiError('invalid', record.error);
}

/** Waits up to `ms` for `done`. Returns false on timeout. */
function* waitWithTimeout(done: Deferred<void>, ms: number): Process<boolean> {
	if (done.isSettled) return true;
	yield* done.wait(ms);
	return done.isSettled;
}
