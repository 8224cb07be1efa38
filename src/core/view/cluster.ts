import {
	type ServiceSummary,
	isAuxiliary,
	type RunningProgram,
	type Stamp,
	type TaskSummary,
	type TraceEvent
} from '../trace-events.ts';
import { ClassicView } from './classic/classic.ts';
import { nothingTouched, reduceActions, type ActionView } from './reducers/actions.ts';
import { reduceEffects, type CommandEffects } from './reducers/command-effects.ts';
import { reduceEarlyVisits } from './reducers/early-visits.ts';
import { reduceFaults, noFaults, type FaultsView } from './reducers/faults.ts';
import { reduceJourneys, noJourneys, type JourneysView } from './reducers/journeys.ts';
import { digestOn, reduceImages, noImages } from './reducers/images.ts';
import { reduceLifelines, type Lifelines } from './reducers/lifelines.ts';
import { machineIn, newMachine, reduceBridge, type MachineView } from './reducers/machines.ts';
import { markOf, type MarkKey } from './reducers/marks.ts';
import { reduceMessages, type MessageView } from './reducers/messages.ts';
import { reducePlacements, type Placement } from './reducers/placements.ts';
import { isElsewhere, reduceRaft, stopRaft, type RaftState } from './reducers/rafts.ts';
import { reduceRequests, timeOutRequests, type RequestView } from './reducers/requests.ts';
import { reduceRollouts, noRollouts, type Rollouts } from './reducers/rollouts.ts';
import { reduceServiceOrders, type ServiceOrders } from './reducers/service-orders.ts';
import { applyStoreChange, storeOf, type StoreView } from './reducers/stores.ts';
import { reduceVersions, type KnownVersions } from './reducers/versions.ts';
import { reduceVisits, type VisitorsView } from './reducers/visitors.ts';
import {
	forgetEmptyStarts,
	reduceEmptyStarts,
	reduceVolume,
	recordVolumeUser,
	type EmptyStart
} from './reducers/volumes.ts';
import { noExchanges, reduceExchanges } from './reducers/exchanges.ts';
import { taskOfContainer } from './text/names.ts';

/**
 * A trace event. `isHistory` marks commands, faults and requests that came from a lesson's test or an incident's setup,
 * not from the learner.
 */
export type SeenEvent = TraceEvent & Stamp & { isHistory?: true };

export interface CommandView extends CommandEffects {
	id: number;
	/** Sequence number of the command's trace event. */
	seq: number;
	machine: string;
	line: string;
	/** The command that was started last, if `line` has several. */
	part?: string;
	at: number;
	/** The exit code, or undefined while the command is running. */
	code: number | undefined;
	endedAt: number;
	/** True if Docker was running on the machine when the command started. */
	hadDocker: boolean;
	/** True if a lesson's test or an incident's setup ran the command. */
	isHistory?: true;
	/** The programs that the command is waiting for, and since when. Undefined in its first second, and once it has ended. */
	running?: { programs: RunningProgram[]; since: number };
}

/**
 * The cluster's current state, derived from trace events. Diagrams and lesson goals read from it. Call `apply` with
 * every event, in order. The object is updated in place, so don't use it as a snapshot.
 */
