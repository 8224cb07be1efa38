import type { Sim } from '../../sim/sim.ts';
import type { TaskSummary } from '../../trace-events.ts';
import type { ClusterView, SeenEvent } from '../../view/cluster.ts';
import { diagnoseHang, diagnoseService, type Hang } from '../../view/diagnosis/hangs.ts';
import { majorityIn, sidesOf } from '../../view/sides.ts';

interface Simulation {
	view: ClusterView;
	sim: Sim;
}

/** Describes the operations that a learner may be waiting for. */
export interface Waits {
	/** True if a command or the swarm is doing work that will finish on its own. */
	isUnderWay: boolean;
	/** The reason why a command is hanging, by machine. */
	hangs: Record<string, Hang>;
}

/** How long a command must run before "Skip the wait" is offered, in virtual ms. */
const SKIPPABLE_AFTER_MS = 1000;

export function waitsIn(world: Simulation & { terminal(machine: string): { isRead(): boolean } }): Waits {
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
function isSettling({ view, sim }: Simulation): boolean {
	const leader = view.leader()?.machine;
	const store = view.bestStore();
	if (leader === undefined || !store) return false;
	const reached = sidesOf(view).find(({ members }) => members.includes(leader))?.members ?? [];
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
export const STARTING = ['new', 'pending', 'assigned', 'accepted', 'preparing', 'ready', 'starting'];
