import type { Backend } from '../api/backend.ts';
import { ApiError } from '../api/error.ts';
import { serveSocket, serveTcp } from '../api/tcp/server.ts';
import type { ApiHandler, ApiRequest, ApiResponse } from '../api/wire/http.ts';
import type { Era } from '../era/era.ts';
import { FileError, type Files } from '../sim/fs/files.ts';
import { nameServerOf } from '../formats/name-server.ts';
import { Deferred, sleep, type Process } from '../sim/process.ts';
import type { Net } from '../sim/net/net.ts';
import type { Host } from '../sim/net/host.ts';
import type { Rng } from '../sim/rng.ts';
import type { Scope } from '../sim/scope.ts';
import type { Sim } from '../sim/sim.ts';
import type { Executor } from '../swarm/agent/controller.ts';
import type { StoreListener } from '../swarm/store/store.ts';
import type { Swarm } from '../swarm/swarm.ts';
import { Attachments } from './tasks/attachment.ts';
import { emitClusterEvents } from './cluster/events.ts';
import { isRunning, taskOf } from './containers/record.ts';
import { ContainerTable, type ContainerDisk } from './containers/table.ts';
import { Containers } from './containers/containers.ts';
import { EngineExecutor } from './tasks/executor.ts';
import type { CommandTable, EngineContext } from './engine-context.ts';
import {
	CONFIG_FILE,
	daemonConfig,
	DaemonConfigError,
	type DaemonCommand,
	type DaemonConfig
} from './daemon/config.ts';
import { Events } from './daemon/events.ts';
import { Gossip } from './networks/gossip.ts';
import type { HostLog } from './logs/host-log.ts';
import { createImageDisk, Images, type ImageDisk } from './images/images.ts';
import { Ingress } from './networks/ingress.ts';
import { createNetworkDisk, Networks, type NetworkDisk } from './networks/networks.ts';
import type { DaemonApi } from './daemon/api.ts';
import { daemonApi } from './daemon/lazy.ts';
import { daemonId } from './daemon/id.ts';
import { PublishedPorts } from './networks/published-ports.ts';
import type { Registry } from './registry/registry.ts';
import { RequestFlow } from './networks/request-flow.ts';
import { Routing } from './networks/routing.ts';
import { MachineMemory } from './runtime/memory.ts';
import { Runtime } from './runtime/runtime.ts';
import { createVolumeDisk, Volumes, type VolumeDisk } from './volumes/volumes.ts';
import { restoreContainers, stopContainers } from './containers/restore.ts';

/**
 * The contents of /var/lib/docker: images, containers, volumes and networks. They survive daemon restarts and power
 * cuts.
 */
export interface EngineDisk extends ImageDisk, ContainerDisk, VolumeDisk, NetworkDisk {}

export function createEngineDisk(): EngineDisk {
	return {
		...createImageDisk(),
		containers: new ContainerTable(),
		...createVolumeDisk(),
		...createNetworkDisk()
	};
}

export interface EngineOptions {
	readonly sim: Sim;
	/** The machine's scope, which ends at power-off. The next boot creates a new engine with the same disk. */
	readonly scope: Scope;
	readonly net: Net;
	readonly host: Host;
	/** The host's file system, for bind mounts. */
	readonly files: Files;
	readonly era: Era;
	readonly rng: Rng;
	readonly registry: Registry;
	/** How long a stand-in takes to start listening, in ms (default 0). */
	readonly standInStartMs?: number;
	/** Engine labels, as set by `dockerd --label`. */
	readonly labels?: readonly string[];
	/** True if the machine has swarm state on disk. */
	readonly isInSwarm?: () => boolean;
	/** Receives the daemon's log, and the output of containers that use the syslog or journald driver. */
	readonly hostLog?: HostLog;
	/** True if the kernel has the ip_vs module. Defaults to true. */
	readonly hasIpvs?: boolean;
	/** An additional TCP port for the API, as with `dockerd -H tcp://0.0.0.0:PORT`. */
	readonly tcpPort?: number;
	readonly disk: EngineDisk;
	/** Standard commands for containers, such as sh, ls and cat. */
	readonly commands: CommandTable;
	/** Returns the next ID for a request to a published port. IDs start at 1 and are unique across the cluster. */
	readonly nextRequest: () => number;
	/** Creates the swarm node. Called each time the daemon starts. */
	readonly createSwarm: (parts: {
		executor: Executor;
		/** The daemon's scope. */
		scope: Scope;
		/** Called when the local manager applies changes to its store. */
		onStoreChange: StoreListener;
	}) => Swarm;
}

