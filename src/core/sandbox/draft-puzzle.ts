// Finds what has worked earlier in a sandbox's session, and doesn't anymore.
import { takeSnapshot, type Snapshot } from '../lesson/snapshot/snapshot.ts';
import type { SeenEvent } from '../view/cluster.ts';
import { hasData } from '../view/reducers/volumes.ts';
import { MAX_PUZZLE_GOALS, type PuzzleGoal } from '../world/puzzle.ts';
import type { Recording } from '../world/recording.ts';
import { World } from '../world/world.ts';
import { checkOf, takesTasks } from './goal-check.ts';
import { probePorts } from './probe-ports.ts';
import { portsOf, tryGoals, type WatchedGoal } from './try-goals.ts';
import { withPuzzle } from './with-puzzle.ts';

export interface PuzzleDraft {
	/** The goals to choose from, with the worst damage first. */
	goals: PuzzleGoal[];
	/** The trace's hash when the puzzle begins. The sentence and the chosen goals don't change it. */
	hash: string;
	/** The machine whose terminal opens first. The sender's own choice could point at the cause. */
	terminal: string;
}

/** How long the broken swarm is left alone to see what heals, in virtual ms. That's more than a fix gets. */
const HEALING_MS = 300_000;
const SAMPLE_MS = 1000;
/** The cluster is looked at for this long after a change, in virtual ms, because a new container has to stay up first. */
const AFTER_CHANGE_MS = 4000;
const CHANGES: ReadonlySet<SeenEvent['type']> = new Set(['container', 'volume', 'raft.role', 'store.apply', 'command']);
/** Each probe of an earlier time takes a replay, so a port gets no more than this many. */
const MAX_PROBES = 6;
const ORDER: readonly PuzzleGoal['kind'][] = ['data', 'quorum', 'port', 'replicas', 'node'];

export function draftPuzzle(recording: Recording): PuzzleDraft {
	const handedOver = withPuzzle(recording, { symptom: '', goals: [] });
	const world = new World(handedOver);
	const { sim, view } = world;
	const watched = watchSession(world, recording.end);
	sim.runUntil(handedOver.end);
	const hash = sim.trace.hash();
	const running = world.machines.filter(({ isOn }) => isOn).map(({ hostname }) => hostname);
	const terminal = view.managers().find((name) => running.includes(name)) ?? running[0] ?? world.machines[0]!.hostname;
	const visited = portsOf(watched.map(({ goal }) => goal));
	const tried = watched.filter(({ goal }) => goal.kind !== 'port' || visited.includes(goal.port));
	const shortfalls = tryGoals(world, tried, HEALING_MS);
	const broken = tried.flatMap(({ goal }, i) => (shortfalls[i] ? goal : []));
	const proven = [...broken.filter(({ kind }) => kind !== 'port'), ...answeredPorts(recording, broken)];
	// Of several states that have been lost, the goal is the latest.
	const latest = [...new Map(proven.map((goal) => [subjectOf(goal), goal])).values()];
	const goals = ORDER.flatMap((kind) => latest.filter((goal) => goal.kind === kind)).slice(0, MAX_PUZZLE_GOALS);
	return { goals, hash, terminal };
}

function subjectOf(goal: PuzzleGoal): string {
	if (goal.kind === 'port') return `port ${goal.port}`;
	return `${goal.kind} ${'service' in goal ? goal.service : goal.kind === 'node' ? goal.machine : ''}`;
}

/** Runs a world up to `end`, and returns each state in which something worked, in order. */
function watchSession(world: World, end: number): WatchedGoal[] {
	const { sim, view } = world;
	const all: WatchedGoal[] = [];
	const latest = new Map<string, { entry: WatchedGoal; actions: number }>();
	let [changedAt, actions] = [sim.now, 0];
	sim.trace.listen(({ type, t }) => {
		if (CHANGES.has(type)) changedAt = t;
		if (type === 'command' || type === 'fault') actions++;
	});
	for (; sim.now < end; sim.runUntil(Math.min(end, sim.now + SAMPLE_MS))) {
		if (sim.now - changedAt > AFTER_CHANGE_MS) continue;
		const now = takeSnapshot(view);
		for (const goal of workingIn(now, world)) {
			const entry = { goal, check: checkOf(goal, world, now) };
			if (entry.check(now)) continue;
			const last = latest.get(subjectOf(goal));
			// Only requests show whether a port answers, so each of the user's actions may have ended a state of it.
			const isSameState = last && !last.entry.check(now) && (goal.kind !== 'port' || last.actions === actions);
			if (isSameState) Object.assign(last.entry, entry);
			else {
				all.push(entry);
				latest.set(subjectOf(goal), { entry, actions });
			}
		}
	}
	return all;
}

/** Returns what seems to work now. A port has yet to show that it answers. */
function workingIn(now: Snapshot, world: World): PuzzleGoal[] {
	const workedAt = world.sim.now;
	const volumes = [...world.view.machines.values()].flatMap((machine) => [...machine.volumes.values()]);
	const goals: PuzzleGoal[] = Object.keys(now.nodes).flatMap((machine) =>
		takesTasks(now, machine) ? { kind: 'node', machine, workedAt } : []
	);
	if (now.swarm.quorum) goals.push({ kind: 'quorum', workedAt });
	for (const [service, { running, desired, outdated, ports, image }] of Object.entries(now.services)) {
		if (running === 0) continue;
		if (volumes.some(({ user, content }) => user?.task.replace(/\.\d+$/, '') === service && hasData(content)))
			goals.push({ kind: 'data', service, workedAt });
		if (running !== desired || outdated > 0) continue;
		goals.push({ kind: 'replicas', service, count: running, image: image.replace(/:[\w.-]{1,128}$/, ''), workedAt });
		for (const port of ports) goals.push({ kind: 'port', port, service, workedAt });
	}
	return goals;
}

/** Returns one goal for each port that has really answered at one of its goals' times. */
function answeredPorts(recording: Recording, goals: readonly PuzzleGoal[]): PuzzleGoal[] {
	const candidates = portsOf(goals).flatMap((port) => {
		const own = goals.filter((goal) => goal.kind === 'port' && goal.port === port);
		const every = Math.ceil(own.length / MAX_PROBES);
		return own.filter((_, i) => i % every === 0);
	});
	const answered = new Map<string, PuzzleGoal>();
	// The earliest times come first, because their replays are the shortest.
	for (const t of new Set(candidates.map(({ workedAt }) => workedAt).sort((a, b) => a - b))) {
		const due = candidates.filter((goal) => goal.workedAt === t && !answered.has(subjectOf(goal)));
		if (due.length === 0) continue;
		const served = probePorts(recording, t, portsOf(due));
		for (const goal of due) if (goal.kind === 'port' && served.has(goal.port)) answered.set(subjectOf(goal), goal);
	}
	return [...answered.values()];
}
