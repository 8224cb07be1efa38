import { WRITES, type ExperimentId, type Measurement, type Run } from './experiment.ts';
import { ExperimentSwarm } from './experiment-swarm.ts';

const CHANGES = 15;
/** Pause between writes. It doesn't divide a second evenly, so the writes aren't in phase with Raft's ticks. */
const BETWEEN_CHANGES_MS = 137;
const TEN_MINUTES_MS = 600_000;
/**
 * Time for both sides of a partition to settle. A leader without a quorum steps down after 10 seconds, and an election
 * takes another 10 to 20.
 */
const PARTITION_SETTLE_MS = 45_000;

/** For each experiment, the function that simulates one swarm and returns its measurements. */
const RUNS: Readonly<Record<ExperimentId, (x: number, parameter: number, seed: number) => number[]>> = {
	agreement(managers, spreadMs, seed) {
		const swarm = new ExperimentSwarm(names(managers), seed);
		swarm.setDelay(spreadMs);
		swarm.wait(1000);
		let sum = 0;
		for (let i = 0; i < CHANGES; i++) {
			sum += swarm.change('mgr1') ?? 0;
			swarm.wait(BETWEEN_CHANGES_MS);
		}
		return [sum / CHANGES];
	},
	elections(percent, managers, seed) {
		const swarm = new ExperimentSwarm(names(managers), seed);
		swarm.setLoss(percent / 100);
		return [swarm.electionsDuring(() => swarm.wait(TEN_MINUTES_MS))];
	},
	split(left, managers, seed) {
		const swarm = new ExperimentSwarm(names(managers), seed);
		swarm.partition(left);
		swarm.wait(PARTITION_SETTLE_MS);
		const writes = (manager: string): number =>
			Array.from({ length: WRITES }, () => swarm.change(manager)).filter((ms) => ms !== undefined).length;
		return [writes('mgr1'), writes(`mgr${managers}`)];
	}
};

/** Simulates a swarm and measures it. The same run always gives the same numbers, in Node and in the browser. */
export function measure(id: ExperimentId, parameter: number, { x, seed }: Run): Measurement {
	return { x, seed, values: RUNS[id](x, parameter, seed) };
}

function names(count: number): string[] {
	return Array.from({ length: count }, (_, i) => `mgr${i + 1}`);
}
