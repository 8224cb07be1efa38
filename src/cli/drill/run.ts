import { availableParallelism } from 'node:os';
import { setImmediate, setTimeout } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { drill } from '../../core/drill/drill.ts';
import type { BatchQueue } from '../../core/drill/run-tests.ts';
import { withSources, type DrillInput, type Source } from '../../core/drill/input.ts';
import type { Progress, Report, Run } from '../../core/drill/report.ts';
import '../../common/eager-world.ts';
import type { Job } from './thread.ts';

/** A thread has to load the simulation and deploy the stack before it's of any use. */
const SERVICES_PER_THREAD = 5;
const WAIT_MS = 20;

/**
 * Drills a stack, on as many processors as it can keep busy.
 * @throws CannotDrill
 */
export async function runDrill(
	order: DrillInput,
	onProgress: (progress: Progress) => void,
	processors = availableParallelism()
): Promise<Report> {
	const pool = new Pool(order, processors);
	const steps = drill(pool.order, (sources, services) => pool.share(sources, services));
	try {
		for (;;) {
			const { done, value } = steps.next();
			if (done) return value;
			onProgress(value);
			await pool.pause();
		}
	} finally {
		await pool.close();
	}
}

/** The threads that help this one. */
class Pool {
	/** It reads each file and variable once, so that all threads and trials see the same. */
	readonly order: DrillInput;
	/** This thread has no batch left. */
	private isWaiting = false;
	private readonly files: Job['files'] = new Map();
	private readonly variables: Job['variables'] = new Map();
	private readonly workers: Worker[] = [];
	private finished = new Map<number, Run[]>();
	private failure: Error | undefined;

	constructor(
		order: DrillInput,
		private readonly processors: number
	) {
		const { files, variables } = this;
		this.order = {
			...order,
			read: (path) => (files.has(path) ? files : files.set(path, order.read(path))).get(path),
			variable: (name) => (variables.has(name) ? variables : variables.set(name, order.variable(name))).get(name)
		};
	}

	share(sources: Source[], services: number): BatchQueue | undefined {
		const threads = Math.min(this.processors, Math.floor(services / SERVICES_PER_THREAD));
		if (threads < 2) return undefined;
		while (this.workers.length < threads - 1) this.workers.push(this.start());
		const { read: _, variable: __, ...order } = withSources(this.order, sources);
		const next = new Int32Array(new SharedArrayBuffer(4));
		const job: Job = { order, files: this.files, variables: this.variables, next };
		this.finished = new Map();
		return {
			take: () => {
				const batch = Atomics.add(next, 0, 1);
				// Only now has the deployment read all that it needs.
				if (batch === 0) for (const worker of this.workers) worker.postMessage(job);
				return batch;
			},
			give() {},
			finished: (isWaiting) => {
				if (this.failure) throw this.failure;
				this.isWaiting = isWaiting;
				return this.finished;
			}
		};
	}

	/** Lets the threads' messages in. */
	async pause(): Promise<void> {
		await (this.isWaiting ? setTimeout(WAIT_MS) : setImmediate());
		this.isWaiting = false;
	}

	async close(): Promise<void> {
		await Promise.all(this.workers.map((worker) => worker.terminate()));
	}

	private start(): Worker {
		const here = import.meta.url;
		// In the project, a new thread has to compile its code first.
		const entry = new URL(here.endsWith('.ts') ? 'thread-from-source.mjs' : 'thread.js', here);
		return new Worker(entry)
			.on('message', ([batch, runs]: [number, Run[]]) => this.finished.set(batch, runs))
			.on('error', (error) => (this.failure = error));
	}
}
