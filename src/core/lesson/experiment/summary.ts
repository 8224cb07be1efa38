import { EXPERIMENTS, type ExperimentId, type Measurement } from './experiment.ts';

/** Statistics over all runs, for one x value and one data series. */
export interface Spread {
	median: number;
	least: number;
	most: number;
}

export interface DataPoint {
	x: number;
	/** Number of finished runs for this x value. */
	worlds: number;
	/** Statistics for each data series. Empty until a run has finished. */
	spreads: Spread[];
}

export interface Summary {
	places: DataPoint[];
	/** The largest value on the y-axis. */
	most: number;
}

/** Aggregates an experiment's measurements for its plot and table. */
export function summarise(id: ExperimentId, parameter: number, readings: readonly Measurement[]): Summary {
	const { xs, series, most } = EXPERIMENTS[id];
	const places = xs(parameter).map((x): DataPoint => {
		const here = readings.filter((reading) => reading.x === x);
		const spreads = Array.from({ length: here.length === 0 ? 0 : series }, (_, i) =>
			spreadOf(here.map(({ values }) => values[i]!))
		);
		return { x, worlds: here.length, spreads };
	});
	const reached = places.flatMap(({ spreads }) => spreads.map((spread) => spread.most));
	return { places, most: most ?? Math.max(1, ...reached) };
}

function spreadOf(values: readonly number[]): Spread {
	const sorted = [...values].sort((a, b) => a - b);
	return { median: sorted[Math.floor((sorted.length - 1) / 2)]!, least: sorted[0]!, most: sorted.at(-1)! };
}
