import type { Health, NodeSummary, ServiceSummary, TaskStateName, TaskSummary, UpdatePace } from '../trace-events.ts';
import { byName } from './by-name.ts';
import type { ClusterView } from './cluster.ts';
import { shortDigest, shortId } from './explain/names.ts';
import { currentFailures } from './failures.ts';
import type { StoreView } from './fold/stores.ts';
import { groupBy } from './group-by.ts';
import type { ImagesView } from './images.ts';
import { conditionOf, isUnnoticed, markMachine, type MachineMark, type ShapeOf } from './machine-mark.ts';
import { isRunning, runningContainers, runningTasks } from './running.ts';
import { decidingSettings, fullNetworkOf, type FullNetwork, type Setting } from './settings.ts';
import { shortNames } from './stacks.ts';
import { isEnded, isWanted } from './task-states.ts';
import { isUpdating, shortImage, Versions } from './versions.ts';
import { visitorsStrips, type VisitorsStrip } from './visitors.ts';
import { volumesOn, type VolumeMark } from './volumes.ts';

/** What the Replicas diagram shows; its text twin is made from the same object. Times are virtual milliseconds. */
export interface ReplicasViewModel {
	now: number;
	/** Whether any node of the swarm is known. */
	inSwarm: boolean;
	/** Machines that are still in a swarm whose last manager has left, with the number of their tasks' containers. */
	abandoned: { machine: string; running: number }[];
	/** Nobody leads, so this is the last that the managers knew. */
	isOld: boolean;
	/** In order of creation. */
	services: ServiceBand[];
	/** One for each node, in the order of the machines; a machine that is no node has one too. */
	columns: NodeColumn[];
	/** Tasks without a node, and slots without a task, by name. */
	waiting: TaskMark[];
	/** Tasks in the folded history of all columns. */
	earlier: number;
	visitors: VisitorsStrip[];
	/** Only on request. */
	images?: ImagesView;
}

export interface ServiceBand {
	id: string;
	name: string;
	/** '' for none. */
	stack: string;
	/** Without its stack's name, unless another service would then have the same. */
	shortName: string;
	/** From 0: gives hue and pattern. */
	order: number;
	image: string;
	ports: ServiceSummary['ports'];
	mode: ServiceSummary['mode'];
	wanted: number;
	/** Of the wanted ones, those whose containers are running. */
	running: number;
	/** How many `docker service ls` lists as running: also those that are stopping, or that have stopped unnoticed. */
	listed: number;
	/** The managers list tasks as running that aren't. */
	isUnnoticed: boolean;
	/** What `docker service ls` counts, if tasks on nodes that are down hide missing ones there; else 0. */
	counted: number;
	/** The settings that keep its tasks from running. */
	settings: Setting[];
	/** The network on which its new tasks can't get an address. */
	fullNetwork: FullNetwork | undefined;
	/** One for each wanted slot, in slot order. */
	slots: SlotCell[];
	update: UpdateProgress | undefined;
	seq: number | undefined;
}

export interface SlotCell {
	key: string;
	slot: number;
	/** State of the slot's newest wanted task; 'missing' for none. */
	state: TaskStateName | 'missing';
	running: boolean;
	/** Version it should have and has, '' where versions do not matter. */
	wantedVersion: string;
	version: string;
	/** It's running as the service wants it now. */
	isUpdated: boolean;
	/** Its version is being changed. */
	underWay: boolean;
}

export interface UpdateProgress {
	state: string;
	message: string;
	/** '' if it keeps its image. */
	image: string;
	/** How it goes, where the service says so. */
	config: UpdatePace | undefined;
	updated: number;
	underWay: number;
	isRollback: boolean;
}

export interface NodeColumn {
	key: string;
	mark: MachineMark;
	/** Of its services, by name; each with its history. */
	tasks: TaskMark[];
	/** Ended tasks, newest first, folded. */
	history: TaskMark[];
	/** Those in `docker ps` that belong to no task. */
	containers: TaskMark[];
	volumes: VolumeMark[];
}

/** All that's drawn as a box on a node, without its history. */
export const boxesOf = ({ tasks, containers }: NodeColumn): TaskMark[] => [...tasks, ...containers];

