import { ERAS } from '../../core/era/eras.ts';
import type { ContainerSummary } from '../../core/api/wire/container.ts';
import type { Network } from '../../core/api/wire/network.ts';
import type { Node } from '../../core/api/wire/node.ts';
import type { EventMessage, SystemInfo } from '../../core/api/wire/system.ts';
import type { Observer } from '../../core/sim/observer.ts';
import { Sim } from '../../core/sim/sim.ts';
import type { Health, TraceEvent } from '../../core/trace-events.ts';
import { ClusterView, type SeenEvent } from '../../core/view/cluster.ts';
import { InputError } from '../../site/input-error.ts';
import { parseAddress } from './address.ts';
import type { Endpoint } from './endpoint.ts';
import { ApiError, EngineClient, ProxyError } from './engine-client.ts';
import { ChangeEmitter } from './change-emitter.ts';
import { EnginePoller } from './engine-poller.ts';
import { RequestTracer } from './requests.ts';
import {
	runLine,
	shellAt,
	type ShellResult,
	type LineControl,
	type ShellFor,
	type ShellMemory,
	type ShellProgram
} from './shell.ts';
import { Summaries, type SwarmObjects } from './summaries.ts';

/** A machine whose Docker engine we're connected to. */
export interface RealMachine {
	readonly name: string;
	/** The engine's address, in the format of `docker -H`. */
	readonly host: string;
	/** True if the machine's commands run on this computer, and only `docker` reaches the machine. */
	readonly isShellLocal: boolean;
}

/** A real swarm, exposed through the same trace events and view as a simulated swarm. */
export interface RealSwarm {
	readonly machines: readonly RealMachine[];
	/** A `Sim` whose clock follows real time, and whose trace receives the swarm's events. Used by `LessonRunner`. */
	readonly sim: Sim;
	/** The swarm's last known state, for diagrams and lesson goals. */
	readonly view: ClusterView;
	/**
	 * API requests that are currently refused, leaving the view incomplete. Example: 'mgr1: GET /secrets (403
	 * Forbidden)'.
	 */
	readonly gaps: readonly string[];
	/** See `ConnectOptions.slowness`. */
	readonly slowness: number;
	/** Subscribes to trace events. Returns a function that unsubscribes. */
	listen(listener: (event: SeenEvent) => void): () => void;
	/** Runs a command line in a shell on the machine, and records it in the trace. */
	run(machine: string, line: string, options?: RunOptions): Promise<ShellResult>;
	/** Returns the argv and environment that run a bash script on the machine, for callers that spawn their own shell. */
	shell(machine: string, script: string): ReturnType<ShellFor>;
	/** Records the start of a command line in the caller's own shell. Call the returned function with its exit code. */
	commandStarted(machine: string, line: string): (code: number) => void;
	/** Records that the caller's own shell has started a program. */
	programStarted(machine: string, program: ShellProgram): void;
	/** Polls all engines now, without waiting for the next scheduled poll. */
	poll(): Promise<void>;
	/** Emits an event that the API can't report, such as a fault that we caused. */
	emit(event: TraceEvent): void;
	/**
	 * Sends an API request to the machine's engine, and returns the response body.
	 * @throws ApiError
	 */
	request(machine: string, method: 'GET' | 'POST' | 'DELETE', path: string, body?: unknown): Promise<string>;
	/** Returns the machine's real hostname, which may differ from its name in Swarmlab. */
	hostname(machine: string): string;
	/** Closes all connections. */
	close(): void;
}

export interface RunOptions {
	/** Lines of input for the command. The line `^C` interrupts it. */
	typed?: readonly string[];
	/** Pass the same object to several calls to preserve the working directory and variables between them. */
	memory?: ShellMemory;
	/** The command is stopped after this time (default: ten minutes). */
	timeoutMs?: number;
	/** Receives a handle for sending input and signals to the running program. An alternative to `typed`. */
	onStart?: (control: LineControl) => void;
	/** Called with each chunk of output. */
	onOutput?: (text: string) => void;
}

