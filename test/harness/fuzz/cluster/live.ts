import { DEFAULT_ERA } from '../../../../src/core/era/era.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION, type Recording } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { UNLOCK_KEY, WORKER_TOKEN } from './commands.ts';
import type { Invariant, Problem } from './invariants.ts';
import type { Plan } from './plan.ts';
import { unmetGoals } from './settled.ts';
import { watched } from './watch.ts';

/** After the last repair: an old leader's Unknown, a restart delay, an update, and a retry of each. */
const SETTLE_MS = 300_000;
/** A cluster that has been fine for so long is left alone. */
const FINE_MS = 15_000;
const LOOK_MS = 1000;
/** How often we look whether it's fine: that takes longer. */
const FINE_LOOK_MS = 5000;

export interface Life {
	world: World;
	/** Invariants that were broken. Empty is good. */
	problems: readonly Problem[];
	/** How often each invariant was checked. */
	checks: Readonly<Record<Invariant, number>>;
	/** Entries that the managers agreed on. */
	commits: number;
	recording: Recording;
}

/**
 * Does everything in a plan to a cluster, repairs it, and gives it time to settle. Invariants are checked all the time.
 * @param onFormed called when the cluster is there and nothing has happened to it yet
 */
export function live({ seed, managers, workers, deeds }: Plan, onFormed = (): void => {}): Life {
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
		for (const deed of deeds) {
			if ('fault' in deed) world.fault(deed.fault);
			else world.run(deed.machine, withSecrets(deed.command, world), () => {});
			world.sim.runUntil(world.sim.now + deed.waitMs);
		}
		world.fault('repair');
		settle(world, look);
	});
	const { problems, checks } = findings;
	return { world, problems, checks, commits, recording: world.recording() };
}

/** Puts in what only the swarm knows. */
function withSecrets(command: string, { view }: World): string {
	const { workerToken = 'none', unlockKey = 'none' } = view.bestStore()?.swarm ?? {};
	return command.replace(WORKER_TOKEN, workerToken).replace(UNLOCK_KEY, unlockKey);
}

/** Lets time pass until the cluster has been fine for a while. */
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