/** Range of the daemon's shutdown time, excluding stopping containers. A real daemon took about 2 s in total. */
const SHUTDOWN_MS: readonly [number, number] = [1_400, 1_800];

const DEFAULT_SOCKET = /^(fd:|unix:\/\/((\/var)?\/run\/docker\.sock)?$)/;

const NO_LOG: HostLog = { write: () => {}, kernel: () => {} };

/** The components of a running daemon. */
interface Daemon {
	readonly context: EngineContext;
	readonly containers: Containers;
	readonly images: Images;
	readonly networks: Networks;
	readonly gossip: Gossip;
	readonly executor: EngineExecutor;
	readonly swarm: Swarm;
	readonly handler: ApiHandler;
	/** Returns the API implementation, creating it on first use. */
	readonly api: () => DaemonApi;
	/** Owns the API's TCP and Unix socket connections. */
	readonly tcp: Scope;
	/** Resolved once the previous daemon's containers have been restored. */
	readonly ready: Deferred<true>;
	/** True during shutdown, when new requests are refused. */
	isShuttingDown: boolean;
}

/**
 * Docker on one machine. Owns the daemon, which can stop and restart, and the container runtime and disk, which outlive
 * it.
 */
export class Engine {
	/** Handles requests from the local docker CLI. Responds with status 0 while the daemon is down. */
	readonly handler: ApiHandler;
	readonly runtime: Runtime;
	private kernelScope: Scope;
	private daemon: Daemon | undefined;
	private runs = 0;
	/** The command line of the last daemon start. */
	private command: DaemonCommand | undefined;

	constructor(private readonly options: EngineOptions) {
		const { sim, scope, net, host, commands, rng } = options;
		const memory = new MachineMemory(options.era.hardware.memoryBytes);
		this.runtime = new Runtime(sim, scope, net, host, commands, rng.fork(`containers at ${sim.now}`), memory);
		this.kernelScope = scope.child('kernel');
		this.handler = (request) => this.handleRequest(request);
	}

	get isUp(): boolean {
		return this.daemon !== undefined;
	}

	/** True once the daemon has restored its containers and its swarm state is no longer pending. */
	get isReady(): boolean {
		return (
			this.daemon !== undefined && this.daemon.ready.isSettled && this.daemon.swarm.local().localNodeState !== 'pending'
		);
	}

	/** The daemon's configuration, or undefined if it isn't running. */
	get config(): DaemonConfig | undefined {
		return this.daemon?.context.config;
	}

	/** The swarm node, or undefined if the daemon isn't running. */
	get swarm(): Swarm | undefined {
		return this.daemon?.swarm;
	}

	get networks(): Networks | undefined {
		return this.daemon?.networks;
	}

	get backend(): Backend | undefined {
		return this.daemon?.api().backend;
	}

