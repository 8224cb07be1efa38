import { eraOf } from '../era/eras.ts';
import { Copy, type Steps } from './copy.ts';
import { Deployment } from './deploy.ts';
import { Hiding } from './hiding.ts';
import { CannotDrill, type Order } from './order.ts';
import { nodesToCut, powerCut, stopLeader } from './outages.ts';
import { brokenRelease, update } from './releases.ts';
import { assumption, type Finding, type Progress, type Report, type Test } from './report.ts';
import { servicesOf, type Service } from './services.ts';
import { Setup, type Amendments } from './setup.ts';
import { sitesNeeding } from './sites.ts';
import { readStackFile, type StackFile } from './stack-file.ts';
import type { Stage } from './stage.ts';

const MOST_ATTEMPTS = 4;
const TESTS_PER_SERVICE = 3;
const GIB = 1024 ** 3;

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
			assumptions: []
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

/** Deploys the stack, again and again if something fails that may be the drill's own fault. */
function* deploy(order: Order, file: StackFile, services: readonly Service[], report: Report): Steps<Stage> {
	const empty = yield* Copy.at(order.swarm, '');
	const store = empty.view.bestStore();
	if (!store || !empty.view.leader()) throw new CannotDrill('swarm');
	const nodes = [...store.nodes.values()];
	const hardware = empty.world.machines.map(({ era }) => era.hardware);
	Object.assign(report.swarm, {
		managers: nodes.filter(({ role }) => role === 'manager').length,
		workers: nodes.filter(({ role }) => role === 'worker').length,
		cpus: Math.max(...hardware.map(({ cpus }) => cpus)),
		memory: Math.round(Math.max(...hardware.map(({ memoryBytes }) => memoryBytes)) / GIB)
	});
	const amendments: Amendments = { standIns: new Set(), unrouted: new Set() };
	const size = (): number => amendments.standIns.size + amendments.unrouted.size;
	/** The next attempt does without these routes, so it can't find them again. */
	const badRoutes = new Map<string, Finding>();
	for (let attempt = 1; ; attempt++) {
		const setup = new Setup(order, file, services, store, amendments);
		const deployment = new Deployment(setup, file, services);
		const { run, copy } = yield* deployment.run();
		const before = size();
		for (const kind of ['standIns', 'unrouted'] as const)
			for (const name of deployment.amendments[kind]) amendments[kind].add(name);
		if (size() > before && attempt < MOST_ATTEMPTS) {
			for (const found of run.findings)
				if (found.cause === 'noRoute' && amendments.unrouted.has(found.service)) badRoutes.set(found.service, found);
			continue;
		}
		const { up, sites } = deployment;
		const unvisited = up.filter((service) => sitesNeeding(service, sites, up).length === 0).map(({ name }) => name);
		report.runs.push({ ...run, findings: [...run.findings, ...badRoutes.values()] });
		report.fileFindings.push(...setup.findings);
		report.assumptions.push(...file.assumptions, ...setup.assumptions, ...deployment.assumptions);
		if (unvisited.length > 0) report.assumptions.push(assumption('noVisitors', { name: unvisited.join(', ') }));
		return { copy, file, setup, services: up, sites };
	}
}