export interface ConnectOptions {
	/**
	 * Overrides how shells are started. The default is ssh, or a local shell whose docker client points at the engine.
	 */
	shell?: ShellFor;
	/** Polling interval (default: one second). */
	everyMs?: number;
	/** The factor by which the polling interval and the time limits grow, for slow machines (default: 1). */
	slowness?: number;
	/** The machines whose engines needn't respond yet, because Docker is only installed later. */
	notInstalled?: readonly string[];
}

/** A socket can be forwarded or lead into a virtual machine, so only ssh gives a shell that's known to be on the engine's machine. */
export const isShellLocal = ({ host }: Endpoint, { shell }: ConnectOptions): boolean =>
	!shell && parseAddress(host).scheme !== 'ssh';

const PING_MS = 3000;
/** Timeout of the ping that detects a daemon restart. A restart always takes longer than this. */
const RESTART_MS = 500;
/** Request timeout. A manager can take 20 seconds to report that there's no leader. */
const REQUEST_TIMEOUT_MS = 25_000;
const COMMAND_MS = 600_000;

/**
 * Connects to Docker engines, and starts watching their swarm. Watching is read-only.
 * @throws InputError if an engine is unreachable, or two machines have the same name
 */
export async function connect(endpoints: readonly Endpoint[], options: ConnectOptions = {}): Promise<RealSwarm> {
	const found = await Promise.all(
		endpoints.map(async (endpoint) => {
			const client = new EngineClient(endpoint);
			try {
				const info = await client.get('/info', REQUEST_TIMEOUT_MS);
				return { client, endpoint, info, name: endpoint.name || info.Name };
			} catch (error) {
				const { name } = endpoint;
				if (options.notInstalled?.includes(name)) return { client, endpoint, info: undefined, name };
				client.close();
				return new InputError(`can't reach the Docker engine at ${endpoint.host}: ${(error as Error).message}`);
			}
		})
	);
	const engines = found.flatMap((one) => (one instanceof InputError ? [] : [one]));
	const twice = engines.find(({ name }, i) => engines.findIndex((one) => one.name === name) !== i);
	const problem =
		found.find((one) => one instanceof InputError) ??
		(twice &&
			new InputError(`two machines are called ${twice.name}. Give them names: other-name=${twice.endpoint.host}`));
	if (problem) {
		for (const { client } of engines) client.close();
		throw problem;
	}
	const swarm = new Connection(
		engines.map((one) => ({
			...one,
			isUp: true,
			isManager: false,
			poller: new EnginePoller(one.client, REQUEST_TIMEOUT_MS),
			polling: undefined,
			stop: () => {}
		})),
		options
	);
	await swarm.poll();
	return swarm;
}

interface Engine {
	readonly name: string;
	/** The engine's /info response from when we connected, if it was installed then. */
	readonly info: SystemInfo | undefined;
	readonly endpoint: Endpoint;
	readonly client: EngineClient;
	isUp: boolean;
	isManager: boolean;
	readonly poller: EnginePoller;
	polling: Promise<void> | undefined;
	/** Closes the engine's event stream. */
	stop(): void;
}

class Connection implements RealSwarm {
	readonly sim = new Sim('real', Date.now());
	readonly view = new ClusterView();
	readonly machines: readonly RealMachine[];
	private readonly facts = new ChangeEmitter(this.sim);
	private readonly summaries = new Summaries(this.sim.epochMs, (id, hostname) => this.machineOf(id, hostname));
	private readonly requests = new RequestTracer(this.sim, this.view);
	private readonly nodeNames = new Map<string, string>();
	private readonly serviceIds = new Map<string, string>();
	/** Exit callbacks of the running `docker exec` processes, by exec ID. */
	private readonly execs = new Map<string, (code: number) => void>();
	/** The container ports already reported to the current observer. */
	private reported: { by: Observer | undefined; ports: Set<string> } = { by: undefined, ports: new Set() };
	private commands = 0;
	private timer: NodeJS.Timeout | undefined;
	private polling: Promise<void> | undefined;
	private isClosed = false;

	constructor(
		private readonly engines: readonly Engine[],
		private readonly options: ConnectOptions
	) {
		this.machines = engines.map(({ name, endpoint }) => ({
			name,
			host: endpoint.host,
			isShellLocal: isShellLocal(endpoint, options)
		}));
		this.sim.trace.listen((event) => this.view.apply(event));
		// Announce the machines in the given order, which determines their position in diagrams.
		for (const engine of engines)
			if (engine.info) this.emitEngine(engine, engine.info);
			else this.emitDown(engine);
		for (const engine of engines) this.follow(engine);
		this.schedulePoll();
	}