	/**
	 * Starts the daemon, which restores its containers and then rejoins its swarm.
	 * @param command dockerd's command line, if it differs from the default
	 * @param era the installed Docker version
	 * @returns the error message if the daemon can't start
	 */
	start(command?: DaemonCommand, era = this.options.era): string | undefined {
		if (this.daemon) return undefined;
		this.command = command;
		let config: DaemonConfig;
		try {
			config = this.readConfig(era);
			if (config.swarmError !== undefined && this.options.isInSwarm?.())
				// Match the fatal log line of Docker 20.10.
				throw new DaemonConfigError(
					`time="${this.options.sim.timestamp()}" level=fatal msg="Error starting cluster component: ${config.swarmError}"`
				);
		} catch (error) {
			if (error instanceof DaemonConfigError) return error.message;
			throw error;
		}
		for (const key of config.ignoredKeys) this.options.sim.notes.ignored(`the setting ${key} in daemon.json`);
		this.kernelScope.end();
		this.kernelScope = this.options.scope.child('kernel');
		const daemon = this.createDaemon(config, era);
		this.daemon = daemon;
		this.restore(daemon);
		return undefined;
	}

	/**
	 * Reloads daemon.json, as on SIGHUP. Source: dockerd's reference, "Configuration reload behavior".
	 * @returns the error message if the file is invalid
	 */
	reload(): string | undefined {
		const { config, era, host, registryClient, sim } = this.daemon!.context;
		try {
			const { debug, labels, liveRestore, insecureRegistries, registryMirrors, ignoredKeys, swarmError } =
				this.readConfig(era);
			// Of the settings that conflict with swarm mode, only live restore can be reloaded.
			if (liveRestore !== config.liveRestore) Object.assign(config, { swarmError });
			Object.assign(config, { debug, labels, liveRestore, insecureRegistries, registryMirrors });
			Object.assign(registryClient, { insecure: insecureRegistries });
			host.onDescriptionChange?.();
			for (const key of ignoredKeys) sim.notes.ignored(`the setting ${key} in daemon.json`);
			return undefined;
		} catch (error) {
			if (error instanceof DaemonConfigError) return error.message;
			throw error;
		}
	}

	private restore(daemon: Daemon): void {
		// Containers marked 'lost' only count as running until the next daemon start, which is now.
		for (const record of daemon.containers.all()) if (record.leftBehind) record.leftBehind = 'stopped';
		const hasLeftovers = daemon.containers
			.all()
			.some((record) => isRunning(record) || record.hostConfig.RestartPolicy?.Name);
		if (!hasLeftovers) {
			daemon.swarm.start();
			daemon.ready.resolve(true);
			return;
		}
		const restore = function* (): Process {
			yield* restoreContainers(daemon.containers);
			daemon.swarm.start();
			daemon.ready.resolve(true);
			return 0;
		};
		daemon.context.scope.spawn(restore(), { name: 'restore containers' });
	}

	/** @throws DaemonConfigError */
	private readConfig(era: Era): DaemonConfig {
		const { files, labels = [], tcpPort } = this.options;
		const path = this.command?.flags.get('config-file')?.at(-1) ?? CONFIG_FILE;
		const text = files.exists(path) ? files.read(path) : undefined;
		// Use the default flags from docker.service.
		const hosts = ['fd://', ...(tcpPort === undefined ? [] : [`tcp://0.0.0.0:${tcpPort}`])];
		const flags = new Map([
			['host', hosts],
			['containerd', ['/run/containerd/containerd.sock']],
			...(labels.length > 0 ? [['label', labels] as const] : [])
		]);
		return daemonConfig(text, this.command?.flags ?? flags, era, this.command?.settings);
	}

	/**
	 * Shuts down like `systemctl stop docker`, without notifying the managers. Stops all containers and removes task
	 * containers, so their tasks later fail with `No such container`.
	 */
	*stop(): Process<void> {
		const { daemon } = this;
		if (!daemon) return;
		// Like dockerd, close the API first. Source: moby cmd/dockerd/daemon.go.
		daemon.tcp.end();
		daemon.isShuttingDown = true;
		const { sim, where } = daemon.context;
		sim.trace.logDaemonEvent({ what: 'stopping', where });
		daemon.swarm.stop();
		yield* stopContainers(daemon.containers);
		for (const record of daemon.containers.all()) if (taskOf(record) !== '') daemon.containers.discard(record);
		daemon.gossip.clear();
		yield* sleep(Math.round(daemon.context.rng.between(...SHUTDOWN_MS)));
		if (this.daemon !== daemon) return;
		sim.trace.logDaemonEvent({ what: 'stopped', where });
		this.daemon = undefined;
		this.kernelScope.end();
		daemon.context.scope.end();
	}

