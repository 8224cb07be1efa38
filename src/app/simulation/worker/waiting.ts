import type { LessonState } from '../../../core/lesson/run/runner.ts';
import type { TaskSummary } from '../../../core/trace-events.ts';
import type { ClusterView, SeenEvent } from '../../../core/view/cluster.ts';
import { diagnoseHang, diagnoseService, type Hang } from '../../../core/view/diagnosis/hangs.ts';
import { majorityIn, sidesOf } from '../../../core/view/sides.ts';
import type { WorldApi } from './world-api.ts';

/** Describes the operations that a learner may be waiting for. */
export interface Waits {
	/** True if a command or the swarm is doing work that will finish on its own. */
	isUnderWay: boolean;
	/** The reason why a command is hanging, by machine. */
	hangs: Record<string, Hang>;
}

/** How long a command must run before "Skip the wait" is offered, in virtual ms. */
const SKIPPABLE_AFTER_MS = 1000;
/** The maximum virtual time that one skip covers. */
const MAX_SKIP_MS = 120_000;
/** After a visible change, a skip continues until there has been no further change for this long. */
const QUIET_MS = 1000;
/** The maximum time that a skip continues after the first visible change. */
const BURST_MS = 3000;

export function waitsIn(
	world: Pick<WorldApi, 'view' | 'sim'> & { terminal(machine: string): { isRead(): boolean } }
): Waits {
	const { view, sim } = world;
	const waits: Waits = { isUnderWay: false, hangs: {} };
	for (const command of view.commands) {
		if (command.code !== undefined || sim.now - command.at < SKIPPABLE_AFTER_MS) continue;
		const isRead = world.terminal(command.machine).isRead();
		const hang = diagnoseHang(view, command, sim.now, isRead);
		if (hang) waits.hangs[command.machine] = hang;
		// A command that waits for a leader also finishes on its own, because Docker times out.
		waits.isUnderWay ||= hang ? hang.kind === 'leader' || hang.kind === 'slow' : !isRead;
	}
	waits.isUnderWay ||= isElecting(view) || isSettling(world);
	return waits;
}

/** Returns true if the leader has lost its majority, or if there's no leader although a majority could elect one. */
function isElecting(view: ClusterView): boolean {
	const majority = majorityIn(view);
	const leader = view.leader()?.machine;
	return leader === undefined ? majority !== undefined : !majority?.includes(leader);
}

/** Returns true if tasks are starting or stopping, or if the leader hasn't yet noticed that a node went up or down. */
function isSettling({ view, sim }: Pick<WorldApi, 'view' | 'sim'>): boolean {
	const leader = view.leader()?.machine;
	const store = view.bestStore();
	if (leader === undefined || !store) return false;
	const reached = sidesOf(view).find((side) => side.includes(leader)) ?? [];
	const isReached = (id: string): boolean => reached.some((name) => view.machine(name).nodeId === id);
	const isMisjudged = [...store.nodes.values()].some(({ id, state }) => (state === 'ready') !== isReached(id));
	// Only expect a node's state to change soon after a disruption. A firewalled or locked node stays down forever.
	const last =
		isMisjudged &&
		sim.trace.retained.findLast(({ t, type }) => sim.now - t >= REACTION_MS || DISRUPTIONS.includes(type));
	if (last && sim.now - last.t < REACTION_MS) return true;
	const isStopping = ({ state, desired, nodeId }: TaskSummary): boolean =>
		state === 'running' &&
		(desired === 'shutdown' || desired === 'remove') &&
		store.nodes.get(nodeId)?.state === 'ready';
	if ([...store.tasks.values()].some(isStopping)) return true;
	const isStarting = ({ state, desired }: TaskSummary): boolean =>
		(desired === 'running' || desired === 'ready') && STARTING.includes(state);
	const starting = new Set([...store.tasks.values()].filter(isStarting).map(({ serviceId }) => serviceId));
	const hasNewImage = view.commands.some(
		({ line, code, endedAt }) => code === 0 && sim.now - endedAt < REACTION_MS && PROVIDES_IMAGE.test(line)
	);
	return [...store.services.values()].some((service) => {
		const isUpdating = ['updating', 'rollback_started'].includes(service.updateState);
		if (!isUpdating && !starting.has(service.id) && !hasNewImage) return false;
		const problem = diagnoseService(view, service)?.kind;
		// An update makes progress when tasks fail, but waits forever for a task that can't be scheduled.
		if (isUpdating) return problem !== 'placement';
		return problem ? problem === 'image' && hasNewImage : starting.has(service.id);
	});
}

