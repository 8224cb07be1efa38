import {
	runsOfExperiment,
	type ExperimentId,
	type Measurement
} from '../../../../core/lesson/experiment/experiment.ts';
import { startWorker, type WorkerClient } from '../../../simulation/worker-client/client.ts';

/** Runs an experiment's simulations one after another in a dedicated worker. */
export class ExperimentRunner {
	readings = $state.raw<readonly Measurement[]>([]);
	state = $state<'idle' | 'running' | 'stopped' | 'done' | 'failed'>('idle');
	private client: WorkerClient | undefined;

	/**
	 * @param readings saved results to restore
	 * @param all the number of runs in a complete experiment
	 */
	constructor(
		private readonly id: ExperimentId,
		readings: readonly Measurement[] = [],
		all = 0
	) {
		this.readings = readings;
		if (readings.length > 0) this.state = readings.length >= all ? 'done' : 'stopped';
	}

	async start(parameter: number): Promise<void> {
		this.clear();
		const client = startWorker(
			() => {},
			() => this.end('failed')
		);
		this.client = client;
		this.state = 'running';
		for (const run of runsOfExperiment(this.id, parameter)) {
			const reading = await client.use('measure', this.id, parameter, run).catch(() => undefined);
			// Discard the reading if the experiment was stopped or restarted during this run.
			if (this.client !== client) return;
			if (!reading) return this.end('failed');
			this.readings = [...this.readings, reading];
		}
		this.end('done');
	}

	stop(): void {
		if (this.state === 'running') this.end('stopped');
	}

	/** Stops the experiment and discards its readings. */
	clear(): void {
		this.end('idle');
		this.readings = [];
	}

	private end(state: 'idle' | 'stopped' | 'done' | 'failed'): void {
		this.client?.close();
		this.client = undefined;
		this.state = state;
	}
}