export class ClusterView {
	now = 0;
	/** Each service as its last change left it, by ID. */
	readonly lastSpecs = new Map<string, ServiceSummary>();
	/** The manager whose point of view this is, or '' for the actual state. */
	readonly seenBy: string = '';
	/** True in a `veiledView`. */
	declare readonly isVeiled?: true;
	/** The virtual time before which all actions were those of somebody who has shared the session. The page sets it. */
	ownSince = 0;
	/**
	 * The current lesson step and when it began. The diagrams' counters reset with each step. `number` is 0 outside
	 * lessons.
	 */
	step = { number: 0, at: 0, seq: 0 };
	/** Machines by name, in order of first appearance. All diagrams use this order. */
	readonly machines = new Map<string, MachineView>();
	readonly stores = new Map<string, StoreView>();
	readonly rafts = new Map<string, RaftState>();
	requests: RequestView[] = [];
	requestCount = 0;
	journeys: JourneysView = noJourneys();
	/** Creation time of each service, by service ID. */
	readonly createdAt = new Map<string, number>();
	/** Time of each service's creation or last change, by service ID. */
	readonly changedAt = new Map<string, number>();
	/** For each service ID, the IDs of the tasks that its last change only moves to other nodes. */
	readonly toMove = new Map<string, readonly string[]>();
	/** Statistics of the simulated visitors, by site address. */
	readonly visitors = new Map<string, VisitorsView>();
	readonly images = noImages();
	/** The tasks that have started without their data, by task and volume. */
	readonly emptyStarts = new Map<string, EmptyStart>();
	readonly commands: CommandView[] = [];
	/** The user's last action in this step. The object is replaced on every change. */
	action: ActionView | undefined = undefined;
	/** The last lookup by a DNS tool. */
	lookup: Extract<SeenEvent, { type: 'dns.lookup' }> | undefined = undefined;
	/** What the user's actions in this step were last about. */
	touched = nothingTouched();
	/** The state of classic (standalone) Swarm, if the cluster runs it. */
	readonly classic = new ClassicView();
	/** The machines on each side of a network partition. Empty if there's no partition. */
	partition: string[][] = [];
	partitionAt = 0;
	/** Injected faults of links, ports, disks and clocks. The object is replaced on every change. */
	faults: FaultsView = noFaults();
	/** Sequence number of the last event that injected or repaired a fault. */
	lastFaultSeq = 0;
	/** True if the cluster is connected to the internet. */
	isOnline = true;
	/** The time at which each task's restart delay ends, by task ID. */
	readonly startsAt = new Map<string, number>();
	/**
	 * Tasks that were removed from the store. They're retained so that they can still be explained while they fade out of
	 * a diagram.
	 */
	readonly gone = new Map<string, TaskSummary>();
	/** The IDs of the nodes that have been removed. Their machines still think that they're members. */
	readonly removedNodes = new Set<string>();
	/** Maps a task's ID to the ID of the first task that replaced it. */
	readonly successors = new Map<string, string>();
	/** The scheduler's last decision about each task, by task ID. */
	readonly placements = new Map<string, Placement>();
	/** The label keys of the nodes that were labelled during a lesson. Diagrams show them even if no service uses them. */
	readonly lessonLabels = new Set<string>();
	/** Time of each node's last state change, by node ID. */
	readonly nodeStateAt = new Map<string, number>();
	/** Messages between managers, oldest first. */
	messages: MessageView[] = [];
	/** The managers' latest elections and changes. */
	readonly exchanges = noExchanges();
	/** For each machine, the periods in which it was the leader or was down. */
	readonly lifelines: Lifelines = new Map();
	private readonly versions: KnownVersions = new Map();
	private readonly orders: ServiceOrders = new Map();
	/**
	 * Task histories for the Rollout diagram. Undefined in a single manager's view, because a manager only stores the
	 * latest task states.
	 */
	readonly rollouts: Rollouts | undefined = noRollouts();
	private readonly lastSeq = new Map<MarkKey, number>();
	/** Incremented for every event that may affect a diagram. */
	version = 0;
	/** Like `version`, but without the messages and timers of Raft, which are most events in a quiet swarm. */
	changes = 0;