/** What tasks without a node are waiting for. The scheduler only sees a task once it's pending. */
export function awaitedBy(tasks: readonly TaskMark[], { services }: ReplicasViewModel): 'node' | 'address' | 'unknown' {
	if (tasks.every(({ state }) => state === 'pending')) return 'node';
	return tasks.every((task) => fullNetworkFor(task, services)) ? 'address' : 'unknown';
}

export const fullNetworkFor = (
	{ state, service }: TaskMark,
	services: readonly ServiceBand[]
): FullNetwork | undefined =>
	state === 'new' ? services.find(({ name }) => name === service)?.fullNetwork : undefined;

export interface TaskMark {
	id: string;
	/** It's no task, but a container that somebody has started on this machine. */
	isPlain?: true;
	/** Of such a container. */
	isPaused?: boolean;
	/** Short: web.3; for a global service its name. */
	name: string;
	/** With the short name of its service. */
	shortName: string;
	service: string;
	/** From 0: gives hue and pattern. */
	order: number;
	slot: number;
	/** 'lost': no manager knows how it is. */
	state: TaskStateName | 'lost' | 'missing';
	/** As `docker service ps` lists it. */
	listed: TaskStateName | 'missing';
	/** Of a lost one: its node is down, and its container with it or not; or the managers haven't noticed yet that it has stopped. */
	lost: '' | 'down' | 'runs' | 'unnoticed';
	desired: TaskStateName;
	/** What its health check says; '' without one, and once it has ended, unless the check was the reason. */
	health: Health | '';
	/** Since when it is in its state. */
	since: number;
	createdAt: number;
	/** Wanted no more, but not ended yet. */
	stopping: boolean;
	/** Started when all that goes before it has ended: it waits for the task it replaces. */
	waits: boolean;
	/** When it may start at the earliest, where its service's restart delay keeps it waiting; else 0. */
	startsAt: number;
	/** What `docker service ps` prints as its error. */
	err: string;
	image: string;
	/** The beginning of the digest that it's pinned to; '' for none. */
	digest: string;
	/** Short ID of its container, as `docker ps` prints it; '' for none. */
	container: string;
	/** Its label (versions.ts) while versions matter, else ''. */
	version: string;
	/** Newest version of its service. */
	isNewVersion: boolean;
	/** Task that it replaces and that replaces it; node '' when unknown. */
	replaces: { id: string; node: string; state: TaskStateName | '' } | undefined;
	replacedBy: { id: string; node: string } | undefined;
	node: string;
	seq: number | undefined;
}

/** At most so many ended tasks that failed stay unfolded in a column. */
const FAILURES_SHOWN = 2;

/** The last view of each cluster. Two diagrams need it after every event, and in a large cluster it takes a while. */
const made = new WeakMap<ClusterView, { version: number; now: number; shapeOf: ShapeOf; model: ReplicasViewModel }>();

export function replicasView(view: ClusterView, shapeOf: ShapeOf): ReplicasViewModel {
	const { version, now } = view;
	const last = made.get(view);
	if (last?.version === version && last.now === now && last.shapeOf === shapeOf) return last.model;
	const model = makeView(view, shapeOf);
	made.set(view, { version, now, shapeOf, model });
	return model;
}

function makeView(view: ClusterView, shapeOf: ShapeOf): ReplicasViewModel {
	const store = view.bestStore();
	const services = [...(store?.services.values() ?? [])].sort((a, b) => a.order - b.order || byName(a.name, b.name));
	const tasks = [...(store?.tasks.values() ?? [])].filter((task) => task.serviceId !== '');
	const index = indexOf(view, store, services, tasks);
	const marks = tasks.map((task) => markTask(view, store, task, index));
	const done = doneForGood(services, tasks);
	const bands = services.map((service) => bandOf(view, service, index, marks, done));
	const failed = new Set(marks.filter(hasFailed).map(({ id }) => id));
	const failures = services.flatMap((service) =>
		currentFailures(service, index.tasks.get(service.id) ?? [], ({ id }) => failed.has(id), view.now)
	);
	const open = { done, failures: new Set(failures.map(({ id }) => id)) };
	const columns = columnsOf(view, store, services, marks, shapeOf, open);
	const waiting = marks.filter((mark) => mark.node === '' && !isEnded(mark.state) && !hasNode(store, mark.id));
	for (const band of bands) {
		for (const cell of band.slots) {
			if (cell.state === 'missing') waiting.push(ghost(band, cell, view.changedAt.get(band.id) ?? 0));
		}
	}
	return {
		now: view.now,
		inSwarm: (store?.nodes.size ?? 0) > 0,
		abandoned: store ? [] : abandonedIn(view),
		isOld: (store?.nodes.size ?? 0) > 0 && !view.leader(),
		services: bands,
		columns,
		waiting: waiting.sort((a, b) => byName(a.name, b.name)),
		earlier: columns.reduce((sum, column) => sum + column.history.length, 0),
		visitors: visitorsStrips(view)
	};
}

