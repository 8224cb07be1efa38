// What's really the case in a simulation. This never asks `world.view`, which the diagrams are drawn from.
import { vi, type MockInstance } from 'vitest';
import { LazySwarm } from '../../../src/core/swarm/membership/lazy-swarm.ts';
import { taskOf, type ContainerRecord } from '../../../src/core/engine/containers/record.ts';
import type { TracedEvent } from '../../../src/core/sim/trace.ts';
import type { Manager } from '../../../src/core/swarm/manager/manager.ts';
import type { Service, Task } from '../../../src/core/swarm/objects.ts';
import type { MemoryStore } from '../../../src/core/swarm/store/store.ts';
import type { World } from '../../../src/core/world/world.ts';

type EventOf<Type> = Extract<TracedEvent, { type: Type }>;

interface Insides {
	paused: boolean;
	engineDisk: { containers: { values(): Iterable<ContainerRecord> } };
	engine: { swarm?: unknown };
}

interface SwarmNode {
	options: { host: object };
	membership?: { runner?: { manager?: Manager } };
}

/** Each host's latest swarm node. An engine only keeps a wrapper, which doesn't lead to the manager. */
const swarmNodes = new WeakMap<object, SwarmNode>();

/** Notes each swarm node as it starts. Call it before creating a simulation, and restore the spy afterwards. */
export function spyOnSwarmNodes(): MockInstance {
	const start = Reflect.get<LazySwarm, 'start'>(LazySwarm.prototype, 'start');
	const spy = vi.spyOn(LazySwarm.prototype, 'start').mockImplementation(function (this: LazySwarm) {
		const node = this as unknown as SwarmNode;
		swarmNodes.set(node.options.host, node);
		// The spy's list of calls would keep every simulation in memory.
		spy.mockClear();
		start.call(this);
	});
	return spy;
}

export const majorityOf = (managers: number): number => Math.floor(managers / 2) + 1;

export class Reality {
	/** Each machine's latest manager, which may have stopped since. */
	private readonly lastManagers = new Map<string, Manager>();
	/** The events by type, including the routine ones that the trace doesn't keep. */
	private readonly byType = new Map<string, TracedEvent[]>();
	/** When we began to listen. Routine events before that are unknown. */
	readonly since: number;
	/** The tasks that were there before we began to listen. The trace hasn't kept their routine requests. */
	readonly earlierTasks: string[];

	constructor(readonly world: World) {
		this.since = world.sim.now;
		for (const event of world.sim.trace.retained) this.events(event.type).push(event);
		this.earlierTasks = (this.store?.all('task') ?? []).map((task) => `${task.serviceAnnotations.name}.${task.slot}`);
		world.sim.trace.listen((event) => {
			if (event.type !== 'net.recv' && (event.type !== 'net.send' || !event.noise)) this.events(event.type).push(event);
			if (event.type === 'raft.role' || event.type === 'command') this.noteManagers();
		});
	}

	private noteManagers(): void {
		for (const name of this.machines) if (this.manager(name)) this.lastManagers.set(name, this.manager(name)!);
	}

	private insides(machine: string): Insides {
		return this.world.machine(machine) as unknown as Insides;
	}

	get now(): number {
		return this.world.sim.now;
	}

	/** The beginning of the lesson's current step. */
	get step(): { t: number; seq: number } {
		const steps = this.events('lesson.step');
		return steps.findLast(({ number }, i) => number !== steps[i - 1]?.number) ?? { t: 0, seq: 0 };
	}

	get machines(): string[] {
		return this.world.machines.map(({ hostname }) => hostname);
	}

	events<Type extends TracedEvent['type']>(type: Type): EventOf<Type>[] {
		if (!this.byType.has(type)) this.byType.set(type, []);
		return this.byType.get(type) as EventOf<Type>[];
	}

	condition(machine: string): 'no power' | 'paused' | 'stopped' | 'up' {
		if (!this.world.machine(machine).isOn) return 'no power';
		const { paused, engine } = this.insides(machine);
		return paused ? 'paused' : engine.swarm ? 'up' : 'stopped';
	}

	manager(machine: string): Manager | undefined {
		const { isOn, engine, host } = this.world.machine(machine);
		return isOn && engine.swarm ? swarmNodes.get(host)?.membership?.runner?.manager : undefined;
	}

