import type {
	Health,
	NodeSummary,
	ResourceAmount,
	ServiceSummary,
	TaskStateName,
	TaskSummary,
	UpdatePace
} from '../../trace-events.ts';
import { byName } from '../by-name.ts';
import type { ClusterView } from '../cluster.ts';
import { shortDigest, shortId } from '../text/names.ts';
import { reservationsByNode, usedLabels, type Reservations } from './constraints.ts';
import { downAt, nextBatchAt } from './countdowns.ts';
import { managerLinks, type ManagerLink } from './links.ts';
import type { Placement } from '../reducers/placements.ts';
import { currentFailures, isGivenUp } from './failures.ts';
import type { StoreView } from '../reducers/stores.ts';
import { hasOldImage, type ImagesView } from './images.ts';
import { rulesOf, type Rule } from './rules.ts';
import { conditionOf, isUnnoticed, markMachine, type MachineMark, type ShapeOf } from '../machine-mark.ts';
import { isRunning, runningContainers, runningTasks } from '../running.ts';
import { blockingSettings, fullNetworkOf, type FullNetwork, type Setting } from '../diagnosis/settings.ts';
import { shortNames } from '../stacks.ts';
import { isEnded, isWanted } from '../task-states.ts';
import { isUpdating, shortImage, Versions, type Difference } from '../versions.ts';
import { visitorsStrips, type VisitorsStrip } from '../requests/visitors.ts';
import { volumesOn, type VolumeMark } from './volumes.ts';
import { sidesOf } from '../sides.ts';
import { dataLosses, lostQuorumIn } from '../worst-news.ts';

/** View model of the Replicas diagram and its text alternative. Times are in virtual ms. */
export interface ReplicasViewModel {
	now: number;
	/** True if the store has at least one node. */
	inSwarm: boolean;
	/**
	 * Machines that are still in a swarm whose last manager has left, each with its number of running task containers.
	 */
	abandoned: { machine: string; running: number }[];
	/** True if there's no leader, so the data may be stale. */
	isOld: boolean;
	/** True if too few managers are left for a majority, even if the leader hasn't noticed yet. */
	hasLostQuorum?: true;
	/** The services, in order of creation. */
	services: ServiceBand[];
	/** One row for each node and for each machine outside the swarm, in machine order. */
	nodeRows: NodeRow[];
	/** Unassigned tasks and placeholders for empty slots, sorted by name. */
	waiting: TaskMark[];
	visitors: VisitorsStrip[];
	/** The trace event of the partition, if there is one. */
	splitSeq: number | undefined;
	/** The images on machines and in registries. Only set if the user has turned on that display. */
	images?: ImagesView;
}

export interface ServiceBand {
	id: string;
	name: string;
	/** The stack's name, or '' if the service isn't part of one. */
	stack: string;
	/** The name without the stack prefix, unless that would be ambiguous. */
	shortName: string;
	/** The service's zero-based index, which determines its colour and pattern. */
	order: number;
	image: string;
	ports: ServiceSummary['ports'];
	mode: ServiceSummary['mode'];
	wanted: number;
	/** Number of desired tasks whose containers are actually running. */
	running: number;
	/**
	 * Number of tasks listed as running on nodes that aren't down. Includes tasks that are stopping, or have stopped
	 * without the managers' knowledge.
	 */
	listed: number;
	/** True if the managers list tasks as running that have actually stopped. */
	isUnnoticed: boolean;
	/**
	 * The running count in `docker service ls`, if it's misleading because it includes tasks on down nodes. Otherwise 0.
	 */
	counted: number;
	rules: Rule[];
	/** The settings that prevent the service's tasks from running. */
	settings: Setting[];
	/** The network that has no free address for the service's new tasks, if any. */
	fullNetwork: FullNetwork | undefined;
	/** The pace of future updates, if it isn't Docker's default. Undefined during an update, which shows its own. */
	pace: ServiceSummary['updateConfig'];
	/** The service's own logging driver, or ''. */
	logDriver: string;
	/** One cell for each desired replica, in slot order. */
	slots: SlotCell[];
	update: UpdateProgress | undefined;
	seq: number | undefined;
}

export interface SlotCell {
	key: string;
	slot: number;
	/** State of the newest task that should run in this slot, or 'missing' if there's none. */
	state: TaskStateName | 'missing';
	running: boolean;
	/** Labels of the slot's desired and current version. Both are '' if versions aren't shown. */
	wantedVersion: string;
	version: string;
	difference?: Difference | undefined;
	/** True if the slot's task is running the service's current version. */
	isUpdated: boolean;
	isSolid: boolean;
	imageAge?: TaskMark['imageAge'];
	/** True while the slot is being updated. */
	underWay: boolean;
}