function abandonedIn(view: ClusterView): ReplicasViewModel['abandoned'] {
	return [...view.machines.entries()]
		.filter(([name, { swarm }]) => swarm === 'active' && conditionOf(view, name) === 'up')
		.map(([machine, state]) => ({
			machine,
			running: runningContainers(state).filter(({ taskId }) => taskId !== '').length
		}));
}

/** What is looked up for each task. It's made once for all of them, because a service may have thousands. */
interface TaskIndex {
	services: ReadonlyMap<string, ServiceSummary>;
	/** By the ID of their service. */
	shortNames: ReadonlyMap<string, string>;
	/** By the ID of their service. */
	tasks: ReadonlyMap<string, TaskSummary[]>;
	/** By the ID of their service. */
	versions: ReadonlyMap<string, Versions>;
	/** By the ID of the task that they replace. */
	successors: ReadonlyMap<string, TaskSummary>;
	/** Names of machines, by the ID of their node. */
	machines: ReadonlyMap<string, string>;
	/** Nodes that are listed as if nothing had happened to them. */
	unnoticed: ReadonlySet<string>;
	/** Tasks whose containers are running; undefined where only what a manager believes is shown. */
	running: ReadonlySet<string> | undefined;
}

function indexOf(
	view: ClusterView,
	store: StoreView | undefined,
	services: ServiceSummary[],
	tasks: TaskSummary[]
): TaskIndex {
	const byService = groupBy(tasks, ({ serviceId }) => serviceId);
	const successors = new Map<string, TaskSummary>();
	for (const task of tasks) if (!successors.has(task.replaces)) successors.set(task.replaces, task);
	const nodeIds = new Set([...(store?.nodes.keys() ?? []), ...tasks.map(({ nodeId }) => nodeId)]);
	return {
		services: new Map(services.map((service) => [service.id, service])),
		shortNames: shortNames(services),
		tasks: byService,
		versions: new Map(
			services.map((service) => [
				service.id,
				new Versions(service, byService.get(service.id) ?? [], view.toMove.get(service.id))
			])
		),
		successors,
		machines: new Map([...nodeIds].map((id) => [id, view.machineOfNode(id)])),
		// Without a leader, nothing new is noticed anywhere.
		unnoticed: new Set(
			[...(store?.nodes.values() ?? [])]
				.filter((node) => !view.leader() || isUnnoticed(markMachine(view, node.hostname, node, () => 'worker')))
				.map(({ id }) => id)
		),
		running: view.seenBy === '' ? runningTasks(view) : undefined
	};
}

function hasNode(store: StoreView | undefined, taskId: string): boolean {
	return (store?.tasks.get(taskId)?.nodeId ?? '') !== '';
}

/**
 * Tasks that have ended well and were given no successor: their service restarts only what fails.
 * @returns their IDs
 */
function doneForGood(services: ServiceSummary[], tasks: TaskSummary[]): ReadonlySet<string> {
	const newest = new Map<string, TaskSummary>();
	const modes = new Map(services.map(({ id, mode }) => [id, mode]));
	for (const task of tasks) {
		if (modes.get(task.serviceId) !== 'replicated') continue;
		const key = `${task.serviceId} ${task.slot}`;
		const other = newest.get(key);
		if (!other || isNewer(task, other)) newest.set(key, task);
	}
	return new Set([...newest.values()].filter(({ state }) => state === 'complete').map(({ id }) => id));
}

