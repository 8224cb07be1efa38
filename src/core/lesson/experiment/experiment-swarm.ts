import { DEFAULT_ERA } from '../../era/era.ts';
import { numberedMachines, DEFAULT_NETWORK } from '../../world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../world/recording.ts';
import { World } from '../../world/world.ts';

/** Timeout for a write, as in Docker's client. Writes always time out in a partition without a leader. */
const WRITE_TIMEOUT_MS = 20_000;

/** A temporary swarm that consists only of managers, for measurements. */
export class ExperimentSwarm {
	private readonly world: World;
	private changes = 0;

	constructor(
		readonly managers: readonly string[],
		seed: number
	) {
		this.world = new World({
			version: RECORDING_VERSION,
			seed,
			era: DEFAULT_ERA,
			cluster: { machines: numberedMachines(managers.length, 0), formed: true, network: DEFAULT_NETWORK },
			lesson: '',
			inputs: [],
			end: 0
		});
	}

	/** Adds network delay as if the managers were arranged in a line, with `ms` between neighbours. */
	setDelay(ms: number): void {
		const { managers, world } = this;
		managers.forEach((a, i) => {
			managers.slice(i + 1).forEach((b, gap) => world.net.faults.setLink(a, b, { delayMs: ms * (gap + 1) }));
		});
	}

	/** Drops this fraction (0 to 1) of the Raft messages between managers. */
	setLoss(loss: number): void {
		this.world.net.faults.setKindLoss('raft', loss);
	}

	partition(left: number): void {
		this.world.net.faults.partition([this.managers.slice(0, left), this.managers.slice(left)]);
	}

	wait(ms: number): void {
		this.world.sim.runUntil(this.world.sim.now + ms);
	}

	/**
	 * Writes to the swarm's store through the given manager.
	 * @returns the commit latency in virtual ms, or undefined if the write failed
	 */
	change(manager: string): number | undefined {
		const { sim } = this.world;
		const { engine } = this.world.machine(manager);
		const started = sim.now;
		const body = { Name: `change-${++this.changes}`, Data: 'eA==' };
		let response: { status: number; at: number } | undefined;
		sim.root.spawn(
			(function* () {
				const { status } = yield* engine.handler({ method: 'POST', path: '/configs/create', body });
				response = { status, at: sim.now };
				return 0;
			})(),
			{ name: 'a change that is measured' }
		);
		while (!response && sim.now < started + WRITE_TIMEOUT_MS && sim.step());
		return response && response.status < 300 ? response.at - started : undefined;
	}

	/** Counts how often a manager starts an election during `act`. */
	electionsDuring(act: () => void): number {
		let elections = 0;
		const stop = this.world.sim.trace.listen((event) => {
			if (event.type === 'raft.role' && event.role === 'candidate') elections++;
		});
		act();
		stop();
		return elections;
	}
}