	/** A machine's running manager, or its stopped one unless it has left the swarm, which deletes the log. */
	lastManager(machine: string): Manager | undefined {
		const last = this.events('engine.swarm').findLast(
			({ where, manager, state, nodeId }) => where === machine && (manager || (state === 'inactive' && nodeId === ''))
		);
		return this.manager(machine) ?? (last?.manager ? this.lastManagers.get(machine) : undefined);
	}

	/** The machines whose Raft node is a leader, the latest term first. */
	get leaders(): string[] {
		const termOf = (name: string): number => this.manager(name)!.raft.term;
		return this.machines.filter((name) => this.manager(name)?.raft.isRaftLeader).sort((a, b) => termOf(b) - termOf(a));
	}

	/** The leader, or else the manager that has applied the most. */
	private get authority(): Manager | undefined {
		this.noteManagers();
		const [leader] = this.leaders;
		const applied = ({ raft }: Manager): number => raft.raft.log.applied;
		return leader ? this.manager(leader) : [...this.lastManagers.values()].sort((a, b) => applied(b) - applied(a))[0];
	}

	get store(): MemoryStore | undefined {
		return this.authority?.store;
	}

	/** The machines that are members of Raft. */
	get voters(): string[] {
		const members = this.authority?.raft.raft.members;
		return [...this.lastManagers]
			.filter(([, { raft }]) => members?.voters.includes(raft.raft.id))
			.map(([name]) => name);
	}

	/** The size of the largest group of running managers that can reach each other. */
	get reachable(): number {
		const up = this.voters.filter((name) => this.condition(name) === 'up' && this.manager(name));
		return Math.max(0, ...up.map((a) => up.filter((b) => a === b || this.world.net.canReach(a, b)).length));
	}

	reachesMajority(leader: string): boolean {
		const up = this.voters.filter((name) => this.condition(name) === 'up' && this.manager(name));
		const reached = up.filter((name) => name === leader || this.world.net.canReach(leader, name));
		return reached.length >= majorityOf(this.voters.length);
	}

	/** The number of managers that are in the leader's term, or of all managers if there's no leader. */
	get inLeadersTerm(): number {
		const [leader] = this.leaders;
		const termOf = (name: string): number | undefined => this.manager(name)?.raft.term;
		return this.voters.filter((name) => !leader || termOf(name) === termOf(leader)).length;
	}

	/** A machine's entries in the store. It has several if it has left and joined again. */
	nodes(machine: string) {
		return this.store?.all('node').filter((node) => node.description?.hostname === machine) ?? [];
	}

	service(name: string): Service | undefined {
		return this.store?.all('service').find(({ spec }) => spec.annotations.name === name);
	}

	/** The tasks of a service, or those with a name such as `web.2`. A global task is named after its machine. */
	tasks(name: string): Task[] {
		return (this.store?.all('task') ?? []).filter((task) => {
			const service = task.serviceAnnotations.name;
			const isRemoved = task.serviceId !== this.service(service)?.id;
			return !isRemoved && [service, `${service}.${task.slot || this.machineOf(task)}`].includes(name);
		});
	}

	machineOf({ nodeId }: Task): string {
		return this.store?.get('node', nodeId ?? '')?.description?.hostname ?? '';
	}

	/** The containers that have a process, even if it's paused. */
	liveContainers(machine: string): ContainerRecord[] {
		if (this.condition(machine) === 'no power') return [];
		const all = [...this.insides(machine).engineDisk.containers.values()];
		return all.filter(({ status }) => status === 'running' || status === 'paused');
	}

	containers(machine: string): ContainerRecord[] {
		if (this.condition(machine) === 'paused') return [];
		return this.liveContainers(machine).filter(({ status }) => status === 'running');
	}

	/** Returns the machine on which a task's container is running. */
	runsOn(taskId: string): string | undefined {
		return this.machines.find((name) => this.containers(name).some((one) => taskOf(one) === taskId));
	}

	/** The tasks of a service that the managers want, that have reported running, and whose container still runs. */
	replicas(service: string): Task[] {
		return this.tasks(service).filter(
			({ id, status, desiredState }) => status.state === 'RUNNING' && desiredState === 'RUNNING' && this.runsOn(id)
		);
	}

	isListening(machine: string, port: string): boolean {
		const { isOn, host } = this.world.machine(machine);
		return isOn && host.isListening(`tcp/${port}`);
	}

	get isSplit(): boolean {
		return this.machines.some((a) => this.machines.some((b) => a !== b && this.world.net.isCut(a, b)));
	}
}