function isNewer(task: TaskSummary, other: TaskSummary): boolean {
	return isWanted(task) === isWanted(other) ? task.createdAt > other.createdAt : isWanted(task);
}

function columnsOf(
	view: ClusterView,
	store: StoreView | undefined,
	services: ServiceSummary[],
	marks: TaskMark[],
	shapeOf: ShapeOf,
	open: Unfolded
): NodeColumn[] {
	const columns: NodeColumn[] = [];
	const places = new Map([...view.machines.keys()].map((name, i) => [name, i]));
	const rank = (name: string): number => places.get(name) ?? places.size;
	// A machine that has joined again has its old entries first.
	const isCurrent = ({ id, hostname }: NodeSummary): number => Number(view.machines.get(hostname)?.nodeId === id);
	const nodes = [...(store?.nodes.values() ?? [])].sort(
		(a, b) => rank(a.hostname) - rank(b.hostname) || isCurrent(a) - isCurrent(b) || (a.id < b.id ? -1 : 1)
	);
	const lastOf = new Map(nodes.map((node) => [node.hostname, node]));
	const marksOf = groupBy(marks, ({ id }) => store?.tasks.get(id)?.nodeId ?? '');
	for (const node of nodes) {
		const mark = markMachine(view, node.hostname || node.id.slice(0, 8), node, shapeOf);
		columns.push({
			key: node.id,
			mark,
			volumes: mark.isFormer ? [] : volumesOn(view, mark.machine, services),
			containers: node === lastOf.get(node.hostname) ? containersOn(view, mark.machine) : [],
			...fold(marksOf.get(node.id) ?? [], open)
		});
	}
	const known = new Set(nodes.map((node) => node.hostname));
	for (const name of places.keys()) {
		if (known.has(name)) continue;
		const mark = markMachine(view, name, undefined, shapeOf);
		columns.push({
			key: `machine ${name}`,
			mark,
			tasks: [],
			history: [],
			containers: containersOn(view, name),
			volumes: volumesOn(view, name, services)
		});
	}
	return columns.sort((a, b) => rank(a.mark.machine) - rank(b.mark.machine));
}

function containersOn(view: ClusterView, node: string): TaskMark[] {
	const machine = view.machines.get(node);
	// Managers only know about tasks.
	if (!machine || machine.power === 'off' || view.seenBy !== '') return [];
	return [...machine.containers.values()]
		.filter(({ taskId, state }) => taskId === '' && (state === 'running' || state === 'paused'))
		.map(({ id, name, image, state, health }): TaskMark => ({
			...BLANK,
			id,
			name,
			shortName: name,
			isPlain: true,
			isPaused: state === 'paused',
			state: 'running',
			health: health ?? '',
			image: shortImage(image),
			container: shortId(id),
			node
		}))
		.sort((a, b) => byName(a.name, b.name));
}

function hasFailed({ state, health }: TaskMark): boolean {
	return ['failed', 'rejected', 'orphaned'].includes(state) || (isEnded(state) && health === 'unhealthy');
}

/** IDs of the ended tasks that stay in view. */
interface Unfolded {
	done: ReadonlySet<string>;
	failures: ReadonlySet<string>;
}

function fold(marks: TaskMark[], { done, failures }: Unfolded): { tasks: TaskMark[]; history: TaskMark[] } {
	const isCurrent = (mark: TaskMark): boolean => !isEnded(mark.state) || done.has(mark.id);
	const current = marks.filter(isCurrent);
	const ended = marks.filter((mark) => !isCurrent(mark)).sort((a, b) => b.since - a.since || (a.id < b.id ? -1 : 1));
	const shown = ended.filter(({ id }) => failures.has(id)).slice(0, FAILURES_SHOWN);
	const history = ended.filter((mark) => !shown.includes(mark));
	const byPlace = (a: TaskMark, b: TaskMark): number =>
		a.order - b.order || a.slot - b.slot || b.createdAt - a.createdAt || (a.id < b.id ? -1 : 1);
	return { tasks: [...current, ...shown].sort(byPlace), history };
}

