import { parseAddress } from '../../api/tcp/address.ts';
import { dialTcp } from '../../api/tcp/client.ts';
import { POLL } from '../../api/wire/poll.ts';
import type { ApiHandler, ApiRequest, ApiResponse, ApiStream } from '../../api/wire/http.ts';
import type { ImageSummary } from '../../api/wire/image.ts';
import type { Network } from '../../api/wire/network.ts';
import type { EventMessage } from '../../api/wire/system.ts';
import type { Volume } from '../../api/wire/volume.ts';
import type { Process } from '../../sim/process.ts';
import type { Rng } from '../../sim/rng.ts';
import type { Scope } from '../../sim/scope.ts';
import type { Dialect } from '../dialect.ts';
import { SwarmError } from '../error.ts';
import type { NodeContainer, SchedulerNode } from '../scheduler/node.ts';
import {
	cpusOf,
	cpusOfRc1,
	healthIndicator,
	stateAfterFailures,
	withOvercommit,
	type EngineState
} from './arithmetic.ts';
import { monitorEvents } from './engine-events.ts';
import { engineError, clientFailure, proxyFailure, type ConnectionFailure } from './engine-errors.ts';
import {
	readContainer,
	readContainers,
	readNetworks,
	readSpecs,
	readVolumes,
	type CachedContainer
} from './engine-reading.ts';
import { refreshLoop } from './engine-refresh.ts';
import { nodeContainer } from './node-view.ts';
import type { ManagerContext } from './context.ts';

/** API version that the manager uses for requests to engines. */
const API = '/v1.24';
/** Interval at which rc1 refreshes each engine. */
const REFRESH_RC1_MS = 30_000;
const SPECS_MS = 300_000;
const RECONNECT_RC1_MS = 1000;
const REQUEST_MS: Readonly<Record<Dialect, number>> = { rc1: 10_000, '1.2.5': 30_000 };

/** The manager's cached view of one Docker engine, kept up to date through the engine's HTTP API. */
export class ManagedEngine {
	id = '';
	name = '';
	readonly ip: string;
	state: EngineState = 'Pending';
	/**
	 * True once the engine has been validated and added to the cluster. Stays false while another engine has the same ID.
	 */
	isMember = false;
	failures = 0;
	error = '';
	version = '';
	labels: Record<string, string> = {};
	cpus = 0;
	memory = 0;
	updatedAtMs: number;
	containers = new Map<string, CachedContainer>();
	images: ImageSummary[] = [];
	/** Always empty in rc1, which doesn't support networks. */
	networks: Network[] = [];
	volumes: Volume[] = [];
	readonly machine: string;
	private readonly dial: ApiHandler;
	private readonly rng: Rng;
	private scope: Scope;
	private specsAt = 0;

	constructor(
		readonly address: string,
		private readonly context: ManagerContext,
		private readonly listener: {
			event: (engine: ManagedEngine, message: EventMessage) => void;
			state: (engine: ManagedEngine, event: 'connect' | 'disconnect' | 'reconnect' | 'changed') => void;
		}
	) {
		const { net, machine, scope, sim } = context;
		const target = parseAddress(address) ?? { host: address, port: 2375 };
		const host = net.find(target.host, machine);
		this.ip = host?.address ?? target.host;
		this.machine = host?.name ?? '';
		this.rng = context.rng.fork(`engine ${address}`);
		this.scope = scope.child(`engine ${address}`);
		this.updatedAtMs = sim.wallMs;
		this.dial = dialTcp({
			net,
			from: machine,
			address: target,
			timeoutMs: REQUEST_MS[context.dialect],
			keepAliveScope: this.scope
		});
	}

	get isHealthy(): boolean {
		return this.state === 'Healthy';
	}

	get health(): number {
		if (this.context.dialect === 'rc1') return this.isHealthy ? 100 : 0;
		return healthIndicator(this.state, this.failures, this.context.failureRetry);
	}

	get totalMemory(): number {
		return withOvercommit(this.memory, this.context.overcommit);
	}

	get totalCpus(): number {
		return withOvercommit(this.cpus, this.context.overcommit);
	}

	get usedMemory(): number {
		return this.sum(({ info }) => Number(info.HostConfig.Memory ?? 0));
	}

	get usedCpus(): number {
		const back = this.context.dialect === 'rc1' ? cpusOfRc1 : cpusOf;
		return this.sum(({ info }) => back(Number(info.HostConfig['CpuShares'] ?? 0), this.cpus));
	}

