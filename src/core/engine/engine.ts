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
import { tellClusterEvents } from './cluster/events.ts';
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
import { daemonApi } from './daemon/late.ts';
import { daemonId } from './daemon/id.ts';
import { PublishedPorts } from './networks/published-ports.ts';
import type { Registry } from './registry/registry.ts';
import { RequestFlow } from './networks/request-flow.ts';
import { Routing } from './networks/routing.ts';
import { MachineMemory } from './runtime/memory.ts';
import { Runtime } from './runtime/runtime.ts';
import { createVolumeDisk, Volumes, type VolumeDisk } from './volumes/volumes.ts';
import { restoreContainers, stopContainers } from './containers/restore.ts';

/** /var/lib/docker: images, stopped and running containers, volumes, networks. Outlives daemon and power. */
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
	/** The machine's: ends with its power. A machine that is switched on again gets a new engine with the old disk. */
	readonly scope: Scope;
	readonly net: Net;
	readonly host: Host;
	/** The machine's own disk, for bind mounts. */
	readonly files: Files;
	readonly era: Era;
	readonly rng: Rng;
	readonly registry: Registry;
	/** `dockerd --label` */
	readonly labels?: readonly string[];
	/** Whether the disk says that the machine belongs to a swarm. */
	readonly isInSwarm?: () => boolean;
	/** Where the daemon's own lines go, and those of containers whose log driver is syslog or journald. */
	readonly hostLog?: HostLog;
	/** Whether the kernel has ip_vs; it has unless told otherwise. */
	readonly hasIpvs?: boolean;
	/** `dockerd -H tcp://0.0.0.0:PORT`, besides its socket. */
	readonly tcpPort?: number;
	readonly disk: EngineDisk;
	/** sh, ls, cat … for containers whose image has them. */
	readonly commands: CommandTable;
	/** The next number of a request to a published port, counted in the whole world from 1. */
	readonly nextRequest: () => number;
	/** Called at each start of the daemon. */
	readonly createSwarm: (parts: {
		executor: Executor;
		/** The daemon's. */
		scope: Scope;
		/** Told of what this machine's manager applies to its store. */
		onStoreChange: StoreListener;
	}) => Swarm;
}

/** Stopping takes so long besides the containers' own time. Measured: about 2 s in all from SIGTERM to the end. */
const SHUTDOWN_MS: readonly [number, number] = [1_400, 1_800];

const USUAL_SOCKET = /^(fd:|unix:\/\/((\/var)?\/run\/docker\.sock)?$)/;

const NO_LOG: HostLog = { write: () => {}, kernel: () => {} };

/** One run of the daemon. */
interface Daemon {
	readonly context: EngineContext;
	readonly containers: Containers;
	readonly images: Images;
	readonly networks: Networks;
	readonly gossip: Gossip;
	readonly executor: EngineExecutor;
	readonly swarm: Swarm;
	readonly handler: ApiHandler;
	/** What's behind it, made for the first request. */
	readonly api: () => DaemonApi;
	/** Whoever is connected from elsewhere, or from a container. */
	readonly tcp: Scope;
	/** What the last run left is taken care of. */
	readonly ready: Deferred<true>;
	/** Told to stop: nobody new is let in. */
	isEnding: boolean;
}

/**
 * Docker on one machine: the daemon, which comes and goes, and what outlives it (containers in memory, all else on the
 * disk).
 */
export class Engine {
	/** What a command line sees: nobody listens while the daemon is down. */
	readonly handler: ApiHandler;
	readonly runtime: Runtime;
	private kernelScope: Scope;
	private daemon: Daemon | undefined;
	private runs = 0;
	/** Of the last start. */
	private command: DaemonCommand | undefined;

	constructor(private readonly options: EngineOptions) {
		const { sim, scope, net, host, commands, rng } = options;
		const memory = new MachineMemory(options.era.hardware.memoryBytes);
		this.runtime = new Runtime(sim, scope, net, host, commands, rng.fork(`containers at ${sim.now}`), memory);
		this.kernelScope = scope.child('kernel');
		this.handler = (request) => this.answer(request);
	}

	get isUp(): boolean {
		return this.daemon !== undefined;
	}