export interface UpdateProgress {
	state: string;
	message: string;
	/** The new image, or '' if the update doesn't change the image. */
	image: string;
	/** The service's update or rollback settings, if it has any. */
	config: UpdatePace | undefined;
	updated: number;
	underWay: number;
	isRollback: boolean;
	/** When the next tasks will be replaced, if the update is waiting out its delay. */
	nextAt?: number | undefined;
}

export interface NodeRow {
	key: string;
	mark: MachineMark;
	/** True for a machine outside the cluster, such as the learner's laptop. */
	isOutside: boolean;
	link: ManagerLink;
	/** When the leader will mark the node Down, if it's silent. */
	downAt?: number | undefined;
	/** The index of the machine's side in `sidesOf`, or -1 if there's no partition. */
	side: number;
	/** The node's labels that affect where tasks go, such as 'zone=east'. */
	labels: string[];
	reservations: Reservations | undefined;
	/** The node's current tasks and recent failures, sorted by service and slot. */
	tasks: TaskMark[];
	/** The other tasks that have ended, newest first. Only the text alternative lists them. */
	history: TaskMark[];
	/** Standalone containers that are running or paused. */
	containers: TaskMark[];
	volumes: VolumeMark[];
}

/** Returns the tasks and standalone containers to draw on a node, excluding its history. */
export const boxesOf = ({ tasks, containers }: NodeRow): TaskMark[] => [...tasks, ...containers];

export interface TaskMark {
	id: string;
	/** True if this is a standalone container rather than a task. */
	isPlain?: true;
	/** True if the standalone container is paused. */
	isPaused?: boolean;
	/** The display name, such as web.3. A global service's tasks use the service's name. */
	name: string;
	/** The display name without the stack prefix. */
	shortName: string;
	service: string;
	/** The service's zero-based index, which determines the task's colour and pattern. */
	order: number;
	slot: number;
	/** The state to display. 'lost' means that the managers don't know the task's real state. */
	state: TaskStateName | 'lost' | 'missing';
	/** The state that `docker service ps` shows. */
	listed: TaskStateName | 'missing';
	/**
	 * Details for a lost task:
	 * - 'down': its node is down, and its container isn't known to be running.
	 * - 'runs': its node is marked down, but its container is still running.
	 * - 'unnoticed': it has stopped, but the managers haven't detected that.
	 */
	lost: '' | 'down' | 'runs' | 'unnoticed';
	/** Set for both tasks while a slot runs twice, because the managers have replaced a task that they can't reach. */
	copy?: 'old' | 'new';
	/** Set for a service's running tasks while a tag stands for a newer image than one of them has. */
	imageAge?: 'old' | 'new';
	desired: TaskStateName;
	/** The health status. '' if the task has no health check, or has ended for a reason other than being unhealthy. */
	health: Health | '';
	/** Time of the task's last state change. */
	since: number;
	createdAt: number;
	/** True if the task has been told to shut down but hasn't ended yet. */
	stopping: boolean;
	/** True if the task is held in the Ready state until its predecessor stops or its restart delay ends. */
	waits: boolean;
	/** Time at which the task's restart delay ends, or 0 if there's no delay. */
	startsAt: number;
	/** The error that `docker service ps` shows. */
	err: string;
	image: string;
	/** The shortened image digest that the task is pinned to, or '' if there's none. */
	digest: string;
	/** The short container ID, as in `docker ps`, or '' if there's no container. */
	container: string;
	/** The task's version label, or '' if versions aren't shown. */
	version: string;
	difference?: Difference | undefined;
	/** True if the task has its service's current version. */
	isNewVersion: boolean;
	/** The look of the task's version. See `ServiceVersion`. */
	isSolid: boolean;
	/** The task that this one replaces, if any. `node` is '' if it's unknown. */
	replaces: { id: string; node: string; state: TaskStateName | '' } | undefined;
	replacedBy: { id: string; node: string } | undefined;
	node: string;
	reserved?: ResourceAmount | undefined;
	/** Why the task is on its node, or on none. Unknown in a real swarm, and in an unsolved incident. */
	placement?: Placement | undefined;
	seq: number | undefined;
}