function markTask(view: ClusterView, store: StoreView | undefined, task: TaskSummary, index: TaskIndex): TaskMark {
	const service = index.services.get(task.serviceId);
	const node = store?.nodes.get(task.nodeId);
	// The successor may be gone, too: a slot that was scaled away and back has a new task, but that one replaces nothing.
	const isSuccessor = (view.successors.get(task.replaces) ?? task.id) === task.id;
	const replaced =
		task.replaces && isSuccessor ? (store?.tasks.get(task.replaces) ?? view.gone.get(task.replaces)) : undefined;
	const successor = index.successors.get(task.id);
	const lost = lostOf(task, node?.state === 'down', index);
	const versions = index.versions.get(task.serviceId);
	const name = task.slot > 0 ? task.name : (service?.name ?? task.name);
	return {
		id: task.id,
		name,
		shortName: service ? name.replace(service.name, index.shortNames.get(service.id)!) : name,
		service: service?.name ?? task.name.replace(/\.[^.]*$/, ''),
		order: service?.order ?? 5,
		slot: task.slot,
		state: lost === '' ? task.state : 'lost',
		listed: task.state,
		lost,
		desired: task.desired,
		health: lost === '' ? healthOf(view, task, index) : '',
		since: lost === 'down' || lost === 'runs' ? (view.nodeStateAt.get(task.nodeId) ?? task.stateAt) : task.stateAt,
		createdAt: task.createdAt,
		stopping: !isEnded(task.state) && !isWanted(task),
		waits: task.desired === 'ready',
		startsAt: task.desired === 'ready' ? (view.startsAt.get(task.id) ?? 0) : 0,
		err: task.err,
		image: shortImage(task.image),
		digest: shortDigest({ digest: task.image.split('@')[1] ?? '' }),
		container: shortId(task.containerId),
		version: versions?.labelOf(task) ?? '',
		isNewVersion: service !== undefined && versions?.isWanted(task) === true,
		replaces: replaced && {
			id: replaced.id,
			node: view.machineOfNode(replaced.nodeId),
			state: replaced.state
		},
		replacedBy: successor && { id: successor.id, node: index.machines.get(successor.nodeId) ?? '' },
		node: index.machines.get(task.nodeId) ?? '',
		seq: view.seqOf(`task ${task.id}`)
	};
}

function healthOf(view: ClusterView, task: TaskSummary, { machines }: TaskIndex): TaskMark['health'] {
	if (task.err.includes('unhealthy container')) return 'unhealthy';
	// Managers only see that a task is still starting, or that it has ended.
	if (view.seenBy !== '') return '';
	const health = view.machines.get(machines.get(task.nodeId) ?? '')?.containers.get(task.containerId)?.health ?? '';
	// Checks also fail while a task is being stopped for another reason.
	if (task.state === 'shutdown' || (health === 'unhealthy' && !isEnded(task.state) && !isWanted(task))) return '';
	return isEnded(task.state) && health !== 'unhealthy' ? '' : health;
}

function isOnDownNode({ lost }: TaskMark): boolean {
	return lost === 'down' || lost === 'runs';
}

function lostOf(task: TaskSummary, isDown: boolean, { running, unnoticed }: TaskIndex): TaskMark['lost'] {
	if (isEnded(task.state)) return '';
	if (isDown) return running?.has(task.id) ? 'runs' : 'down';
	return task.state === 'running' && running?.has(task.id) === false && unnoticed.has(task.nodeId) ? 'unnoticed' : '';
}