	/** What a dead daemon left is put in order, and the node is back in its swarm or waits for its key. */
	get isReady(): boolean {
		return (
			this.daemon !== undefined && this.daemon.ready.isSettled && this.daemon.swarm.local().localNodeState !== 'pending'
		);
	}

	/** What the running daemon was set up with. */
	get config(): DaemonConfig | undefined {
		return this.daemon?.context.config;
	}

	/** Of the running daemon. */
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
	 * The daemon starts: ends or records what a dead one left, then takes up its place in the swarm.
	 * @param command unless it's the usual one
	 * @param era the version that's installed now
	 * @returns the line with which it ends when it cannot start
	 */
	start(command?: DaemonCommand, era = this.options.era): string | undefined {
		if (this.daemon) return undefined;
		this.command = command;
		let config: DaemonConfig;
		try {
			config = this.readConfig(era);
			if (config.swarmFault !== undefined && this.options.isInSwarm?.())
				// The words of 20.10, in the form of the daemon's own log.
				throw new DaemonConfigError(
					`time="${this.options.sim.timestamp()}" level=fatal msg="Error starting cluster component: ${config.swarmFault}"`
				);
		} catch (error) {
			if (error instanceof DaemonConfigError) return error.message;
			throw error;
		}
		for (const key of config.unread) this.options.sim.notes.ignored(`the setting ${key} in daemon.json`);
		this.kernelScope.end();
		this.kernelScope = this.options.scope.child('kernel');
		const daemon = this.compose(config, era);
		this.daemon = daemon;
		this.takeUp(daemon);
		return undefined;
	}

	/** SIGHUP. Source: dockerd's reference, "Configuration reload behavior". @returns what's wrong with the file */
	reload(): string | undefined {
		const { config, era, host, registryClient, sim } = this.daemon!.context;
		try {
			const { debug, labels, liveRestore, insecureRegistries, registryMirrors, unread } = this.readConfig(era);
			Object.assign(config, { debug, labels, liveRestore, insecureRegistries, registryMirrors });
			Object.assign(registryClient, { insecure: insecureRegistries });
			host.onDescriptionChange?.();
			for (const key of unread) sim.notes.ignored(`the setting ${key} in daemon.json`);
			return undefined;
		} catch (error) {
			if (error instanceof DaemonConfigError) return error.message;
			throw error;
		}
	}

	private takeUp(daemon: Daemon): void {
		// Read from disk anew, they are counted as what they are.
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
		// As docker.service has it.
		const hosts = ['fd://', ...(tcpPort === undefined ? [] : [`tcp://0.0.0.0:${tcpPort}`])];
		const flags = new Map([
			['host', hosts],
			['containerd', ['/run/containerd/containerd.sock']],
			...(labels.length > 0 ? [['label', labels] as const] : [])
		]);
		return daemonConfig(text, this.command?.flags ?? flags, era, this.command?.settings);
	}

	/**
	 * `systemctl stop docker`: leaves the swarm's work without a word, stops all containers, removes those of tasks.
	 * That's why these tasks fail with `No such container` when the daemon is back.
	 */
	*stop(): Process<void> {
		const { daemon } = this;
		if (!daemon) return;
		// A daemon that is told to stop closes its API first. Source: moby cmd/dockerd/daemon.go.
		daemon.tcp.end();
		daemon.isEnding = true;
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

	/** SIGKILL for the daemon alone: containers, virtual servers and open ports live on, as they were. */
	kill(): void {
		const { daemon } = this;
		if (!daemon) return;
		this.daemon = undefined;
		daemon.swarm.stop();
		daemon.context.scope.end();
	}

	/** Puts an image on the disk, as if it had been pulled before the world began. The daemon must run. */
	preload(image: string): void {
		this.daemon?.images.preload(image);
	}

	/** SIGKILL for the container of a task. @param term its name ('web.2', 'web.2.<id>') or ID. @returns whether there was one */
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
		this.runtime.lives.get(record.id)?.kill('SIGKILL');
		return true;
	}