	apply(event: SeenEvent): void {
		const isOfOtherSwarm = event.type === 'store.apply' && isElsewhere(this.rafts, event.where);
		if (this.rollouts && !isOfOtherSwarm) reduceRollouts(this.rollouts, event, this);
		if (event.type === 'life') {
			if (event.what === 'turn') this.machine(event.where).turns.set(event.port, event.next);
			if (event.what === 'interfaces') {
				const container = this.machine(event.where).containers.get(event.id);
				if (container) container.addresses = event.addresses;
			}
			if (event.what === 'published') {
				const container = this.machine(event.where).containers.get(event.id);
				if (container) container.ports = event.ports;
			}
			if (event.what === 'hanging') {
				const site = this.visitors.get(event.site);
				if (site) site.isHanging = event.isHanging;
				this.version++;
				this.changes++;
			}
			if (event.what === 'programs') {
				const command = this.commands.findLast(({ id, machine }) => id === event.id && machine === event.where);
				if (command) command.running = { programs: event.programs, since: event.t };
			}
			return;
		}
		this.version++;
		if (event.type !== 'net.send' && event.type !== 'net.recv' && event.type !== 'raft.timer') this.changes++;
		reduceEffects(this.commands, event);
		reduceActions(this, event);
		reduceImages(this.images, event);
		reducePlacements(this.placements, event);
		if (event.type === 'journey') reduceJourneys(this.journeys, event, this.commands);
		if (event.type === 'net.firewall') this.journeys.firewallSeq = event.seq;
		if (event.type === 'command.part') {
			const command = this.commands.findLast(({ id, machine }) => id === event.id && machine === event.where);
			if (command) command.part = event.line;
		}
		if (event.type === 'net.access') {
			const { where, publicAddress, isOutside, ports } = event;
			Object.assign(this.machine(where), { publicAddress, isOutside });
			this.faults = { ...this.faults, access: { ...this.faults.access, [where]: ports } };
		}
		if (event.type === 'dns.lookup') this.lookup = event;
		if (event.type === 'engine.overlays') this.machine(event.where).overlays = event.ids;
		if (event.type === 'engine.bridge') reduceBridge(this.machine(event.where), event);
		this.classic.apply(event);
		// Stop here for diagram-only events. They must not advance `now`, because lesson goals read it.
		if (isAuxiliary(event)) return;
		this.now = event.t;
		const mark = markOf(event);
		if (mark) this.lastSeq.set(mark, event.seq);
		this.faults = reduceFaults(this.faults, event);
		reduceLifelines(this.lifelines, event);
		reduceExchanges(this.exchanges, event, this);
		switch (event.type) {
			case 'net.send':
			case 'net.recv':
			case 'net.drop':
				this.messages = reduceMessages(this.messages, event);
				return;
			case 'machine': {
				const machine = this.machines.get(event.where);
				const facts = {
					address: event.address,
					power: event.power,
					isRebooting: event.isRebooting,
					paused: event.paused,
					daemon: event.daemon,
					logDriver: event.logDriver ?? 'json-file',
					era: event.era
				};
				if (machine) Object.assign(machine, facts);
				else this.machines.set(event.where, newMachine(event.where, facts));
				if (event.power === 'off') this.machine(event.where).hasLostPorts = true;
				if (event.power === 'off' || event.daemon === 'down') stopRaft(this.rafts, event.where, event.t);
				if (event.power === 'off')
					for (const c of this.machine(event.where).containers.values()) if (c.state === 'running') c.state = 'exited';
				return;
			}
			case 'engine.swarm': {
				const machine = this.machine(event.where);
				machine.swarm = event.state;
				machine.nodeId = event.nodeId;
				machine.manager = event.manager;
				if (!event.manager) stopRaft(this.rafts, event.where, event.t);
				// A node that has left the swarm or lost its files no longer has Raft state or a store.
				if (event.state === 'inactive' && event.nodeId === '') {
					this.rafts.delete(event.where);
					this.stores.delete(event.where);
				}
				return;
			}
			case 'node.state':
				if (event.was !== event.node.state || event.gone) this.nodeStateAt.set(event.node.id, event.t);
				if (event.gone) this.removedNodes.add(event.node.id);
				return;
			case 'node.spec':
				if (this.step.number > 0 && event.what.includes('label'))
					for (const key of Object.keys(event.node.labels?.value ?? {})) this.lessonLabels.add(key);
				return;
			case 'ingress.request':
				this.requestCount = Math.max(this.requestCount, event.n);
				this.requests = reduceRequests(this.requests, event, this.machines);
				return;
			case 'visitors':
			case 'visit':
				reduceVisits(this.visitors, event);
				reduceEarlyVisits(this, event);
				return;
			case 'lesson.step':
				if (event.number !== this.step.number) for (const site of this.visitors.values()) site.beforeStep = site.tally;
				if (event.number !== this.step.number) this.journeys = { ...noJourneys(), links: this.journeys.links };
				if (event.number !== this.step.number) this.step = { number: event.number, at: event.t, seq: event.seq };
				return;
			case 'net.partition':
				this.partition = event.sides;
				this.partitionAt = event.t;
				return;
			case 'fault':
				this.lastFaultSeq = event.seq;
				return;
			case 'net.uplink':
				this.isOnline = event.isUp;
				return;
			case 'net.heal':
				this.partition = [];
				return;
			case 'task.state': {
				const { id, replaces } = event.task;
				if (replaces !== '' && !this.successors.has(replaces)) this.successors.set(replaces, id);
				return;
			}
			case 'command':
				this.commands.push({
					id: event.id,
					seq: event.seq,
					machine: event.where,
					line: event.line,
					at: event.t,
					code: undefined,
					endedAt: 0,
					hadDocker: this.machine(event.where).daemon !== 'down',
					...(event.isHistory && { isHistory: true })
				});
				return;
			case 'command.end': {
				const command = this.commands.findLast((c) => c.id === event.id && c.machine === event.where);
				if (command) {
					command.code = event.code;
					command.endedAt = event.t;
					delete command.running;
					timeOutRequests(this.requests, event.where, event.t);
				}
				return;
			}
			case 'container': {
				const machine = this.machine(event.where);
				if (event.state === 'removed') machine.containers.delete(event.id);
				else {
					const { id, name, image, state, exitCode, taskId, mounts } = event;
					const facts = { id, name, image, state, exitCode, taskId, ...(mounts && { mounts }) };
					machine.containers.set(id, { ...machine.containers.get(id), ...facts });
					if (state === 'created') machine.containers.get(id)!.digest = digestOn(this.images, event.where, image);
					if (mounts) recordVolumeUser(machine, facts);
					if (mounts) forgetEmptyStarts(this.emptyStarts, taskOfContainer(facts), event.where);
				}
				return;
			}
			case 'health': {
				const container = this.machine(event.where).containers.get(event.id);
				if (container) container.health = event.status;
				return;
			}
			case 'volume':
				reduceVolume(this.machine(event.where), event);
				return;
			case 'volume.empty':
				reduceEmptyStarts(this.emptyStarts, event);
				return;
			case 'store.reset':
				this.stores.delete(event.where);
				return;
			case 'raft.load':
				// A commit index of 0 means an empty disk: the manager is new, or its files were deleted.
				if (event.commit === 0) this.stores.delete(event.where);
				reduceRaft(this.rafts, event);
				return;
			case 'store.apply': {
				const store = storeOf(this.stores, event.where);
				store.index = event.index;
				store.term = event.term;
				for (const change of event.changes) {
					const ordered = reduceServiceOrders(this.orders, store, change);
					applyStoreChange(store, reduceVersions(this.versions, store, ordered), this.gone);
				}
				return;
			}
			case 'restart':
				if (event.delayMs > 0) this.startsAt.set(event.replacement, event.t + event.delayMs);
				return;
			case 'service.change':
				this.changedAt.set(event.service.id, event.t);
				this.toMove.set(event.service.id, event.toMove ?? []);
				if (event.what === 'created') this.createdAt.set(event.service.id, event.t);
				return;
			case 'ingress.ports':
				this.machine(event.where).ports = event.ports;
				this.machine(event.where).hasLostPorts = false;
				return;
			case 'ingress.backends':
				this.machine(event.where).backends.set(event.serviceId, {
					service: event.service,
					port: event.port,
					tasks: event.tasks
				});
				return;
			default:
				if (event.type.startsWith('raft.')) reduceRaft(this.rafts, event);
				else if (event.type.startsWith('ingress.')) this.requests = reduceRequests(this.requests, event, this.machines);
		}
	}