/** Maximum number of failed tasks that are drawn on a node. */
const FAILURES_SHOWN = 2;

/**
 * Caches each cluster's latest view model. Several diagrams need it after every event, and it's slow to build for large
 * clusters.
 */
const cache = new WeakMap<ClusterView, { version: number; now: number; shapeOf: ShapeOf; model: ReplicasViewModel }>();

export function replicasView(view: ClusterView, shapeOf: ShapeOf): ReplicasViewModel {
	const { version, now } = view;
	const last = cache.get(view);
	if (last?.version === version && last.now === now && last.shapeOf === shapeOf) return last.model;
	const model = makeView(view, shapeOf);
	cache.set(view, { version, now, shapeOf, model });
	return model;
}

function makeView(view: ClusterView, shapeOf: ShapeOf): ReplicasViewModel {
	const store = view.bestStore();
	const services = [...(store?.services.values() ?? [])].sort((a, b) => a.order - b.order || byName(a.name, b.name));
	const tasks = [...(store?.tasks.values() ?? [])].filter((task) => task.serviceId !== '');
	const index = indexOf(view, store, services, tasks);
	const marks = tasks.map((task) => markTask(view, store, task, index));
	markCopies(marks);
	markImageAges(view, marks, tasks);
	const done = completedTasks(services, tasks, view);
	const bands = services.map((service) => bandOf(view, service, index, marks, done));
	const failed = new Set(marks.filter(hasFailed).map(({ id }) => id));
	const failures = services.flatMap((service) =>
		currentFailures(service, index.tasks.get(service.id) ?? [], ({ id }) => failed.has(id), view)
	);
	const open = { done, failures: new Set(failures.map(({ id }) => id)) };
	const nodeRows = rowsOf(view, store, services, marks, shapeOf, open);
	const waiting = marks.filter((mark) => mark.node === '' && !isEnded(mark.state) && !hasNode(store, mark.id));
	for (const band of bands) {
		for (const cell of band.slots) {
			if (cell.state === 'missing') waiting.push(missingTask(band, cell, view.changedAt.get(band.id) ?? 0));
		}
	}
	return {
		now: view.now,
		inSwarm: (store?.nodes.size ?? 0) > 0,
		abandoned: store ? [] : abandonedIn(view),
		isOld: (store?.nodes.size ?? 0) > 0 && !view.leader(),
		...(lostQuorumIn(view) && { hasLostQuorum: true }),
		services: bands,
		nodeRows,
		waiting: waiting.sort((a, b) => byName(a.name, b.name)),
		visitors: visitorsStrips(view),
		splitSeq: view.partition.length > 0 ? view.seqOf('partition') : undefined
	};
}

function markCopies(marks: readonly TaskMark[]): void {
	for (const old of marks.filter(({ lost, slot }) => lost === 'runs' && slot > 0)) {
		const newer = marks.find(
			({ name, state, lost, createdAt }) =>
				name === old.name && createdAt > old.createdAt && (state === 'running' || lost === 'runs')
		);
		if (!newer) continue;
		old.copy = 'old';
		newer.copy ??= 'new';
	}
}

/** @param tasks the marks' tasks, in the same order */
function markImageAges(view: ClusterView, marks: readonly TaskMark[], tasks: readonly TaskSummary[]): void {
	if (view.seenBy !== '' || view.images.registries.size + view.images.outside.size === 0) return;
	const old = marks.filter(({ state, node }, i) => {
		const { image, containerId } = tasks[i]!;
		return (
			state === 'running' && hasOldImage(view, image, view.machines.get(node)?.containers.get(containerId)?.digest)
		);
	});
	const outdated = new Set(old.map(({ service, image }) => `${service} ${image}`));
	for (const mark of marks)
		if (mark.state === 'running' && outdated.has(`${mark.service} ${mark.image}`)) mark.imageAge = 'new';
	for (const mark of old) mark.imageAge = 'old';
}

function abandonedIn(view: ClusterView): ReplicasViewModel['abandoned'] {
	return [...view.machines.entries()]
		.filter(([name, { swarm }]) => swarm === 'active' && conditionOf(view, name) === 'up')
		.map(([machine, state]) => ({
			machine,
			running: runningContainers(state).filter(({ taskId }) => taskId !== '').length
		}));
}