	/** Kills only the daemon, as with SIGKILL. Containers, IPVS rules and published ports keep working. */
	kill(): void {
		const { daemon } = this;
		if (!daemon) return;
		this.daemon = undefined;
		daemon.swarm.stop();
		daemon.context.scope.end();
	}

	/** Adds an image as if it had been pulled before the simulation began. The daemon must be running. */
	preload(image: string): void {
		this.daemon?.images.preload(image);
	}

	/**
	 * Sends SIGKILL to a task's container.
	 * @param term the task's name ('web.2', 'web.2.<id>') or ID
	 * @returns false if no running task matches
	 */
	killTask(term: string): boolean {
		const record = this.daemon?.containers.all().find((candidate) => {
			const isTask = taskOf(candidate) !== '';
			return (
				isTask &&
				candidate.status === 'running' &&
				(candidate.name === term || candidate.name.startsWith(`${term}.`) || taskOf(candidate).startsWith(term))
			);
		});
		if (!record) return false;
		this.runtime.instances.get(record.id)?.kill('SIGKILL');
		return true;
	}

	private *handleRequest(request: ApiRequest): Process<ApiResponse> {
		const { daemon } = this;
		if (!daemon || daemon.isShuttingDown || !daemon.context.config.hosts.some((host) => DEFAULT_SOCKET.test(host)))
			return { status: 0, headers: {} };
		yield* daemon.ready.wait();
		return yield* daemon.handler(request);
	}

	private createDaemon(config: DaemonConfig, era: Era): Daemon {
		const { sim, scope: machineScope, net, host, files, registry, disk, commands, nextRequest } = this.options;
		const { hasIpvs = true, hostLog = NO_LOG, standInStartMs = 0 } = this.options;
		const rng = this.options.rng.fork(`run ${++this.runs} at ${sim.now}`);
		const scope = machineScope.child('dockerd');
		const id = daemonId(files, era, rng);
		const events = new Events(sim);
		const context: EngineContext = {
			sim,
			scope,
			machineScope,
			net,
			host,
			files,
			where: host.name,
			era,
			rng,
			events,
			standInStartMs,
			registry,
			registryClient: {
				machine: host.name,
				address: host.address,
				nameServer: () => nameServerOf(files) ?? '127.0.0.1',
				insecure: config.insecureRegistries,
				trusts: (domain) => files.exists(`/etc/docker/certs.d/${domain}/ca.crt`)
			},
			config,
			hostLog,
			hasIpvs,
			commands,
			nextRequest
		};
		const images = new Images(context, disk);
		const networks = new Networks(context, disk);
		const volumes = new Volumes(context, disk);
		const published = new PublishedPorts(context);
		const containers = new Containers(context, disk, this.runtime, images, networks, volumes, published);
		images.usedBy = (imageId) => containers.imageUsers(imageId);
		volumes.usedBy = (name) => containers.volumeUsers(name);
		networks.containers = containers;
		const gossip = new Gossip(sim, scope, net, host);
		const routing = new Routing(context, networks, containers, gossip);
		containers.routesOf = (record) => routing.of(record);
		networks.peersOf = (networkId) => routing.peersOf(networkId);
		networks.servicesOf = (networkId) => routing.servicesOf(networkId);
		const ingress = new Ingress(context, this.kernelScope, gossip, published, networks);
		gossip.onChange = () => ingress.update();
		published.onChange = () => ingress.update();
		const executor = new EngineExecutor(context, containers, networks, gossip);
		const onStoreChange: StoreListener = (changes) => {
			// Don't emit events while a starting manager replays its Raft log.
			if (swarm.local().controlAvailable) emitClusterEvents(events, changes);
		};
		const swarm = withEngineHooks(this.options.createSwarm({ executor, scope, onStoreChange }), executor, config);
		executor.attachments = new Attachments(executor, () => swarm.attachments());
		containers.attacher = executor.attachments;
		host.onRefused = (port, client) => this.traceRefusal(context, executor, port, client);
		let made: DaemonApi | undefined;
		const parts = { containers, images, networks, volumes, swarm };
		const api = (): DaemonApi => (made ??= daemonApi.loaded.createDaemonApi(context, id, parts));
		const handler: ApiHandler = function* (request) {
			yield* daemonApi.load();
			return yield* api().handler(request);
		};
		const tcp = scope.child('tcp');
		for (const address of new Set(config.hosts)) {
			if (DEFAULT_SOCKET.test(address)) this.openSocket(tcp);
			else if (!this.openPort(address, tcp, handler)) sim.notes.ignored(`dockerd's address ${address}`);
		}
		return {
			context,
			containers,
			images,
			networks,
			gossip,
			executor,
			swarm,
			handler,
			api,
			tcp,
			ready: new Deferred<true>(),
			isShuttingDown: false
		};
	}

