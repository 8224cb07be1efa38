/** Describes an experiment's plot and its adjustable parameter. The measurements are made in measure.ts. */
interface Experiment {
	parameter: { values: readonly number[]; initial: number };
	/** The values on the x-axis. */
	xs(parameter: number): number[];
	/** Number of data series in the plot. Each run produces one value per series. */
	series: 1 | 2;
	/** The maximum of the y-axis. Defaults to the largest measured value. */
	most?: number;
	/**
	 * A parameter value at which the plot shows no effect. Running with this value doesn't answer the step's question.
	 */
	blank?: number;
}

export const EXPERIMENT_IDS = ['agreement', 'elections', 'split'] as const;
export type ExperimentId = (typeof EXPERIMENT_IDS)[number];

/** The seeds to run each experiment with. The plot combines their results. */
const SEEDS: readonly number[] = [1, 2, 3, 4, 5];

/** How many changes are tried on each side of a partition. */
export const WRITES = 3;

export const EXPERIMENTS: Readonly<Record<ExperimentId, Experiment>> = {
	/** Plots a change's commit time in ms against the number of managers. The parameter is the delay between neighbours, in ms. */
	agreement: { parameter: { values: [0, 10, 40], initial: 10 }, xs: () => [1, 3, 5, 7], series: 1, blank: 0 },
	/** Plots the number of elections in ten minutes against the message loss in percent. The parameter is the number of managers. */
	elections: { parameter: { values: [3, 5], initial: 3 }, xs: () => [0, 20, 40, 50, 60, 70, 80, 90], series: 1 },
	/**
	 * Plots the successful writes on each side of a partition against the number of managers on the left side. The
	 * parameter is the total number of managers.
	 */
	split: {
		parameter: { values: [3, 4, 5, 6, 7], initial: 4 },
		xs: (managers) => Array.from({ length: managers - 1 }, (_, i) => i + 1),
		series: 2,
		most: WRITES
	}
};

/** The inputs of one experiment run: an x value and a random seed. */
export interface Run {
	x: number;
	seed: number;
}

/** The measured values of one run. */
export interface Measurement extends Run {
	values: number[];
}

/** Returns all runs of an experiment, ordered by seed and then by x value. */
export function runsOfExperiment(id: ExperimentId, parameter: number): Run[] {
	return SEEDS.flatMap((seed) => EXPERIMENTS[id].xs(parameter).map((x) => ({ x, seed })));
}