	machine(name: string): MachineView {
		return machineIn(this.machines, name);
	}

	/** Returns the name of a node's machine, or '' if the node ID is unknown. */
	machineOfNode(nodeId: string): string {
		if (!nodeId) return '';
		for (const store of this.stores.values()) {
			const node = store.nodes.get(nodeId);
			if (node?.hostname) return node.hostname;
		}
		for (const machine of this.machines.values()) if (machine.nodeId === nodeId) return machine.name;
		return '';
	}

	/** Returns the shown swarm's running leader with the highest term, or undefined if there's no leader. */
	leader(): RaftState | undefined {
		let best: RaftState | undefined;
		for (const raft of this.rafts.values())
			if (raft.role === 'leader' && (!best || raft.term > best.term) && !isElsewhere(this.rafts, raft.machine))
				best = raft;
		return best;
	}

	/** Returns the leader's store. Without a leader, returns the most up-to-date store, preferring running managers. */
	bestStore(): StoreView | undefined {
		const leader = this.leader();
		if (leader) {
			const store = this.stores.get(leader.machine);
			if (store) return store;
		}
		let best: StoreView | undefined;
		let bestRuns = false;
		for (const [name, store] of this.stores) {
			if (isElsewhere(this.rafts, name)) continue;
			const runs = (this.rafts.get(name)?.role ?? 'stopped') !== 'stopped';
			if (!best || (runs && !bestRuns) || (runs === bestRuns && store.index > best.index)) {
				best = store;
				bestRuns = runs;
			}
		}
		return best;
	}

	/** Returns the machines that are Raft voters. Returns [] if all managers have stopped and lost their data. */
	managers(): string[] {
		const rafts = [...this.rafts.values()].filter(({ machine }) => !isElsewhere(this.rafts, machine));
		if (rafts.every(({ role, log, snapshotTo }) => role === 'stopped' && log.length === 0 && !snapshotTo)) return [];
		const voters = this.leader()?.voters ?? rafts.sort((a, b) => b.commit - a.commit)[0]?.voters ?? [];
		return [...this.machines.keys()].filter((name) => voters.includes(name));
	}

	/** Returns the sequence number of the last event that changed the object `key`, or undefined if there's none. */
	seqOf(key: MarkKey): number | undefined {
		return this.lastSeq.get(key);
	}
}