	private sum(of: (container: CachedContainer) => number): number {
		return [...this.containers.values()].reduce((total, container) => total + of(container), 0);
	}

	/** Returns the scheduler's view of this engine, including containers that are still being created. */
	node(pending: readonly { container: NodeContainer; memory: number; cpus: number }[]): SchedulerNode {
		return {
			id: this.id,
			name: this.name,
			labels: this.labels,
			containers: [...[...this.containers.values()].map(nodeContainer), ...pending.map(({ container }) => container)],
			images: this.images.map(({ Id, RepoTags }) => ({ id: Id, tags: RepoTags ?? [] })),
			usedMemory: this.usedMemory + pending.reduce((sum, { memory }) => sum + memory, 0),
			usedCpus: this.usedCpus + pending.reduce((sum, { cpus }) => sum + cpus, 0),
			totalMemory: this.totalMemory,
			totalCpus: this.totalCpus,
			health: this.health
		};
	}

	/**
	 * Loads the engine's specs and state for the first time.
	 * @throws SwarmError if the engine is unreachable or unsupported
	 */
	*connect(): Process<void> {
		yield* this.readSpecs();
		yield* this.refreshAll();
	}

	/** Source: ValidationComplete. */
	join(): void {
		this.isMember = true;
		this.state = 'Healthy';
		this.failures = 0;
	}

	/** Source: setErrMsg. */
	setError(error: string): void {
		this.error = error;
		this.updatedAtMs = this.context.sim.wallMs;
	}

	/**
	 * Checks that the engine's ID hasn't changed. If it has, the engine stays pending until it's removed from discovery
	 * and added again. Source: updateSpecs in cluster/engine.go (1.2.5).
	 * @throws SwarmError
	 */
	checkId(id: string): void {
		if (this.id === '') this.id = id;
		if (this.id === id) return;
		const error = `Engine (ID: ${this.id}, Addr: ${this.address}) shows up with another ID:${id}. Please remove it from cluster, it can be added back.`;
		this.error = error;
		if (this.state !== 'Pending') {
			this.state = 'Pending';
			this.listener.state(this, 'changed');
		}
		throw new SwarmError(error);
	}

	/** Starts the refresh loop and the event monitor. */
	startMonitoring(): void {
		this.scope.spawn(refreshLoop(this, this.context), { name: `refresh ${this.name}` });
		this.startEventMonitor();
	}

	disconnect(): void {
		this.state = 'Disconnected';
		this.scope.end();
	}

	/**
	 * Sends a request to the engine through Swarm's own client.
	 * @throws SwarmError if the engine is unreachable
	 */
	*request(request: ApiRequest): Process<ApiResponse> {
		const response = yield* this.send(request);
		if (response.status === 0) {
			throw this.failed(clientFailure(this.context.dialect, this.address, request, response));
		}
		this.recordSuccess();
		return response;
	}

	/** Like `request`, but also throws a SwarmError if the engine responds with an error status. */
	*requestOrThrow(request: ApiRequest): Process<ApiResponse> {
		const response = yield* this.request(request);
		if (response.status >= 400) throw engineError(this.context.dialect, response);
		return response;
	}

	private *send(request: ApiRequest): Process<ApiResponse> {
		// Mark GET requests as polling, because the manager sends them constantly.
		const headers = request.method === 'GET' ? { ...request.headers, ...POLL } : (request.headers ?? {});
		return yield* this.dial({ ...request, headers, path: `${API}${request.path}` });
	}

	/**
	 * Proxies a request to the engine unchanged.
	 * @throws SwarmError if the engine is unreachable
	 */
	*forward(request: ApiRequest): Process<ApiResponse> {
		const response = yield* this.dial(request);
		if (response.status === 0) {
			throw this.failed(proxyFailure(this.context.dialect, this.address, request, response));
		}
		this.recordSuccess();
		return response;
	}

	*openEvents(): Process<ApiStream | undefined> {
		return (yield* this.send({ method: 'GET', path: '/events' })).stream;
	}

	/** How long to wait for the next refresh. Source: refreshLoop. */
	refreshMs(): number {
		const { dialect, failureRetry } = this.context;
		return dialect === 'rc1' ? REFRESH_RC1_MS : this.refreshDelay(this.failures - failureRetry);
	}

