import { eraOf } from '../era/eras.ts';
import { Copy, type Steps } from './copy.ts';
import { deploy } from './attempts.ts';
import { Hiding } from './hiding.ts';
import { CannotDrill, type Order } from './order.ts';
import { nodesToCut, powerCut, stopLeader } from './outages.ts';
import { brokenRelease, update } from './releases.ts';
import { type Progress, type Report, type Test } from './report.ts';
import { servicesOf } from './services.ts';
import { readStackFile } from './stack-file.ts';
import type { Stage } from './stage.ts';

const TESTS_PER_SERVICE = 3;

/**
 * Drills a stack. It yields every few milliseconds, and whoever has had enough just stops asking. The same order gives the same
 * report. All late parts of the simulation must be there (sim/late.ts).
 * @throws CannotDrill
 */
export function* drill(order: Order): Generator<Progress, Report, void> {
	const progress: Progress = {
		report: {
			swarm: { managers: 0, workers: 0, cpus: 0, memory: 0, era: order.swarm.era },
			runs: [],
			fileFindings: [],
			assumptions: [],
			patches: []
		},
		test: { type: 'deploy', service: '' },
		total: 1
	};
	const hiding = new Hiding(order.text);
	const steps = runTests(order, progress, hiding);
	try {
		for (;;) {
			const { done } = steps.next();
			hiding.clean(progress.report);
			if (done) return progress.report;
			yield progress;
		}
	} catch (error) {
		// The message of a bug is printed, too.
		if (error instanceof Error) error.message = hiding.hide(error.message);
		throw error;
	}
}

function* runTests(order: Order, progress: Progress, hiding: Hiding): Steps<void> {
	const { report } = progress;
	const era = eraOf(order.swarm.client ?? order.swarm.era);
	if (era.commandLine === 'mflag') throw new CannotDrill('swarm');
	const { file, findings } = readStackFile(order, era, hiding);
	report.fileFindings.push(...findings);
	if (!file) return;
	const all = servicesOf(file);
	progress.total = 2 + TESTS_PER_SERVICE * all.length;
	const first = yield* deploy(order, file, all, report);
	const { services, setup } = first;
	const { recording } = report.runs[0]!;
	progress.total = services.length === 0 ? 1 : 2 + TESTS_PER_SERVICE * services.length;
	if (services.length === 0) return;
	const cuts = nodesToCut(first.copy, services);

	// Deploying takes longer than most tests. So a copy is used again for as long as the tests leave it unharmed.
	let spare: Stage | undefined = first;
	function* stageFor(test: Test): Steps<Stage> {
		progress.test = test;
		const stage = spare ?? { ...first, copy: yield* Copy.at(recording, setup.stack) };
		spare = undefined;
		return stage;
	}
	const stuck = new Set<string>();
	for (const [type, test] of [
		['update', update],
		['release', brokenRelease]
	] as const)
		for (const service of services.filter(({ name }) => !stuck.has(name))) {
			const stage = yield* stageFor({ type, service: service.name });
			const { run, isFine } = yield* test(stage, service);
			report.runs.push(run);
			if (isFine) spare = stage;
			if (!run.findings.some(({ kind }) => kind === 'update-stuck')) continue;
			stuck.add(service.name);
			progress.total--;
		}
	// Updates have moved the tasks.
	spare = undefined;
	for (const [node, victims] of cuts)
		report.runs.push(
			...(yield* powerCut(yield* stageFor({ type: 'power', service: victims[0]!.name }), node, victims))
		);
	report.runs.push(yield* stopLeader(yield* stageFor({ type: 'leader', service: '' })));
}