/** Lookup tables that are built once per view model, because a service may have thousands of tasks. */
interface TaskIndex {
	services: ReadonlyMap<string, ServiceSummary>;
	/** Service names without their stack prefix, by service ID. */
	shortNames: ReadonlyMap<string, string>;
	/** Tasks by service ID. */
	tasks: ReadonlyMap<string, TaskSummary[]>;
	/** Version labels by service ID. */
	versions: ReadonlyMap<string, Versions>;
	/** Maps a task's ID to the task that replaces it. */
	successors: ReadonlyMap<string, TaskSummary>;
	/** Machine names by node ID. */
	machines: ReadonlyMap<string, string>;
	/** IDs of the nodes whose listed state may be out of date. */
	unnoticed: ReadonlySet<string>;
	/** IDs of the tasks whose containers are running. Undefined in a single manager's view. */
	running: ReadonlySet<string> | undefined;
}

function indexOf(
	view: ClusterView,
	store: StoreView | undefined,
	services: ServiceSummary[],
	tasks: TaskSummary[]
): TaskIndex {
	const byService = Map.groupBy(tasks, ({ serviceId }) => serviceId);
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
		// Without a leader, the store isn't updated, so every node's state may be out of date.
		unnoticed: new Set(
			[...(store?.nodes.values() ?? [])]
				.filter(
					(node) =>
						!view.leader() ||
						node.state === 'unknown' ||
						isUnnoticed(markMachine(view, node.hostname, node, () => 'worker'))
				)
				.map(({ id }) => id)
		),
		running: view.seenBy === '' ? runningTasks(view) : undefined
	};
}

function hasNode(store: StoreView | undefined, taskId: string): boolean {
	return (store?.tasks.get(taskId)?.nodeId ?? '') !== '';
}

/**
 * Returns the IDs of the tasks that completed successfully and weren't replaced, as with the `on-failure` restart
 * policy.
 */
function completedTasks(services: ServiceSummary[], tasks: TaskSummary[], view: ClusterView): ReadonlySet<string> {
	const newest = new Map<string, TaskSummary>();
	const byId = new Map(services.map((service) => [service.id, service]));
	for (const task of tasks) {
		if (byId.get(task.serviceId)?.mode !== 'replicated') continue;
		const key = `${task.serviceId} ${task.slot}`;
		const other = newest.get(key);
		if (!other || isNewer(task, other)) newest.set(key, task);
	}
	const isDone = (task: TaskSummary): boolean =>
		task.state === 'complete' && !isGivenUp(task, byId.get(task.serviceId)!, view);
	return new Set([...newest.values()].filter(isDone).map(({ id }) => id));
}

function isNewer(task: TaskSummary, other: TaskSummary): boolean {
	return isWanted(task) === isWanted(other) ? task.createdAt > other.createdAt : isWanted(task);
}

function rowsOf(
	view: ClusterView,
	store: StoreView | undefined,
	services: ServiceSummary[],
	marks: TaskMark[],
	shapeOf: ShapeOf,
	open: VisibleEndedTasks
): NodeRow[] {
	const nodeRows: NodeRow[] = [];
	const places = new Map([...view.machines.keys()].map((name, i) => [name, i]));
	const rank = (name: string): number => places.get(name) ?? places.size;
	// If a machine has rejoined the swarm, sort its old nodes before the current one.
	const isCurrent = ({ id, hostname }: NodeSummary): number => Number(view.machines.get(hostname)?.nodeId === id);
	const nodes = [...(store?.nodes.values() ?? [])].sort(
		(a, b) => rank(a.hostname) - rank(b.hostname) || isCurrent(a) - isCurrent(b) || (a.id < b.id ? -1 : 1)
	);
	const lastOf = new Map(nodes.map((node) => [node.hostname, node]));
	const marksOf = Map.groupBy(marks, ({ id }) => store?.tasks.get(id)?.nodeId ?? '');
	const labelsOf = usedLabels(services, view.lessonLabels);
	const reservations = reservationsByNode(nodes, services, [...(store?.tasks.values() ?? [])]);
	const linkOf = managerLinks(view);
	const losses = dataLosses(view);
	const sides = view.partition.length > 0 ? sidesOf(view) : [];
	const placeOf = (mark: MachineMark): Pick<NodeRow, 'mark' | 'isOutside' | 'link' | 'side'> => ({
		mark,
		isOutside: view.machines.get(mark.machine)?.isOutside ?? false,
		link: linkOf(mark),
		side: sides.findIndex(({ machines }) => machines.includes(mark.machine))
	});
	for (const node of nodes) {
		const mark = markMachine(view, node.hostname || node.id.slice(0, 8), node, shapeOf);
		const place = placeOf(mark);
		const isSilent = isUnnoticed(mark) || (place.link === 'network' && mark.state !== 'down');
		nodeRows.push({
			key: node.id,
			...place,
			downAt: isSilent ? downAt(view, node.id) : undefined,
			labels: labelsOf(node),
			reservations: reservations.get(node.id),
			volumes: mark.isFormer ? [] : volumesOn(view, mark.machine, services, losses),
			containers: node === lastOf.get(node.hostname) ? containersOn(view, mark.machine) : [],
			...splitHistory(marksOf.get(node.id) ?? [], open)
		});
	}
	const known = new Set(nodes.map((node) => node.hostname));
	for (const name of places.keys()) {
		if (known.has(name)) continue;
		const mark = markMachine(view, name, undefined, shapeOf);
		nodeRows.push({
			key: `machine ${name}`,
			...placeOf(mark),
			labels: [],
			reservations: undefined,
			tasks: [],
			history: [],
			containers: containersOn(view, name),
			volumes: volumesOn(view, name, services, losses)
		});
	}
	return nodeRows.sort((a, b) => rank(a.mark.machine) - rank(b.mark.machine));
}