	get areSpecsOld(): boolean {
		return this.context.sim.now - this.specsAt > SPECS_MS;
	}

	startEventMonitor(): void {
		this.scope.spawn(monitorEvents(this), { name: `events ${this.name}` });
	}

	/** Marks the engine as unhealthy. rc1 does this after a single failed refresh. */
	markUnhealthy(): void {
		const wasHealthy = this.isHealthy;
		this.state = 'Unhealthy';
		if (wasHealthy) this.listener.state(this, 'disconnect');
	}

	/**
	 * Returns the delay before reopening the event stream. In Swarm 1.2, it grows with each failure. Source:
	 * cluster/engine.go, StartMonitorEvents.
	 */
	reconnectMs(): number {
		return this.context.dialect === 'rc1' ? RECONNECT_RC1_MS : this.refreshDelay(this.failures);
	}

	*handleEvent(message: EventMessage): Process<void> {
		if (message.Type === 'image') yield* this.refreshImages();
		if (this.context.dialect !== 'rc1') {
			if (message.Type === 'network') yield* this.refreshNetworks();
			if (message.Type === 'volume') yield* this.refreshVolumes();
		}
		if (message.Type === 'container' && !message.Action.startsWith('exec_')) {
			if (message.Action === 'destroy') this.containers.delete(message.Actor.ID);
			else yield* this.refreshContainer(message.Actor.ID);
		}
		this.listener.event(this, message);
	}

	*refreshAll(): Process<void> {
		yield* this.refreshContainers();
		yield* this.refreshImages();
		if (this.context.dialect === 'rc1') return;
		yield* this.refreshVolumes();
		yield* this.refreshNetworks();
	}

	*refreshImages(): Process<void> {
		this.images = (yield* this.request({ method: 'GET', path: '/images/json' })).body as ImageSummary[];
	}

	*refreshNetworks(): Process<void> {
		this.networks = yield* readNetworks(this);
	}

	*refreshVolumes(): Process<void> {
		this.volumes = yield* readVolumes(this);
	}

	*refreshContainers(): Process<void> {
		this.containers = yield* readContainers(this);
	}

	/** Updates the cache entry of a single container. */
	*refreshContainer(id: string): Process<CachedContainer | undefined> {
		const container = yield* readContainer(this, id);
		if (container) this.containers.set(id, container);
		else this.containers.delete(id);
		return container;
	}

	/**
	 * Updates the engine's ID, name, resources, version and labels.
	 * @throws SwarmError
	 */
	*readSpecs(): Process<void> {
		Object.assign(this, yield* readSpecs(this, this.context));
		this.specsAt = this.context.sim.now;
	}

	private refreshDelay(backoff: number): number {
		const [min, max] = this.context.refreshMs;
		return Math.round(min * (1 + Math.min(1000, Math.max(0, backoff))) + this.rng.float() * (max - min));
	}

	/**
	 * Marks the engine as healthy after any response. rc1 skips this and waits for a full refresh. Source:
	 * CheckConnectionErr.
	 */
	private recordSuccess(): void {
		if (this.context.dialect === 'rc1') return;
		this.setError('');
		if (this.state === 'Unhealthy') this.markHealthy();
		this.failures = 0;
	}

	markHealthy(): void {
		const { log, dialect } = this.context;
		if (dialect === 'rc1') log('info', `[${this.id}/${this.name}] Node came back to life. Hooray!`);
		else {
			log('info', `Engine came back to life after ${this.failures} retries. Hooray!`, {
				id: this.id,
				name: this.name
			});
		}
		this.state = 'Healthy';
		this.error = '';
		this.listener.state(this, 'reconnect');
	}

	private failed({ error, countsAsFailure: counts }: ConnectionFailure): SwarmError {
		if (counts) this.countFailure(error.message);
		return error;
	}

	/** Source: CheckConnectionErr (1.2.5). */
	private countFailure(why: string): void {
		if (this.state === 'Disconnected') return;
		this.failures++;
		this.setError(why);
		const state = stateAfterFailures(this.state, this.failures, this.context.failureRetry);
		if (state === this.state) return;
		this.state = state;
		this.context.log('error', `Flagging engine as unhealthy. Connect failed ${this.failures} times`, {
			id: this.id,
			name: this.name
		});
		this.listener.state(this, 'disconnect');
	}
}
