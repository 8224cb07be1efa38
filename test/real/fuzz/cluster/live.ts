import { DEFAULT_ERA } from '../../../../src/core/era/era.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION, type Recording } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { UNLOCK_KEY, WORKER_TOKEN } from './commands.ts';
import type { Invariant, Problem } from './invariants.ts';
import type { Plan } from './plan.ts';
import { unmetGoals } from './settled.ts';
import { watched } from './watch.ts';

/**
 * Time allowed to converge after the last repair. It's enough for an old leader's node to leave the Unknown state, a
 * restart delay and an update, even if each has to happen twice.
 */
const SETTLE_MS = 300_000;
/** The run ends once the cluster has been healthy for this long. */
const FINE_MS = 15_000;
const LOOK_MS = 1000;
/** Interval between checks of the cluster's health, which are relatively slow. */
const FINE_LOOK_MS = 5000;

export interface Life {
	world: World;
	/** Invariant violations. Empty if the run passed. */
	problems: readonly Problem[];
	/** How often each invariant was checked. */
	checks: Readonly<Record<Invariant, number>>;
	/** The number of committed Raft entries. */
	commits: number;
	recording: Recording;
}

/**
 * Runs a plan on a cluster, repairs the cluster and lets it settle. Invariants are checked throughout.
 * @param onFormed called after the cluster has formed, before the plan's first step
 */
export function live({ seed, managers, workers, steps, oversized = [] }: Plan, onFormed = (): void => {}): Life {
	const cluster = { machines: numberedMachines(managers, workers), formed: true, network: DEFAULT_NETWORK };
	const world = new World({
		version: RECORDING_VERSION,
		seed,
		era: DEFAULT_ERA,
		cluster,
		lesson: '',
		inputs: [],
		end: 0
	});
	onFormed();
	const { findings, commits } = watched(world, (look) => {
		for (const step of steps) {
			if ('fault' in step) world.fault(step.fault);
			else world.run(step.machine, withSecrets(step.command, world), () => {});
			world.sim.runUntil(world.sim.now + step.waitMs);
		}
		world.fault('repair');
		remove(oversized, world);
		settle(world, look);
	});
	const { problems, checks } = findings;
	return { world, problems, checks, commits, recording: world.recording() };
}

/** Replaces placeholders, such as join tokens, with the swarm's current values. */
function withSecrets(command: string, { view }: World): string {
	const { workerToken = 'none', unlockKey = 'none' } = view.bestStore()?.swarm ?? {};
	return command.replace(WORKER_TOKEN, workerToken).replace(UNLOCK_KEY, unlockKey);
}

/**
 * Removes services, and tries again while that fails. After a long partition, TCP can take two minutes to retransmit, and
 * a manager with an old log can spoil every election until then.
 */
function remove(services: readonly string[], world: World): void {
	const { sim, view } = world;
	const deadline = sim.now + SETTLE_MS;
	while (sim.now < deadline) {
		const left = [...(view.bestStore()?.services.values() ?? [])].filter(({ name }) => services.includes(name));
		if (left.length === 0) return;
		const leader = view.leader()?.machine;
		if (leader) for (const { name } of left) world.run(leader, `docker service rm ${name}`, () => {});
		sim.runUntil(sim.now + FINE_LOOK_MS);
	}
}

/** Advances time until the cluster has been healthy for FINE_MS. */
function settle(world: World, look: (calmMs: number) => void): void {
	const { sim, view } = world;
	const calmSince = sim.now;
	const unlocked = new Set<string>();
	let fineSince = Infinity;
	while (sim.now < calmSince + SETTLE_MS && sim.now - fineSince < FINE_MS) {
		sim.runUntil(sim.now + LOOK_MS);
		look(sim.now - calmSince);
		for (const { name, swarm } of view.machines.values()) {
			if (swarm !== 'locked' || unlocked.has(name)) continue;
			unlocked.add(name);
			world.run(name, withSecrets(`echo ${UNLOCK_KEY} | docker swarm unlock`, world), () => {});
		}
		if ((sim.now - calmSince) % FINE_LOOK_MS >= LOOK_MS) continue;
		if (unmetGoals(world).length > 0) fineSince = Infinity;
		else fineSince = Math.min(fineSince, sim.now);
	}
}
