import { eraOf } from '../era/eras.ts';
import { deploy } from './attempts.ts';
import type { Steps } from './copy.ts';
import { Hiding } from './hiding.ts';
import { whyAccepted } from './hints.ts';
import { CannotDrill, sourcesOf, type Order, type Source } from './order.ts';
import { openConditions } from './patches/conditions.ts';
import { batchesOf, isStuck } from './plan.ts';
import type { Assumption, Progress, Run } from './report.ts';
import { servicesOf } from './services.ts';
import { readStackFile } from './stack-file.ts';
import type { Stage } from './stage.ts';

/** Distributes batches of tests among threads. Each thread deploys its own copy of the stack. */
export interface Share {
	/** Claims the next batch and returns its zero-based index. */
	take(): number;
	/** Publishes the results of a finished batch. */
	give(batch: number, runs: Run[]): void;
	/**
	 * Returns the results of the batches that other threads have finished.
	 * @param isIdle true if this thread has no more batches to run
	 */
	finished(isIdle: boolean): ReadonlyMap<number, Run[]>;
}

/**
 * Starts other threads on a stack and returns their shared queue, or undefined if using threads isn't worth the
 * overhead.
 */
export type Threads = (sources: Source[], services: number) => Share | undefined;

const TESTS_PER_SERVICE = 3;

const isSwarm = ({ guess }: Assumption): boolean => guess === 'swarm';

export const noProgress = ({ swarm: { era } }: Order): Progress => ({
	report: {
		swarm: { managers: 0, workers: 0, cpus: 0, memory: 0, era },
		runs: [],
		fileFindings: [],
		assumptions: [],
		patches: []
	},
	test: { type: 'deploy', service: '' },
	total: 1
});

export const hidingFor = (order: Order): Hiding =>
	new Hiding(
		sourcesOf(order)
			.map(({ text }) => text)
			.join('\n')
	);

/**
 * Runs all tests once, and writes the results to `progress.report`.
 * @returns the deployed stack, or undefined if Docker rejects the file
 * @throws CannotDrill if the stack exceeds a limit or the swarm can't deploy stacks
 */
export function* examine(
	order: Order,
	progress: Progress,
	hiding: Hiding,
	threads?: Threads
): Steps<Stage | undefined> {
	const { report } = progress;
	const era = eraOf(order.swarm.client ?? order.swarm.era);
	if (era.commandLine === 'mflag') throw new CannotDrill('swarm');
	const { file, findings } = readStackFile(order, era, hiding);
	report.fileFindings.push(...findings);
	if (!file) return undefined;
	const all = servicesOf(file, order.read);
	progress.total = 2 + TESTS_PER_SERVICE * all.length;
	const share = threads?.(sourcesOf(order), all.length);
	const stage = yield* deploy(order, file, all, report);
	const deployment = [...report.runs];
	const batches = batchesOf(stage);
	const results = new Map<number, Run[]>();

	const update = (isIdle = false): void => {
		for (const [batch, runs] of share?.finished(isIdle) ?? []) results.set(batch, runs);
		report.runs = [...deployment, ...batches.flatMap((_, batch) => results.get(batch) ?? [])];
		const tests = TESTS_PER_SERVICE * stage.services.length - report.runs.filter(isStuck).length;
		progress.total = batches.length === 0 ? 1 : 2 + tests;
		for (const found of [...report.fileFindings, ...report.runs.flatMap((run) => run.findings)]) {
			const reason = whyAccepted(file.hints, found);
			if (reason !== undefined) found.accepted = reason;
			const service = all.find(({ name }) => name === found.service);
			const conditions = service ? openConditions(found.cause, service, stage) : [];
			if (conditions.length > 0) found.conditions = conditions;
			if (found.restsOn?.some(isSwarm) && !report.assumptions.some(isSwarm))
				report.assumptions.push(...stage.setup.size);
		}
	};
	update();
	const take = (): number => share?.take() ?? results.size;
	for (let batch = take(); batch < batches.length; batch = take()) {
		const own: Run[] = [];
		results.set(batch, own);
		yield* batches[batch]!({
			begins: (test) => (progress.test = test),
			ended(runs) {
				own.push(...runs);
				update();
			}
		});
		share?.give(batch, own);
	}
	while (results.size < batches.length) {
		update(true);
		yield;
	}
	return stage;
}