function containersOn(view: ClusterView, node: string): TaskMark[] {
	const machine = view.machines.get(node);
	// A manager's view has no standalone containers, because managers only track tasks.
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

/** IDs of the ended tasks that stay visible instead of moving to the history. */
interface VisibleEndedTasks {
	done: ReadonlySet<string>;
	failures: ReadonlySet<string>;
}

function splitHistory(
	marks: TaskMark[],
	{ done, failures }: VisibleEndedTasks
): { tasks: TaskMark[]; history: TaskMark[] } {
	const isCurrent = (mark: TaskMark): boolean => !isEnded(mark.state) || done.has(mark.id);
	const current = marks.filter(isCurrent);
	const ended = marks.filter((mark) => !isCurrent(mark)).sort((a, b) => b.since - a.since || (a.id < b.id ? -1 : 1));
	// A node that rejects a service's tasks again and again only shows the last of them.
	const isRepeated = (mark: TaskMark, i: number, all: TaskMark[]): boolean =>
		mark.state === 'rejected' &&
		all.slice(0, i).some(({ service, err }) => service === mark.service && err === mark.err);
	const shown = ended
		.filter(({ id }) => failures.has(id))
		.filter((mark, i, all) => !isRepeated(mark, i, all))
		.slice(0, FAILURES_SHOWN);
	const history = ended.filter((mark) => !shown.includes(mark));
	const byPlace = (a: TaskMark, b: TaskMark): number =>
		a.order - b.order || a.slot - b.slot || b.createdAt - a.createdAt || (a.id < b.id ? -1 : 1);
	return { tasks: [...current, ...shown].sort(byPlace), history };
}

function markTask(view: ClusterView, store: StoreView | undefined, task: TaskSummary, index: TaskIndex): TaskMark {
	const service = index.services.get(task.serviceId);
	const node = store?.nodes.get(task.nodeId);
	// Only the first successor counts as a replacement. A task created by scaling down and up again replaces nothing.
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
		difference: versions?.differenceOf(task),
		isNewVersion: service !== undefined && versions?.isWanted(task) === true,
		isSolid: versions?.isSolid(task) ?? false,
		replaces: replaced && {
			id: replaced.id,
			node: view.machineOfNode(replaced.nodeId),
			state: replaced.state
		},
		replacedBy: successor && { id: successor.id, node: index.machines.get(successor.nodeId) ?? '' },
		node: index.machines.get(task.nodeId) ?? '',
		reserved: task.reserved?.value,
		placement: view.placements.get(task.id),
		seq: view.seqOf(`task ${task.id}`)
	};
}

function healthOf(view: ClusterView, task: TaskSummary, { machines }: TaskIndex): TaskMark['health'] {
	if (task.err.includes('unhealthy container')) return 'unhealthy';
	// A manager's view has no health status, because managers only see task states.
	if (view.seenBy !== '') return '';
	const health = view.machines.get(machines.get(task.nodeId) ?? '')?.containers.get(task.containerId)?.health ?? '';
	// Ignore health checks that fail while the task is being stopped for another reason.
	if (task.state === 'shutdown' || (health === 'unhealthy' && !isEnded(task.state) && !isWanted(task))) return '';
	return isEnded(task.state) && health !== 'unhealthy' ? '' : health;
}

