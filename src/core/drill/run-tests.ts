import { eraOf } from '../era/eras.ts';
import { deploy } from './setup/attempts.ts';
import type { Steps } from './checks/swarm-copy.ts';
import { ReportRedactor } from './report-redactor.ts';
import { whyAccepted } from './stack/hints.ts';
import { CannotDrill, sourcesOf, type DrillInput, type Source } from './input.ts';
import { unmetConditions } from './patches/conditions.ts';
import { batchesOf, isStuck } from './checks/plan.ts';
import type { Assumption, Progress, Run } from './report.ts';
import { servicesOf } from './stack/services.ts';
import { readStackFile } from './stack/stack-file.ts';
import type { DeployedStack } from './checks/deployed-stack.ts';

/** Distributes batches of tests among threads. Each thread deploys its own copy of the stack. */
export interface BatchQueue {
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
export type StartThreads = (sources: Source[], services: number) => BatchQueue | undefined;

const TESTS_PER_SERVICE = 3;

const isSwarm = ({ guess }: Assumption): boolean => guess === 'swarm';

export const initialProgress = ({ swarm: { era } }: DrillInput): Progress => ({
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

export const createRedactor = (request: DrillInput): ReportRedactor =>
	new ReportRedactor(
		sourcesOf(request)
			.map(({ text }) => text)
			.join('\n')
	);

/**
 * Runs all tests once, and writes the results to `progress.report`.
 * @returns the deployed stack, or undefined if Docker rejects the file
 * @throws CannotDrill if the stack exceeds a limit or the swarm can't deploy stacks
 */
export function* runTests(
	request: DrillInput,
	progress: Progress,
	redactor: ReportRedactor,
	threads?: StartThreads
): Steps<DeployedStack | undefined> {
	const { report } = progress;
	const era = eraOf(request.swarm.client ?? request.swarm.era);
	if (era.commandLine === 'mflag') throw new CannotDrill('swarm');
	const { file, findings } = readStackFile(request, era, redactor);
	report.fileFindings.push(...findings);
	if (!file) return undefined;
	const all = servicesOf(file, request.read);
	progress.total = 2 + TESTS_PER_SERVICE * all.length;
	const queue = threads?.(sourcesOf(request), all.length);
	const stage = yield* deploy(request, file, all, report);
	const deployment = [...report.runs];
	const batches = batchesOf(stage);
	const results = new Map<number, Run[]>();

	const update = (isIdle = false): void => {
		for (const [batch, runs] of queue?.finished(isIdle) ?? []) results.set(batch, runs);
		report.runs = [...deployment, ...batches.flatMap((_, batch) => results.get(batch) ?? [])];
		const tests = TESTS_PER_SERVICE * stage.services.length - report.runs.filter(isStuck).length;
		progress.total = batches.length === 0 ? 1 : 2 + tests;
		for (const found of [...report.fileFindings, ...report.runs.flatMap((run) => run.findings)]) {
			const reason = whyAccepted(file.hints, found);
			if (reason !== undefined) found.accepted = reason;
			const service = all.find(({ name }) => name === found.service);
			const conditions = service ? unmetConditions(found.cause, service, stage) : [];
			if (conditions.length > 0) found.conditions = conditions;
			if (found.restsOn?.some(isSwarm) && !report.assumptions.some(isSwarm))
				report.assumptions.push(...stage.setup.size);
		}
	};
	update();
	const take = (): number => queue?.take() ?? results.size;
	for (let batch = take(); batch < batches.length; batch = take()) {
		const own: Run[] = [];
		results.set(batch, own);
		yield* batches[batch]!({
			onStart: (test) => (progress.test = test),
			onEnd(runs) {
				own.push(...runs);
				update();
			}
		});
		queue?.give(batch, own);
	}
	while (results.size < batches.length) {
		update(true);
		yield;
	}
	return stage;
}