	/** Serves the API on a `tcp://` address. Returns false if the address isn't local or the port is unavailable. */
	private openPort(address: string, scope: Scope, handler: ApiHandler): boolean {
		const { host } = this.options;
		const [, name = '?', port = 2375] = /^(?:tcp:\/\/)?([^:/]*)(?::(\d+))?$/.exec(address) ?? [];
		const bound = name.replace(/^(localhost)?$/, '127.0.0.1');
		const key = `tcp/${Number(port)}`;
		const isOwn = ['0.0.0.0', '127.0.0.1', host.address, host.publicAddress].includes(bound);
		if (!isOwn || Number(port) > 65535 || host.isListening(key)) return false;
		serveTcp(host, Number(port), scope, () => handler);
		if (bound !== '0.0.0.0') host.listeners.get(host.socketKey(key))!.boundTo = bound;
		return true;
	}

	/** Creates /var/run/docker.sock for containers and curl. The host's docker CLI calls `handler` directly instead. */
	private openSocket(scope: Scope): void {
		const { files } = this.options;
		try {
			files.mkdir('/var/run', { parents: true });
			serveSocket(files, '/var/run/docker.sock', scope, this.handler);
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
		}
	}

	/** Traces a connection that a swarm node refused because nothing listens on the port. */
	private traceRefusal(context: EngineContext, executor: EngineExecutor, key: string, client: string): void {
		const port = /^tcp\/(\d+)$/.exec(key)?.[1];
		if (port === undefined || executor.assignment.nodeId === '' || context.scope.isEnded) return;
		const { sim, scope, host, nextRequest } = context;
		const at = { client, machine: host.name, address: host.address, port: Number(port), isCheck: false };
		new RequestFlow(sim, scope, nextRequest, at).fail('refused');
	}
}

/**
 * Wraps a swarm node so that init and join check the daemon's settings, and leave removes the swarm's containers and
 * networks.
 */
function withEngineHooks(swarm: Swarm, executor: EngineExecutor, config: DaemonConfig): Swarm {
	const refuseSettings = (): void => {
		if (config.swarmError !== undefined) throw new ApiError('system', config.swarmError);
	};
	return {
		local: () => swarm.local(),
		info: () => swarm.info(),
		*init(request) {
			refuseSettings();
			return yield* swarm.init(request);
		},
		*join(request) {
			refuseSettings();
			return yield* swarm.join(request);
		},
		*leave(force) {
			yield* swarm.leave(force);
			executor.leaveSwarm();
		},
		unlock: (key) => swarm.unlock(key),
		unlockKey: () => swarm.unlockKey(),
		control: () => swarm.control(),
		localStore: () => swarm.localStore(),
		attachments: () => swarm.attachments(),
		start: () => swarm.start(),
		stop: () => swarm.stop()
	};
}