	private *answer(request: ApiRequest): Process<ApiResponse> {
		const { daemon } = this;
		if (!daemon || daemon.isEnding || !daemon.context.config.hosts.some((host) => USUAL_SOCKET.test(host)))
			return { status: 0, headers: {} };
		yield* daemon.ready.wait();
		return yield* daemon.handler(request);
	}

	private compose(config: DaemonConfig, era: Era): Daemon {
		const { sim, scope: machineScope, net, host, files, registry, disk, commands, nextRequest } = this.options;
		const { hasIpvs = true, hostLog = NO_LOG } = this.options;
		const rng = this.options.rng.fork(`run ${++this.runs} at ${sim.now}`);
		const scope = machineScope.child('dockerd');
		const id = daemonId(files, era, rng);
		const events = new Events(sim, era);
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
		const ingress = new Ingress(context, this.kernelScope, gossip, published, () => networks.ingressAddress());
		gossip.onChange = () => ingress.update();
		published.onChange = () => ingress.update();
		const executor = new EngineExecutor(context, containers, networks, gossip);
		const onStoreChange: StoreListener = (changes) => {
			// A manager that only now takes up its log tells nothing of the past.
			if (swarm.local().controlAvailable) tellClusterEvents(events, changes);
		};
		const swarm = leavingCleanly(this.options.createSwarm({ executor, scope, onStoreChange }), executor, config);
		executor.attachments = new Attachments(executor, () => swarm.attachments());
		containers.attacher = executor.attachments;
		host.onRefused = (port, client) => this.tellRefusal(context, executor, port, client);
		let made: DaemonApi | undefined;
		const parts = { containers, images, networks, volumes, swarm };
		const api = (): DaemonApi => (made ??= daemonApi.loaded.createDaemonApi(context, id, parts));
		const handler: ApiHandler = function* (request) {
			yield* daemonApi.load();
			return yield* api().handler(request);
		};
		const tcp = scope.child('tcp');
		for (const address of new Set(config.hosts)) {
			if (USUAL_SOCKET.test(address)) this.openSocket(tcp);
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
			isEnding: false
		};
	}

	/** `dockerd -H tcp://…`. @returns whether that's a free port on one of the machine's addresses */
	private openPort(address: string, scope: Scope, handler: ApiHandler): boolean {
		const { host } = this.options;
		const [, name = '?', port = 2375] = /^(?:tcp:\/\/)?([^:/]*)(?::(\d+))?$/.exec(address) ?? [];
		const bound = name.replace(/^(localhost)?$/, '127.0.0.1');
		const key = `tcp/${Number(port)}`;
		const isOwn = ['0.0.0.0', '127.0.0.1', host.address, host.publicAddress].includes(bound);
		if (!isOwn || Number(port) > 65535 || host.isListening(key)) return false;
		serveTcp(host, Number(port), scope, () => handler);
		if (bound !== '0.0.0.0') host.listeners.get(key)!.boundTo = bound;
		return true;
	}

	/** For containers and curl. The machine's own client doesn't depend on the file. */
	private openSocket(scope: Scope): void {
		const { files } = this.options;
		try {
			files.mkdir('/var/run', { parents: true });
			serveSocket(files, '/var/run/docker.sock', scope, this.handler);
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
		}
	}

	/** A client of the mesh asked for a port that nothing publishes. */
	private tellRefusal(context: EngineContext, executor: EngineExecutor, key: string, client: string): void {
		const port = /^tcp\/(\d+)$/.exec(key)?.[1];
		if (port === undefined || executor.assignment.nodeId === '' || context.scope.isEnded) return;
		const { sim, scope, host, nextRequest } = context;
		const at = { client, machine: host.name, address: host.address, port: Number(port), isCheck: false };
		new RequestFlow(sim, scope, nextRequest, at).fail('refused');
	}
}

/** Leaving a swarm takes its containers and networks from the machine. */
function leavingCleanly(swarm: Swarm, executor: EngineExecutor, config: DaemonConfig): Swarm {
	const refuseSettings = (): void => {
		if (config.swarmFault !== undefined) throw new ApiError('system', config.swarmFault);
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
		attachments: () => swarm.attachments(),
		start: () => swarm.start(),
		stop: () => swarm.stop()
	};
}