	get slowness(): number {
		return this.options.slowness ?? 1;
	}

	get gaps(): string[] {
		const reachable = this.engines.filter(({ isUp }) => isUp);
		return reachable.flatMap(({ name, poller }) =>
			[...poller.gaps.values()].sort().map((request) => `${name}: ${request}`)
		);
	}

	listen(listener: (event: SeenEvent) => void): () => void {
		return this.sim.trace.listen(listener);
	}

	emit(event: TraceEvent): void {
		this.atRealTime(() => this.sim.trace.emit(event));
	}

	request(machine: string, method: 'GET' | 'POST' | 'DELETE', path: string, body?: unknown): Promise<string> {
		return this.engine(machine).client.text(method, path, body, COMMAND_MS);
	}

	hostname(machine: string): string {
		return this.engine(machine).info?.Name ?? machine;
	}

	async run(machine: string, line: string, options: RunOptions = {}): Promise<ShellResult> {
		const engine = this.engine(machine);
		// Docker may be back since the last poll, and goals compare that time with the command's.
		if (!engine.isUp) await this.pollEngine(engine);
		const end = this.commandStarted(machine, line);
		const ended = await runLine(machine, line, (name, script) => this.shell(name, script), {
			timeoutMs: COMMAND_MS * this.slowness,
			...options,
			onProgram: (program) => this.programStarted(machine, program)
		});
		end(ended.code);
		return ended;
	}

	shell(machine: string, script: string): ReturnType<ShellFor> {
		return this.options.shell?.(machine, script) ?? shellAt(this.engine(machine).endpoint, script);
	}

	commandStarted(machine: string, line: string): (code: number) => void {
		const id = ++this.commands;
		this.emit({ type: 'command', where: machine, id, line });
		const { now } = this.sim;
		return (code) => this.emit({ type: 'command.end', where: machine, id, line, code, ms: this.sim.now - now });
	}

	programStarted(machine: string, program: ShellProgram): void {
		this.atRealTime(() => {
			const end = this.sim.observer?.started({ machine, container: '', argv: program.argv, cwd: program.cwd });
			void program.ended.then(({ code }) => this.atRealTime(() => end?.(code)));
			this.requests.sent(machine, program, (run) => this.atRealTime(run));
		});
	}

	async poll(): Promise<void> {
		// Wait for any poll in progress and then start a new one, because the old poll may miss recent changes.
		await this.polling;
		this.polling ??= this.pollAll().finally(() => (this.polling = undefined));
		await this.polling;
	}

	close(): void {
		this.isClosed = true;
		clearTimeout(this.timer);
		for (const { client, stop } of this.engines) {
			stop();
			client.close();
		}
	}

	private engine(machine: string): Engine {
		const engine = this.engines.find(({ name }) => name === machine);
		if (engine) return engine;
		const names = this.engines.map(({ name }) => name).join(', ');
		throw new InputError(`there's no connection to a machine called ${machine}. Connected machines: ${names}`);
	}

	/** Advances the virtual clock to the real time, calls `run`, and processes any work that it triggers. */
	private atRealTime(run: () => void): void {
		const { sim, view } = this;
		sim.runUntil(Math.max(sim.now, Date.now() - sim.epochMs));
		view.now = sim.now;
		sim.trace.cause = 0;
		run();
		sim.runUntil(sim.now);
	}

	private schedulePoll(): void {
		clearTimeout(this.timer);
		if (this.isClosed) return;
		this.timer = setTimeout(
			() => void this.poll().finally(() => this.schedulePoll()),
			(this.options.everyMs ?? 1000) * this.slowness
		);
	}

	private async pollAll(): Promise<void> {
		await Promise.all(this.engines.map((engine) => this.pollEngine(engine)));
		await this.pollSwarm();
		this.atRealTime(() => this.reportListening());
	}

	/** Polls one engine, waiting at most `PING_MS` so that a slow engine doesn't delay the others. */
	private async pollEngine(engine: Engine): Promise<void> {
		engine.polling ??= this.queryEngine(engine).finally(() => (engine.polling = undefined));
		await Promise.race([engine.polling, new Promise((resolve) => setTimeout(resolve, PING_MS * this.slowness))]);
	}