function bandOf(
	view: ClusterView,
	service: ServiceSummary,
	index: TaskIndex,
	marks: TaskMark[],
	done: ReadonlySet<string>
): ServiceBand {
	const isJob = service.mode.endsWith('-job');
	const own = (index.tasks.get(service.id) ?? []).filter(
		// A job that's updated begins again.
		(task) => (isWanted(task) || done.has(task.id)) && (!isJob || task.specVersion === service.specVersion)
	);
	const versions = index.versions.get(service.id) ?? new Versions(service, []);
	const isReplicated = service.mode === 'replicated' || service.mode === 'replicated-job';
	const bySlot = groupBy(own, (task) => (isReplicated ? String(task.slot) : task.nodeId));
	const keys = [...bySlot.keys()];
	if (isReplicated) {
		for (let slot = 1; keys.length < service.replicas; slot++) if (!bySlot.has(String(slot))) keys.push(String(slot));
		keys.sort((a, b) => Number(a) - Number(b));
	}
	const updating = isUpdating(service);
	const isRollback = service.updateState.startsWith('rollback');
	const runs = (task: TaskSummary): boolean =>
		index.running ? isRunning(task, index.running) : task.state === 'running';
	const slots = keys.map((key): SlotCell => {
		// During an update a slot has two tasks for a while: the newer one says where it is going.
		const task = [...(bySlot.get(key) ?? [])].sort((a, b) => b.createdAt - a.createdAt)[0];
		return {
			key,
			slot: isReplicated ? Number(key) : 0,
			state: task?.state ?? 'missing',
			running: (bySlot.get(key) ?? []).some(runs),
			wantedVersion: versions.wanted,
			version: task ? versions.labelOf(task) : '',
			isUpdated: task?.state === 'running' && versions.isWanted(task),
			underWay:
				updating &&
				!service.updateState.endsWith('paused') &&
				task !== undefined &&
				versions.isWanted(task) &&
				task.state !== 'running'
		};
	});
	const ids = new Set((index.tasks.get(service.id) ?? []).map(({ id }) => id));
	const listed = marks.filter((mark) => ids.has(mark.id) && mark.listed === 'running' && !isOnDownNode(mark));
	const all = index.tasks.get(service.id) ?? [];
	const counted = all.filter(({ state }) => state === 'running').length;
	// Before Docker 20.10, the client left those nodes out.
	const countsDownNodes = parseInt(view.machines.get(view.leader()?.machine ?? '')?.era ?? '') >= 20;
	const updated = slots.filter((cell) => cell.isUpdated).length;
	return {
		id: service.id,
		name: service.name,
		stack: service.stack ?? '',
		shortName: index.shortNames.get(service.id)!,
		order: service.order,
		image: shortImage(service.image),
		ports: service.ports,
		mode: service.mode,
		wanted: isReplicated ? service.replicas : slots.length,
		running: slots.filter((cell) => cell.running).length,
		listed: listed.length,
		isUnnoticed: listed.some(({ lost }) => lost === 'unnoticed'),
		counted: countsDownNodes && isReplicated && listed.length < Math.min(counted, service.replicas) ? counted : 0,
		settings: decidingSettings(service, all, view),
		fullNetwork:
			service.settings && own.some(({ state }) => state === 'new')
				? fullNetworkOf(service, view.bestStore()!)
				: undefined,
		slots,
		update:
			updating && (versions.matter || service.updateState !== 'updating')
				? {
						state: service.updateState,
						message: service.updateMessage,
						image: service.keepsImage ? '' : shortImage(service.image),
						config: isRollback ? service.rollbackConfig : service.updateConfig,
						updated,
						underWay: slots.filter((cell) => cell.underWay).length,
						isRollback
					}
				: undefined,
		seq: view.seqOf(`service ${service.id}`) ?? marks.find((mark) => mark.service === service.name)?.seq
	};
}

/** For the marks that have no task in the store. */
const BLANK = {
	service: '',
	order: 5,
	slot: 0,
	state: 'missing',
	listed: 'missing',
	lost: '',
	desired: 'running',
	health: '',
	since: 0,
	createdAt: 0,
	stopping: false,
	waits: false,
	startsAt: 0,
	err: '',
	digest: '',
	container: '',
	version: '',
	isNewVersion: true,
	replaces: undefined,
	replacedBy: undefined,
	node: '',
	seq: undefined
} as const satisfies Partial<TaskMark>;

/** @param since when its service was last changed */
function ghost(band: ServiceBand, cell: SlotCell, since: number): TaskMark {
	return {
		...BLANK,
		id: `ghost ${band.id} ${cell.key}`,
		name: `${band.name}.${cell.slot}`,
		shortName: `${band.shortName}.${cell.slot}`,
		service: band.name,
		order: band.order,
		slot: cell.slot,
		since,
		createdAt: since,
		image: band.image,
		seq: band.seq
	};
}