/** The maximum time that the swarm takes to react to a change, in virtual ms. */
const REACTION_MS = 60_000;
const DISRUPTIONS: readonly SeenEvent['type'][] = ['fault', 'machine', 'engine.swarm', 'raft.role'];
/** Matches commands that can make a missing image available, so that a rejected task's next attempt may succeed. */
const PROVIDES_IMAGE = /\bdocker (?:\w+ )?(?:build|push|pull|load|tag)\b/;
const STARTING = ['new', 'pending', 'assigned', 'accepted', 'preparing', 'ready', 'starting'];

/** Returns true if an event visibly changes a diagram. */
function isVisibleChange(event: SeenEvent): boolean {
	switch (event.type) {
		case 'task.state':
			return event.was !== event.task.state && !STARTING.includes(event.task.state);
		case 'node.state':
			return event.was !== event.node.state;
		case 'container':
			return event.taskId === '' && (event.state === 'running' || event.state === 'exited');
		case 'visit':
			return event.isNews === true;
		case 'discovery.key':
			return event.op !== 'refreshed';
		case 'service.change':
		case 'classic.engine':
			return true;
		default:
			return false;
	}
}

/**
 * Decides when "Skip the wait" ends: when a goal, a prediction's result or the leader changes, when a command exits, or
 * shortly after any other visible change.
 */
export class WaitSkip {
	/** The virtual time at which the skip ends at the latest. It never increases. */
	private deadline: number;
	private changedAt = Infinity;
	private seen: number;
	private readonly results: string;
	private readonly leader: string | undefined;
	/** The IDs of services that were already failing. Further failures of their tasks don't end the skip. */
	private readonly failing: readonly string[];

	constructor(
		private readonly world: Pick<WorldApi, 'view' | 'sim'>,
		private readonly lesson: LessonState | undefined
	) {
		this.deadline = world.sim.now + MAX_SKIP_MS;
		this.seen = world.sim.trace.retained.length;
		this.results = this.resultsNow();
		this.leader = world.view.leader()?.machine;
		const services = [...(world.view.bestStore()?.services.values() ?? [])];
		this.failing = services.filter((service) => diagnoseService(world.view, service)).map(({ id }) => id);
	}

	isOver(): boolean {
		const { sim, view } = this.world;
		const events = sim.trace.retained.slice(this.seen);
		this.seen += events.length;
		if (this.resultsNow() !== this.results || events.some(({ type }) => type === 'command.end')) return true;
		if (view.leader()?.machine !== this.leader) return true;
		if (events.some((event) => isVisibleChange(event) && !this.failsAgain(event))) {
			this.changedAt = sim.now;
			this.deadline = Math.min(this.deadline, sim.now + BURST_MS);
		}
		return sim.now >= Math.min(this.deadline, this.changedAt + QUIET_MS);
	}

	private failsAgain(event: SeenEvent): boolean {
		return event.type === 'task.state' && event.task.state !== 'running' && this.failing.includes(event.task.serviceId);
	}

	private resultsNow(): string {
		const step = this.lesson?.steps[this.lesson.current];
		return JSON.stringify([step?.checks.map(({ passed }) => passed), step?.verdicts]);
	}
}