	private async queryEngine(engine: Engine): Promise<void> {
		const { client, name, poller } = engine;
		try {
			await poller.unlessRefused('/_ping', client.text('GET', '/_ping', undefined, PING_MS * this.slowness));
			const [info, containers] = await Promise.all([
				poller.unlessRefused('/info', client.get('/info', REQUEST_TIMEOUT_MS)),
				poller.getOrLast('/containers/json?all=1')
			]);
			if (!info) return;
			const isActive = info.Swarm.LocalNodeState === 'active';
			const ingress = isActive && (await this.ingressOf(engine));
			if (this.isClosed) return;
			this.atRealTime(() => {
				engine.isUp = true;
				this.emitEngine(engine, info);
				this.emitContainers(name, containers);
				this.emitPorts(name, containers, ingress || undefined);
			});
		} catch (error) {
			if (!this.isClosed && !(error instanceof ApiError)) this.atRealTime(() => this.emitDown(engine));
		}
	}

	private emitDown(engine: Engine): void {
		const { name } = engine;
		const { address = '', logDriver = '', era = '', power = 'on' } = this.view.machines.get(name) ?? {};
		engine.isUp = false;
		this.facts.machine(name, { address, power, paused: false, daemon: 'down', logDriver, era });
	}

	/** Returns the engine's view of the ingress network, or undefined if it isn't available. */
	private async ingressOf({ client }: Engine): Promise<Network | undefined> {
		try {
			return await client.get('/networks/ingress?verbose=true', REQUEST_TIMEOUT_MS);
		} catch (error) {
			if (error instanceof ApiError || error instanceof ProxyError) return undefined;
			throw error;
		}
	}

	private emitEngine(engine: Engine, info: SystemInfo): void {
		const { name } = engine;
		const { NodeID, NodeAddr, LocalNodeState, ControlAvailable } = info.Swarm;
		const address = NodeAddr || this.view.machines.get(name)?.address || addressIn(engine.endpoint.host);
		this.facts.machine(name, {
			address,
			power: 'on',
			paused: false,
			daemon: 'up',
			logDriver: info.LoggingDriver,
			era: eraName(info.ServerVersion)
		});
		this.facts.membership(name, { state: LocalNodeState, nodeId: NodeID, manager: ControlAvailable });
		// Forget a demoted manager's refused requests, because we no longer send it swarm requests.
		if (engine.isManager && !ControlAvailable) engine.poller.gaps.clear();
		engine.isManager = ControlAvailable;
		if (NodeID) this.nodeNames.set(NodeID, name);
	}

	private emitContainers(machine: string, containers: readonly ContainerSummary[]): void {
		const states = { restarting: 'exited', removing: 'exited', dead: 'exited' } as const;
		this.facts.containersOf(
			machine,
			containers.map(({ Id, Names, Image, State, Status, Labels }) => ({
				id: Id,
				name: (Names[0] ?? '').replace('/', ''),
				image: Image,
				state: State in states ? states[State as keyof typeof states] : (State as 'running'),
				exitCode: Number(/^Exited \((\d+)\)/.exec(Status)?.[1] ?? 0),
				taskId: Labels['com.docker.swarm.task.id'] ?? ''
			}))
		);
		for (const { Id, Names, Status, Labels } of containers) {
			const status = /\((?:health: )?(starting|healthy|unhealthy)\)/.exec(Status)?.[1] as Health | undefined;
			const name = (Names[0] ?? '').replace('/', '');
			if (status)
				this.facts.health(machine, { id: Id, name, taskId: Labels['com.docker.swarm.task.id'] ?? '', status });
		}
	}

