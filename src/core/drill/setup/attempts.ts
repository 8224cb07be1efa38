import { SwarmCopy, type Steps } from '../checks/swarm-copy.ts';
import { checkRiskySettings } from '../checks/risky-settings.ts';
import { Deployment } from '../checks/deploy.ts';
import { CannotDrill, type DrillInput } from '../input.ts';
import { assumption, ROUTE_CAUSES, type DrillFinding, type Report } from '../report.ts';
import type { Service } from '../stack/services.ts';
import { Setup, type Amendments } from './setup.ts';
import { sitesNeeding } from '../stack/sites.ts';
import type { StackFile } from '../stack/stack-file.ts';
import type { DeployedStack } from '../checks/deployed-stack.ts';

const MAX_ATTEMPTS = 4;
const GIB = 1024 ** 3;

/** Deploys the stack. If a failure may be caused by the drill's own assumptions, adjusts the setup and retries. */
export function* deploy(
	request: DrillInput,
	file: StackFile,
	services: readonly Service[],
	report: Report
): Steps<DeployedStack> {
	const empty = yield* SwarmCopy.fromRecording(request.swarm, '');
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
	/**
	 * Findings about broken routes, by service. They're kept across attempts, because the next attempt bypasses these
	 * routes.
	 */
	const badRoutes = new Map<string, DrillFinding>();
	for (let attempt = 1; ; attempt++) {
		const setup = new Setup(request, file, services, store, amendments);
		const deployment = new Deployment(setup, file, services);
		const { run, copy } = yield* deployment.run();
		const before = size();
		for (const kind of ['standIns', 'unrouted'] as const)
			for (const name of deployment.amendments[kind]) amendments[kind].add(name);
		if (size() > before && attempt < MAX_ATTEMPTS) {
			for (const found of run.findings)
				if (found.cause in ROUTE_CAUSES && amendments.unrouted.has(found.service)) badRoutes.set(found.service, found);
			continue;
		}
		const { up, sites } = deployment;
		const unvisited = up.filter((service) => sitesNeeding(service, sites, up).length === 0).map(({ name }) => name);
		report.runs.push({ ...run, findings: [...run.findings, ...badRoutes.values()] });
		report.fileFindings.push(...setup.findings, ...checkRiskySettings(file, services, up));
		report.assumptions.push(...file.assumptions, ...setup.assumptions, ...deployment.assumptions);
		if (unvisited.length > 0) report.assumptions.push(assumption('noVisitors', { name: unvisited.join(', ') }));
		return { copy, file, setup, services: up, sites };
	}
}
