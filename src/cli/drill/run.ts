import { availableParallelism } from 'node:os';
import { setImmediate, setTimeout } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { drill } from '../../core/drill/drill.ts';
import type { BatchQueue } from '../../core/drill/run-tests.ts';
import { withSources, type DrillInput, type Source } from '../../core/drill/input.ts';
import type { Progress, Report, Run } from '../../core/drill/report.ts';
import '../../common/eager-world.ts';
import type { Job } from './thread.ts';

/**
 * Minimum number of services per thread. Threads are costly, because each must load the simulation and deploy the
 * stack.
 */
const SERVICES_PER_THREAD = 5;
const WAIT_MS = 20;

/**
 * Runs the drill on a stack, using several threads if the stack is large enough.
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

/** Worker threads that share the drill's tests with the main thread. */
class Pool {
	/** The drill's input. Files and variables are cached, so that all threads and test runs see the same values. */
	readonly order: DrillInput;
	/** True if the main thread has run out of batches and is waiting for the workers. */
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
				// Send the job when the first batch is taken. By then, the stack is deployed and all its files and variables
				// are cached.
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

	/** Yields to the event loop, so that messages from workers can arrive. */
	async pause(): Promise<void> {
		await (this.isWaiting ? setTimeout(WAIT_MS) : setImmediate());
		this.isWaiting = false;
	}

	async close(): Promise<void> {
		await Promise.all(this.workers.map((worker) => worker.terminate()));
	}

	private start(): Worker {
		const here = import.meta.url;
		// When running from source, use the entry point that compiles the thread's code first.
		const entry = new URL(here.endsWith('.ts') ? 'thread-from-source.mjs' : 'thread.js', here);
		return new Worker(entry)
			.on('message', ([batch, runs]: [number, Run[]]) => this.finished.set(batch, runs))
			.on('error', (error: Error) => (this.failure = error));
	}
}