	private emitPorts(machine: string, containers: readonly ContainerSummary[], ingress: Network | undefined): void {
		type Port = Parameters<ChangeEmitter['ports']>[1][number];
		const ports: Port[] = [];
		for (const [service, { Ports, Tasks }] of Object.entries(ingress?.Services ?? {})) {
			const serviceId = this.serviceIds.get(service) ?? '';
			const published = Ports.flatMap((text) => /Publish: (\d+)/.exec(text)?.[1] ?? []).map(Number);
			for (const port of published) ports.push({ port, protocol: 'tcp', service, serviceId, mode: 'ingress' });
			if (published.length > 0 && serviceId !== '')
				this.facts.backends(machine, {
					service,
					serviceId,
					port: published[0]!,
					tasks: Tasks.map(({ Name }) => Name.replace(/^.*\./m, '')).sort()
				});
		}
		for (const { Ports, Labels } of containers) {
			const serviceId = Labels['com.docker.swarm.service.id'];
			const service = Labels['com.docker.swarm.service.name'] ?? '';
			if (serviceId === undefined) continue;
			for (const port of new Set(Ports.flatMap(({ PublicPort }) => PublicPort ?? [])))
				ports.push({ port, protocol: 'tcp', service, serviceId, mode: 'host' });
		}
		this.facts.ports(
			machine,
			ports.sort((a, b) => a.port - b.port || (a.serviceId < b.serviceId ? -1 : 1))
		);
	}

	/**
	 * Reads the swarm's state from the first manager that responds. Tries the leader first, since the others forward
	 * requests to it.
	 */
	private async pollSwarm(): Promise<void> {
		const leader = this.view.leader()?.machine;
		const managers = this.engines.filter(({ isUp, isManager }) => isUp && isManager);
		const leaderless: Engine[] = [];
		for (const manager of managers.sort((a, b) => Number(b.name === leader) - Number(a.name === leader))) {
			try {
				const objects = await this.objectsOf(manager);
				if (this.isClosed) return;
				if (!objects) continue;
				this.atRealTime(() => this.emitSwarm(manager, objects));
				return;
			} catch {
				// An error or timeout means that this manager has no leader. Try the next manager.
				leaderless.push(manager);
			}
		}
		if (!this.isClosed) this.atRealTime(() => leaderless.forEach(({ name }) => this.facts.leaderless(name)));
	}

	/** Fetches all swarm objects, or returns undefined if listing nodes is refused. */
	private async objectsOf({ poller }: Engine): Promise<SwarmObjects | undefined> {
		const nodes = await poller.get('/nodes');
		if (!nodes) return undefined;
		const [swarm, services, tasks, networks, secrets, configs] = await Promise.all([
			poller.getOrLast('/swarm'),
			poller.getOrLast('/services'),
			poller.getOrLast('/tasks'),
			poller.getOrLast('/networks'),
			poller.getOrLast('/secrets'),
			poller.getOrLast('/configs')
		]);
		const isLocked = swarm.Spec.EncryptionConfig?.AutoLockManagers === true;
		const unlockKey = isLocked ? (await poller.getOrLast('/swarm/unlockkey')).UnlockKey : '';
		return { swarm, unlockKey, nodes, services, tasks, networks, secrets, configs };
	}

	private emitSwarm(asked: Engine, objects: SwarmObjects): void {
		const { nodes, services, tasks } = objects;
		const nameOf = ({ ID, Description }: Node): string => this.machineOf(ID, Description.Hostname ?? '');
		for (const { ID, Spec } of services) this.serviceIds.set(Spec.Name, ID);
		for (const node of nodes) if (!this.isConnected(nameOf(node))) this.emitNode(nameOf(node), node, objects);
		this.facts.managers(nodes, nameOf, (name) => this.view.machines.get(name)?.daemon === 'down');
		const leader = nodes.find(({ ManagerStatus }) => ManagerStatus?.Leader);
		const index = Math.max(0, ...[...nodes, ...services, ...tasks].map(({ Version }) => Version.Index));
		this.facts.store(leader ? nameOf(leader) : asked.name, this.summaries.of(objects), index);
	}