function isOnDownNode({ lost }: TaskMark): boolean {
	return lost === 'down' || lost === 'runs';
}

function lostOf(task: TaskSummary, isDown: boolean, { running, unnoticed }: TaskIndex): TaskMark['lost'] {
	if (isEnded(task.state)) return '';
	if (isDown) return running?.has(task.id) ? 'runs' : 'down';
	if (task.state !== 'running' || running?.has(task.id) !== false) return '';
	// A task that was told to stop is already drawn as stopping, and its node is about to report the end.
	return isWanted(task) || unnoticed.has(task.nodeId) ? 'unnoticed' : '';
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
		// An updated job starts over, so only count the tasks of its current spec version.
		(task) => (isWanted(task) || done.has(task.id)) && (!isJob || task.specVersion === service.specVersion)
	);
	const versions = index.versions.get(service.id) ?? new Versions(service, []);
	const isReplicated = service.mode === 'replicated' || service.mode === 'replicated-job';
	const bySlot = Map.groupBy(own, (task) => (isReplicated ? String(task.slot) : task.nodeId));
	const keys = [...bySlot.keys()];
	if (isReplicated) {
		for (let slot = 1; keys.length < service.replicas; slot++) if (!bySlot.has(String(slot))) keys.push(String(slot));
		keys.sort((a, b) => Number(a) - Number(b));
	}
	const updating = isUpdating(service);
	const isRollback = service.updateState.startsWith('rollback');
	const runs = (task: TaskSummary): boolean =>
		index.running ? isRunning(task, index.running) : task.state === 'running';
	const ages = new Map(marks.flatMap(({ id, imageAge }) => (imageAge ? [[id, imageAge] as const] : [])));
	const slots = keys.map((key): SlotCell => {
		// A slot can have two tasks during an update. Show the newer one.
		const task = [...(bySlot.get(key) ?? [])].sort((a, b) => b.createdAt - a.createdAt)[0];
		const shown = bySlot.get(key)?.findLast(runs);
		return {
			key,
			slot: isReplicated ? Number(key) : 0,
			state: task?.state ?? 'missing',
			running: (bySlot.get(key) ?? []).some(runs),
			wantedVersion: versions.wanted,
			version: task ? versions.labelOf(task) : '',
			difference: task && versions.differenceOf(task),
			isUpdated: task?.state === 'running' && versions.isWanted(task),
			isSolid: shown !== undefined && versions.isSolid(shown),
			...(task && ages.has(task.id) && { imageAge: ages.get(task.id) }),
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
	// Since Docker 20.10, `docker service ls` also counts tasks on nodes that are down.
	const countsDownNodes = parseInt(view.machines.get(view.leader()?.machine ?? '')?.era ?? '') >= 20;
	const updated = slots.filter((cell) => cell.isUpdated).length;
	const underWay = slots.filter((cell) => cell.underWay).length;
	const pace = service.updateConfig;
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
		rules: rulesOf(service),
		settings: blockingSettings(service, all, view),
		fullNetwork:
			service.settings && own.some(({ state }) => state === 'new')
				? fullNetworkOf(service, view.bestStore()!)
				: undefined,
		pace: !updating && pace && (pace.parallelism !== 1 || pace.delayMs > 0) ? pace : undefined,
		logDriver: service.logDriver ?? '',
		slots,
		update:
			updating && (versions.matter || service.updateState !== 'updating')
				? {
						state: service.updateState,
						message: service.updateMessage,
						image: service.keepsImage ? '' : shortImage(service.image),
						config: isRollback ? service.rollbackConfig : service.updateConfig,
						updated,
						underWay,
						isRollback,
						// The delay also follows the last batch.
						nextAt: updated + underWay < slots.length ? nextBatchAt(view, service.id) : undefined
					}
				: undefined,
		seq: view.seqOf(`service ${service.id}`) ?? marks.find((mark) => mark.service === service.name)?.seq
	};
}

/** Default fields for entries without a task in the store: empty slots and standalone containers. */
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
	isSolid: false,
	replaces: undefined,
	replacedBy: undefined,
	node: '',
	seq: undefined
} as const satisfies Partial<TaskMark>;

/**
 * Creates a placeholder for a slot that has no task.
 * @param since the time of the service's last change
 */
function missingTask(band: ServiceBand, cell: SlotCell, since: number): TaskMark {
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