	/** Emits the state of a node that we aren't connected to, based on the managers' data. */
	private emitNode(
		name: string,
		{ ID, Status, ManagerStatus, Description }: Node,
		{ services, tasks }: SwarmObjects
	): void {
		if (name === '') return;
		const isDown = Status.State === 'down';
		this.facts.machine(name, {
			address: Status.Addr ?? '',
			power: 'on',
			paused: false,
			daemon: isDown ? 'down' : 'up',
			era: eraName(Description.Engine.EngineVersion ?? '')
		});
		this.facts.membership(name, { state: 'active', nodeId: ID, manager: ManagerStatus !== undefined });
		const own = isDown
			? []
			: tasks.filter(({ NodeID, Status }) => NodeID === ID && Status.ContainerStatus?.ContainerID);
		this.facts.containersOf(
			name,
			own.map(({ ID: taskId, ServiceID, Slot, NodeID, Spec, Status }) => ({
				id: Status.ContainerStatus!.ContainerID,
				name: `${services.find((one) => one.ID === ServiceID)?.Spec.Name ?? ''}.${Slot || NodeID}.${taskId}`,
				image: Spec.ContainerSpec?.Image ?? '',
				state: Status.State === 'running' ? 'running' : 'exited',
				exitCode: Status.ContainerStatus!.ExitCode,
				taskId
			}))
		);
	}

	private isConnected(machine: string): boolean {
		return this.engines.some(({ name }) => name === machine);
	}

	/**
	 * Returns the machine name for a node. Falls back to the hostname, because a machine that rejoined also has old node
	 * IDs.
	 */
	private machineOf(nodeId: string, hostname: string): string {
		return this.nodeNames.get(nodeId) ?? this.engines.find((one) => one.info?.Name === hostname)?.name ?? hostname;
	}

	/** Reports every running task as listening on its ports, because the API doesn't expose whether it really is. */
	private reportListening(): void {
		const { observer } = this.sim;
		const store = this.view.bestStore();
		if (!observer || !store) return;
		if (this.reported.by !== observer) this.reported = { by: observer, ports: new Set() };
		for (const { state, containerId, serviceId } of store.tasks.values())
			for (const { target } of store.services.get(serviceId)?.ports ?? []) {
				const port = `${containerId} ${target}`;
				if (state !== 'running' || this.reported.ports.has(port)) continue;
				this.reported.ports.add(port);
				observer.listening(containerId, target);
			}
	}

	/** Subscribes to an engine's events to catch changes between polls. Reconnects whenever the stream ends. */
	private follow(engine: Engine): void {
		if (this.isClosed) return;
		const again = (refusal: string | undefined): void => {
			clearTimeout(accepted);
			if (refusal !== undefined) engine.poller.gaps.set('/events', refusal);
			else if (engine.isUp) void this.checkForRestart(engine);
			const timer = setTimeout(() => this.follow(engine), this.options.everyMs ?? 1000);
			engine.stop = () => clearTimeout(timer);
		};
		const accepted = setTimeout(() => engine.poller.gaps.delete('/events'), PING_MS).unref();
		engine.stop = engine.client.events((event) => this.onEngineEvent(engine, event), again);
	}

	/**
	 * Pings an engine after its event stream ends. The cause may be a restart that polling would miss, or just a proxy's
	 * idle timeout.
	 */
	private async checkForRestart(engine: Engine): Promise<void> {
		try {
			await engine.client.text('GET', '/_ping', undefined, RESTART_MS);
		} catch (error) {
			if (!this.isClosed && !(error instanceof ApiError)) this.atRealTime(() => this.emitDown(engine));
		}
	}

	private onEngineEvent(engine: Engine, { Type, Action, Actor }: EventMessage): void {
		if (Type !== 'container') return;
		const { execID = '', exitCode } = Actor.Attributes;
		const [action, ...words] = Action.split(' ');
		if (action === 'exec_start:')
			this.atRealTime(() => {
				const end = this.sim.observer?.started({ machine: engine.name, container: Actor.ID, argv: words, cwd: '/' });
				if (end) this.execs.set(execID, end);
			});
		else if (action === 'exec_die') {
			this.atRealTime(() => this.execs.get(execID)?.(Number(exitCode)));
			this.execs.delete(execID);
		} else if (action === 'die' || action === 'start') void this.pollEngine(engine);
	}
}

/** Returns the hostname in an engine address, or '' for a local socket. */
function addressIn(host: string): string {
	const address = parseAddress(host);
	return 'hostname' in address ? address.hostname : '';
}

/**
 * Maps an engine version to a simulated version, such as '28.2.2' to '28.2'. Unknown versions are returned unchanged.
 */
function eraName(version: string): string {
	return ERAS.find(({ id }) => version.startsWith(`${id}.`))?.id ?? version;
}
